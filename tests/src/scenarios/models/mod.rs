//! Generates valid programs for any resource type, and predicts what the cloud stores for them.
//!
//! Both come from a reference emulator that no provider calls. A program is valid if it can be created there through the
//! admin API, and the resulting model shows how the service rewrites its values.

pub mod edits;
pub mod oracle;
mod variants;

use std::path::Path;

use anyhow::{Context, Result, ensure};
use lifecycle::model::Object;
use lifecycle::model::convert::{from_cfn, to_cfn};
use metadata::view::Resource;
use value::Map;

use crate::harness::cloud::Cloud;
use edits::{Change, Edit};

/// The number of single edits to try before concluding that a program has no valid change.
const MAX_CANDIDATES: usize = 32;

/// Valid inputs of one resource.
#[derive(Clone, Default)]
pub struct Program {
    pub inputs: Map,
    /// The model that the reference emulator stored, with SDK names.
    pub reference: Map,
}

/// The source of programs. Different types can use it concurrently.
pub struct Models {
    cloud: Cloud,
    region: &'static str,
    rewrites: variants::Rewrites,
}

impl Models {
    /// Starts the reference emulator with the `flags` and region of the emulator under test.
    pub fn start(emulator: &Path, flags: &[&str], region: &'static str) -> Result<Self> {
        // The oracle pairs a program's list elements with the reference's by index.
        Ok(Self {
            cloud: Cloud::start_binary(emulator, &[flags, &["--reorder", "off"]].concat())?,
            region,
            rewrites: variants::Rewrites::load()?,
        })
    }

    /// A program with the required properties.
    pub fn minimal(&self, resource: Resource) -> Result<Program> {
        self.program(resource, self.generate(resource, "minimal")?)
    }

    /// A program with all compatible properties. Lists have two elements if that is valid, so that their order matters.
    pub fn maximal(&self, resource: Resource) -> Result<Program> {
        let inputs = self.generate(resource, "maximal")?;
        match self.apply_valid(resource, &inputs, &edits::second_elements(resource, &inputs))? {
            Some(program) => Ok(program),
            None => self.program(resource, inputs),
        }
    }

    /// Copies of `maximal` with values that the service rewrites.
    pub fn variants(&self, resource: Resource, maximal: &Program) -> Result<Vec<Program>> {
        let variants = variants::variants_of(&self.rewrites, resource, &maximal.inputs).into_iter();
        variants.filter_map(|inputs| self.if_valid(resource, inputs).transpose()).collect()
    }

    /// Changes `program`, taking additional properties from `maximal`. Returns `None` if no valid change is found.
    ///
    /// An update changes as many top-level properties as possible, and a replacement changes one value.
    pub fn changed(
        &self,
        resource: Resource,
        program: &Program,
        maximal: &Program,
        change: Change,
    ) -> Result<Option<Program>> {
        let candidates = edits::candidates(resource, &program.inputs, &maximal.inputs, change);
        let combined = (change == Change::Update).then(|| edits::one_per_property(&candidates));
        for edits in combined.as_deref().into_iter().chain(candidates.chunks(1).take(MAX_CANDIDATES)) {
            if let Some(changed) = self.apply_valid(resource, &program.inputs, edits)?
                // The service may rewrite the new value to the old one.
                && oracle::ensure_applied(resource, &changed, &program.reference, oracle::Write::Create).is_err()
            {
                return Ok(Some(changed));
            }
        }
        Ok(None)
    }

    /// Applies as many edits as possible, finding the invalid ones by bisection. Returns `None` if none is valid.
    pub fn apply_valid(&self, resource: Resource, inputs: &Map, edits: &[Edit]) -> Result<Option<Program>> {
        if edits.is_empty() {
            return Ok(None);
        }
        let all = self.if_valid(resource, edits::apply(inputs, edits)?)?;
        if all.is_some() || edits.len() == 1 {
            return Ok(all);
        }
        let (first, second) = edits.split_at(edits.len() / 2);
        let first = self.apply_valid(resource, inputs, first)?;
        Ok(self.apply_valid(resource, first.as_ref().map_or(inputs, |program| &program.inputs), second)?.or(first))
    }

    /// Whether Cloud Control can update the resource at all. It validates the patched model without the values that are
    /// both write-only and create-only, and no patch may contain them.
    pub fn is_patchable(&self, resource: Resource, program: &Program) -> Result<bool> {
        Ok(self.if_valid(resource, edits::without_unpatchable(resource, &program.inputs))?.is_some())
    }

    /// Whether all programs can exist at the same time.
    pub fn can_coexist(&self, resource: Resource, programs: &[Program]) -> Result<bool> {
        let mut can_coexist = true;
        for program in programs {
            let model = to_cfn(&program.inputs, Object::of(resource))?;
            can_coexist &= self.cloud.try_create(self.region, resource.cfn_type(), &model)?.is_ok();
        }
        self.cloud.remove_all(resource.cfn_type())?;
        Ok(can_coexist)
    }

    fn generate(&self, resource: Resource, size: &str) -> Result<Map> {
        let mut model = self.cloud.generate(resource.cfn_type(), size)?;
        let fields = model.as_object_mut().context("the generated model is not an object")?;
        fields.retain(|name, _| resource.properties().get_cfn(name).is_some_and(|property| property.input()));
        let mut inputs = from_cfn(&model, resource.properties())?;
        // The oracle shares these conversions with the provider, so they need a check of their own.
        let restored = to_cfn(&inputs, Object::of(resource))?;
        ensure!(value::json::from_json(&restored) == value::json::from_json(&model), "{model} converts to {restored}");
        edits::allow_deletion(resource, &mut inputs);
        Ok(inputs)
    }

    /// Fails if the inputs are invalid.
    pub fn program(&self, resource: Resource, inputs: Map) -> Result<Program> {
        self.validate(resource, inputs)?.map_err(anyhow::Error::msg)
    }

    fn if_valid(&self, resource: Resource, inputs: Map) -> Result<Option<Program>> {
        Ok(self.validate(resource, inputs)?.ok())
    }

    /// The inner error is the reason why the inputs are invalid.
    fn validate(&self, resource: Resource, inputs: Map) -> Result<Result<Program, String>> {
        let created = match to_cfn(&inputs, Object::of(resource)) {
            Ok(model) => self.cloud.try_create(self.region, resource.cfn_type(), &model)?,
            Err(error) => Err(error.to_string()),
        };
        let (identifier, model) = match created {
            Ok(created) => created,
            Err(reason) => return Ok(Err(reason)),
        };
        self.cloud.remove(resource.cfn_type(), &identifier)?;
        Ok(Ok(Program { inputs, reference: from_cfn(&model, resource.properties())? }))
    }
}
