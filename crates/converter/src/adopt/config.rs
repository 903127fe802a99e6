//! Collects the values of a program's secret config that AWS returns, for the import to store.

use std::collections::HashMap;

use lifecycle::model::detector::Detector;
use lifecycle::model::{Object, Place};
use metadata::view::Resource as Native;
use value::{Map, Value};

use super::deployed::Deployed;
use super::evaluate::comparable;
use super::parameters::is_masked;
use super::patch::WithheldInput;
use super::survey::qualified;
use super::unknowns::Unknowns;
use crate::template::{Expr, ExprKind, Parameter, Resource, Stack};
use crate::translate::{Keys, find_property, without_hash};
use crate::withheld::{self, Record, Values, Withheld};

/// Returns the config for the inputs of the resource `name` in the component `parent`. `program` has all its inputs.
pub(super) fn inputs(name: &str, parent: Option<&str>, program: &Map, inputs: Vec<WithheldInput>) -> Vec<Withheld> {
    let paths: Vec<_> = inputs.iter().map(|it| &it.path).collect();
    let prefix = qualified(parent, without_hash(name));
    let variables = withheld::variables(&qualified(parent, name), &prefix, program, &paths);
    let withheld = |(input, variable): (WithheldInput, _)| Withheld {
        purpose: qualified(parent, &input.description),
        variable: Some(variable),
        value: text(&input.value),
    };
    inputs.into_iter().zip(variables).map(withheld).collect()
}

/// Returns the config that stands for a reference, such as one to a secret, where AWS reveals its value.
pub(super) fn stand_ins(unknowns: &Unknowns, parent: Option<&str>) -> Vec<Withheld> {
    let known = unknowns.config.iter().filter(|(description, _)| !unknowns.unverifiable.contains(*description));
    known.map(|(it, value)| Withheld { purpose: qualified(parent, it), variable: None, value: text(value) }).collect()
}

/// Returns the read for the state. It can have a secret where the program has no input, and so no mark.
pub(super) fn marked_read(native: Native, live: &Map, inputs: &Map, deployed: &Deployed) -> Map {
    // The provider marks the outputs that are credentials. Another mark there would spread to their references.
    let is_input = |name: &str| native.properties().get(name).is_some_and(|it| it.input());
    let (mut marked, outputs): (Map, Map) = live.clone().into_iter().partition(|(name, _)| is_input(name));
    let is_declared = |text: &str| inputs.values().any(|input| input.any(&|it| it.as_str() == Some(text)));
    let is_public = |text: &str| deployed.has_in_an_id(text) || is_declared(text);
    Detector { owners: &[native.cfn_type()], is_public: &is_public }.mark(&mut marked, Object::of(native));
    marked.extend(outputs);
    marked
}

/// Marks the expressions of the properties that have a secret at a write-only path.
pub(super) fn mark_write_only(resource: &Resource, native: Native, program: &Map, unknowns: &mut Unknowns) {
    fn has_hidden_secret(value: &Value, place: Place) -> bool {
        if place.is_write_only() {
            return value.contains_secret();
        }
        place.parts(value).any(|(part, place)| has_hidden_secret(part, place))
    }
    for (key, expr) in &resource.properties {
        let Some(property) = find_property(native.properties(), key) else { continue };
        if program.get(property.name()).is_some_and(|it| has_hidden_secret(it, Object::of(native).place(property))) {
            unknowns.mark_unverifiable(expr);
        }
    }
}

/// Marks the arguments of a nested stack, except the parameters that it gets unchanged, which [`learned`] follows.
pub(super) fn mark_arguments(nested: &Resource, unknowns: &mut Unknowns) {
    let arguments = nested.property("Parameters").into_iter().flat_map(Expr::entries);
    for (_, argument) in arguments.filter(|(_, it)| !matches!(it.kind, ExprKind::Parameter(_))) {
        unknowns.mark_unverifiable(argument);
    }
}

/// Returns the value of each secret parameter of the root stack that CloudFormation or a resource reveals, by its name.
pub(super) fn parameters(stack: &Stack, deployed: &Deployed, unknowns: &HashMap<String, Unknowns>) -> Values {
    let value = |parameter: &Parameter| {
        let running = deployed.description.parameters.get(&parameter.name);
        if let Some(text) = running.filter(|it| !is_masked(parameter, it) && !it.contains("{{resolve:")) {
            return Some(text.clone());
        }
        // Its config is a name in SSM, and a nested stack reveals only the value.
        if parameter.is_ssm_name {
            return None;
        }
        let mut found = Vec::new();
        learned(parameter, stack, unknowns, &mut found);
        found.dedup();
        <[_; 1]>::try_from(found).ok().and_then(|[only]| only)
    };
    let secret = stack.template.parameters.iter().filter(|it| it.is_secret);
    secret.filter_map(|it| Some((it.name.clone(), value(it)?))).collect()
}

/// Adds what a stack and its nested stacks reveal about a parameter, and `None` for a use that no read can verify.
fn learned(parameter: &Parameter, stack: &Stack, all: &HashMap<String, Unknowns>, found: &mut Vec<Option<String>>) {
    let expr = Expr { at: parameter.at.clone(), kind: ExprKind::Parameter(parameter.name.clone()) };
    let Some(unknowns) = stack.id.as_ref().and_then(|id| all.get(id)) else { return };
    if unknowns.unverifiable.contains(&expr.to_string()) {
        found.push(None);
    } else if let Some(value) = unknowns.learned(&expr) {
        found.push(text(value));
    }
    for resource in &stack.template.resources {
        let Some((child, arguments)) = stack.nested.get(&resource.name).zip(resource.property("Parameters")) else {
            continue;
        };
        for (name, argument) in arguments.entries() {
            let is_passed = matches!(&argument.kind, ExprKind::Parameter(own) if *own == parameter.name);
            if let Some(inner) = child.template.parameters.iter().find(|it| is_passed && it.name == *name) {
                learned(inner, child, all, found);
            }
        }
    }
}

/// Returns the text of a value, unless AWS has masked it.
fn text(value: &Value) -> Option<String> {
    comparable(value).filter(|text| !crate::masks::is_masked(text))
}

/// Returns the text of each key that the program reads. `record` has the keys of its variables.
pub(super) fn values(all: &[Withheld], parameters: &Values, record: &Record, keys: &Keys) -> Values {
    let mut values = withheld::values(all, record);
    let others = all.iter().filter(|it| it.variable.is_none());
    values.extend(others.filter_map(|it| keys.secrets.get(&it.purpose).cloned().zip(it.value.clone())));
    values.extend(parameters.iter().filter_map(|(name, text)| keys.parameter(name, text)));
    values
}
