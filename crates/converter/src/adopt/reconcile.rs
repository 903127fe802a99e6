//! Turns the templates of a running stack into those of a program that equals AWS, with the state that belongs to it.
//!
//! The stacks are traversed twice. The first pass learns unknown values, and which stack tags every resource has. The second
//! edits the declarations. Each resource's state then has the inputs that its edited declaration gives.

use std::collections::{BTreeMap, HashMap, HashSet};

use lifecycle::Settings;
use lifecycle::model::detector::{self, Detector};
use lifecycle::model::{Object, Shape};
use provider::adopted::Adopted;
use value::{Map, PropertyPath, Segment, Value};

use super::deployed::Deployed;
use super::evaluate::{self, Scope, UNKNOWN};
use super::patch::{Difference, MASK, NOTHING, Patch, WithheldInput};
use super::references::References;
use super::report::{Entry, Imported, Outcome};
use super::survey::{Finding, Found, Survey, instance_name, logical_id, qualified};
use super::unknowns::Unknowns;
use super::{Import, checked, config, ignored, inputs, literal};
use crate::diagnostic::Location;
use crate::template::{Condition, ExprKind, Resource, Stack, Template};
use crate::translate::{self, CUSTOM_RESOURCE};
use crate::withheld::Withheld;

/// It has no `Debug`, because it contains secrets.
#[derive(Default)]
pub(super) struct Adoption {
    /// Parents precede their children.
    pub imports: Vec<Import>,
    /// The ids of the imports, except those with a secret in a name.
    pub public_ids: Vec<String>,
    pub entries: Vec<Entry>,
    /// By the ARN of the stack and the logical id, the values that the release's templates must have as text.
    pub pinned: HashMap<(String, String), Vec<(Location, String)>>,
    /// The stack tags that cannot be default tags, each with a resource that lacks it.
    pub missing_tags: BTreeMap<String, String>,
    /// By the ARN of the stack.
    pub unknowns: HashMap<String, Unknowns>,
    /// The secret config, apart from parameters.
    pub withheld: Vec<Withheld>,
}

struct Reconciler<'a> {
    exports: &'a BTreeMap<String, String>,
    /// The type of each component, by template file.
    tokens: BTreeMap<String, String>,
    settings: Settings,
    is_learning: bool,
    result: Adoption,
}

/// Returns the stack to translate. `tags` are the stack's, and lose those that a resource lacks.
pub(super) fn run(
    (stack, deployed, survey): (&Stack, &Deployed, &Survey),
    exports: &BTreeMap<String, String>,
    tags: &mut BTreeMap<String, String>,
) -> (Stack, Adoption) {
    let default_tags = tags.iter().map(|(key, value)| (key.clone(), value.as_str().into())).collect();
    let (tokens, settings) = (translate::component_tokens(stack), Settings { default_tags, ..Settings::default() });
    let mut reconciler = Reconciler { exports, tokens, settings, is_learning: true, result: Adoption::default() };
    reconciler.stack((stack, deployed, survey), &Map::new(), None);

    let Adoption { missing_tags, unknowns, .. } = reconciler.result;
    tags.retain(|key, _| !missing_tags.contains_key(key));
    reconciler.settings.default_tags.retain(|key, _| tags.contains_key(key));
    (reconciler.is_learning, reconciler.result) = (false, Adoption { missing_tags, unknowns, ..Adoption::default() });
    let (stack, _) = reconciler.stack((stack, deployed, survey), &Map::new(), None);
    (stack, reconciler.result)
}

/// One stack while it is traversed.
struct Context<'a> {
    scope: Scope<'a>,
    /// The name of the component that it becomes.
    parent: Option<&'a str>,
    /// The types that refer to each resource.
    users: HashSet<(&'a str, &'a str)>,
}

impl Reconciler<'_> {
    /// Returns the edited stack and its outputs. `passed` has the values that the parent gives a nested stack.
    fn stack(
        &mut self,
        (stack, deployed, survey): (&Stack, &Deployed, &Survey),
        passed: &Map,
        parent: Option<&str>,
    ) -> (Stack, Map) {
        let (template, id) = (&stack.template, &deployed.description.id);
        let mut scope = Scope::new(stack, deployed, self.exports, passed);
        scope.unknowns = self.result.unknowns.remove(id).unwrap_or_default();
        let mut references = References::new(&mut scope, survey);
        let users =
            template.resources.iter().flat_map(|user| user.dependencies().into_iter().map(|it| (it, &*user.type_name)));
        let mut context = Context { scope, parent, users: users.collect() };

        for output in template.outputs.iter().filter(|_| self.is_learning) {
            // CloudFormation masks an attribute of a custom resource that responds with `NoEcho`.
            if let Some(text) = deployed.description.outputs.get(&output.name).filter(|text| !text.contains("*****")) {
                context.scope.learn(&output.value, &text.as_str().into(), None);
            }
        }

        let (mut resources, mut nested) = (Vec::new(), BTreeMap::new());
        for declaration in &template.resources {
            let (mut resource, finding) = (declaration.clone(), survey.get(&declaration.name));
            if !self.is_learning {
                references.resolve_in(&mut resource, &mut context.scope, finding.is_some(), parent);
            }
            match finding {
                None => {}
                Some(Finding::Omitted(obstacle)) => {
                    self.add_entry(&resource, &context, Outcome::Omitted(obstacle.clone()));
                    references.remove(&resource, &[]);
                    continue;
                }
                Some(Finding::Native(found)) => self.native(&mut resource, found, &mut context),
                Some(Finding::Custom) => self.custom(&resource, &mut context),
                Some(Finding::Repeated(all)) => {
                    let instances = all.iter().filter_map(|(item, found)| {
                        let mut instance = instance(&resource, item);
                        match found {
                            Ok(found) => self.native(&mut instance, found, &mut context),
                            Err(obstacle) => self.add_entry(&instance, &context, Outcome::Omitted(obstacle.clone())),
                        }
                        found.is_ok().then_some(instance)
                    });
                    let instances: Vec<_> = instances.collect();
                    // One declaration cannot give its instances different values.
                    if instances.len() < all.len()
                        || instances.iter().any(|it| it.comments.len() > resource.comments.len())
                    {
                        references.remove(&resource, &instances);
                        resources.extend(instances);
                        continue;
                    }
                }
                Some(Finding::Nested(survey)) => {
                    let name = &declaration.name;
                    if let Some((child, deployed)) = stack.nested.get(name).zip(deployed.nested.get(name)) {
                        nested
                            .insert(name.clone(), self.nested(&mut resource, (child, deployed, survey), &mut context));
                    }
                }
            }
            resources.push(resource);
        }

        let Context { mut scope, .. } = context;
        let (mut outputs, mut values) = (template.outputs.clone(), Map::new());
        for output in &mut outputs {
            if !self.is_learning {
                let is_active = output.condition.as_ref().is_none_or(|it| scope.holds(it) != Some(false));
                references.resolve(&mut output.value, &mut scope, is_active, parent);
            }
            values.extend(scope.value(&output.value, &UNKNOWN).map(|value| (output.name.clone(), value)));
        }

        let holds = |name: &String| Some((name.clone(), scope.holds(&Condition::Named(name.clone()))?));
        let deployed_conditions = template.conditions.iter().filter_map(|(name, _)| holds(name)).collect();
        let template = Template { resources, outputs, deployed_conditions, ..template.clone() };

        self.result.withheld.extend(config::stand_ins(&scope.unknowns, parent));
        self.result.unknowns.insert(id.clone(), scope.unknowns);
        (Stack { template, nested, id: stack.id.clone() }, values)
    }

    fn native(&mut self, resource: &mut Resource, found: &Found, context: &mut Context<'_>) {
        let (native, name) = (found.resource, qualified(context.parent, &resource.name));
        let evaluate = |resource: &Resource, scope: &Scope<'_>| {
            inputs::from_properties(&scope.entries(&resource.properties, &UNKNOWN), native.properties())
        };
        let declared = evaluate(resource, &context.scope);
        let (actual, missing_tags) = checked::actual(native, &declared, &found.live, &self.settings);
        for key in missing_tags.into_iter().filter(|_| self.is_learning) {
            self.result.missing_tags.entry(key).or_insert_with(|| name.clone());
        }

        let (mut differences, withheld) = self.patch(resource, (&declared, &actual), Object::of(native), context);
        if self.is_learning {
            return;
        }

        let program = evaluate(resource, &context.scope);
        self.result.withheld.extend(config::inputs(&resource.name, context.parent, &program, withheld));
        config::mark_write_only(resource, native, &program, &mut context.scope.unknowns);

        let mut live = found.live.clone();
        live.retain(|name, _| program.contains_key(name));
        // The items of a list may be in another order.
        let is_in_map = |path: &PropertyPath| path.segments().iter().all(|it| matches!(it, Segment::Key(_)));
        for path in crate::masks::omitted_masks(&live, &program).into_iter().filter(is_in_map) {
            let difference = Difference { path, actual: MASK.to_owned(), declared: NOTHING.to_owned() };
            resource.comments.push(difference.comment());
            differences.push(difference);
        }

        let inputs = checked::inputs(native, &program, &found.live, &self.settings);
        let ignored = ignored::paths(
            native.cfn_type(),
            &program.into(),
            &|path| differences.iter().any(|difference| difference.path == *path),
            &|type_name| context.users.contains(&(resource.name.as_str(), type_name)),
        );
        for (path, manager) in &ignored {
            resource.comments.push(ignored::comment(path, manager));
            resource.ignored.push(path.clone());
        }

        let imported = Imported::new(&inputs, differences, ignored);
        self.add_entry(resource, context, Outcome::Imported(imported));

        let region = context.scope.deployed.description.account().region;
        let live = config::marked_read(native, &found.live, &inputs, context.scope.deployed);
        let state = Adopted::resource(native, inputs, live, &region)
            .without_secret_inputs(|name| ignored::may_be_ignored(native.cfn_type(), name));
        self.add_import(native.token(), name, Some((&found.read.identifier, state)), context);
        if detector::is_in_identifier(native, &found.read.identifier, &found.live) {
            // The state must have the id, but the project's files need not.
            self.result.public_ids.retain(|id| *id != found.read.identifier);
            if let Some(entry) = self.result.entries.last_mut() {
                entry.physical_id = None;
            }
        }
    }

    fn custom(&mut self, resource: &Resource, context: &mut Context<'_>) {
        resource.values().for_each(|expr| context.scope.unknowns.mark_unverifiable(expr));
        let (scope, description) = (&context.scope, &context.scope.deployed.description);
        let Some(member) = scope.deployed.resources.get(&resource.name) else { return };

        let mut properties = Value::from(scope.entries(&resource.properties, &UNKNOWN));
        let token = properties.get("ServiceToken").cloned().unwrap_or_default();
        // A secret that was learned elsewhere may not be the one that the function got, and a difference would send it an event.
        evaluate::replace_secrets(&mut properties, &UNKNOWN);
        let inputs = [
            ("resourceType", resource.type_name.as_str().into()),
            ("serviceToken", token),
            ("bucketName", UNKNOWN),
            ("bucketKeyPrefix", UNKNOWN),
            ("customResourceProperties", properties),
            ("stackId", description.id.as_str().into()),
        ];
        let inputs: Map = inputs.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();

        self.add_entry(resource, context, Outcome::Imported(Imported::new(&inputs, Vec::new(), Vec::new())));
        let (data, region) = (scope.unknowns.data(&resource.name), description.account().region);
        if let Some(state) = Adopted::custom_resource(inputs, &member.physical_id, data, Some(&region)) {
            self.add_import(
                CUSTOM_RESOURCE,
                qualified(context.parent, &resource.name),
                Some((&member.physical_id, state)),
                context,
            );
        }
    }

    /// The component gets the parameter values that the nested stack has, because its conditions depend on them.
    fn nested(
        &mut self,
        resource: &mut Resource,
        child: (&Stack, &Deployed, &Survey),
        context: &mut Context<'_>,
    ) -> Stack {
        let (mut declared, mut actual) = (context.scope.arguments(resource), Map::new());
        declared.retain(|name, value| {
            let is_hidden = child.0.template.parameters.iter().any(|it| it.name == *name && it.is_secret);
            let running =
                child.1.description.parameters.get(name).filter(|it| !is_hidden && !it.contains("{{resolve:"));
            let running = running.filter(|running| evaluate::comparable(value).as_ref() != Some(running));
            actual.extend(running.map(|running| (name.clone(), running.as_str().into())));
            running.is_some()
        });

        let [declared, actual] = [declared, actual].map(|values| Map::from([("parameters".to_owned(), values.into())]));
        let (differences, withheld) = generated::resource_by_cfn(&resource.type_name)
            .map(|native| self.patch(resource, (&declared, &actual), Object::of(native), context))
            .unwrap_or_default();
        let name = qualified(context.parent, &resource.name);
        self.result.withheld.extend(config::inputs(&resource.name, context.parent, &Map::new(), withheld));

        config::mark_arguments(resource, &mut context.scope.unknowns);
        let passed = context.scope.arguments(resource);
        self.add_entry(resource, context, Outcome::Imported(Imported::new(&passed, differences, Vec::new())));

        let token = self.tokens.get(&child.0.template.file).cloned().unwrap_or_default();
        self.add_import(&token, name.clone(), None, context);

        let (stack, outputs) = self.stack(child, &passed, Some(&name));
        context.scope.outputs.insert(resource.name.clone(), outputs);
        stack
    }

    /// Edits the properties, and comments on each difference.
    fn patch(
        &mut self,
        resource: &mut Resource,
        values: (&Map, &Map),
        object: Object,
        context: &mut Context<'_>,
    ) -> (Vec<Difference>, Vec<WithheldInput>) {
        let deployed = context.scope.deployed;
        let key = (deployed.description.id.clone(), logical_id(resource).to_owned());
        let names = (resource.name.as_str(), &*qualified(context.parent, &resource.name));
        let (scope, is_learning) = (&mut context.scope, self.is_learning);
        let mut patch =
            Patch { scope, names, is_learning, differences: Vec::new(), pinned: Vec::new(), withheld: Vec::new() };

        // The first pass must not edit a nested stack's arguments, which it evaluates afterward.
        let mut properties = resource.properties.clone();
        let (mut declared, mut actual) = (values.0.clone(), values.1.clone());
        let owners = [translate::without_hash(&resource.name), &resource.type_name];
        // The template's author has written its free values into a file already.
        Detector { owners: &owners, is_public: &|_| true }.mark(&mut declared, object);
        Detector { owners: &owners, is_public: &|text| deployed.has_in_an_id(text) }.mark(&mut actual, object);
        patch.members(
            &mut properties,
            (&declared, &actual),
            Shape::Declared(object),
            (&PropertyPath::new(), &resource.at),
        );

        let Patch { differences, pinned, withheld, .. } = patch;
        if !is_learning {
            resource.properties = properties;
        }
        self.result.pinned.entry(key).or_default().extend(pinned);
        resource.comments.extend(differences.iter().map(Difference::comment));
        (differences, withheld)
    }

    fn add_entry(&mut self, resource: &Resource, context: &Context<'_>, outcome: Outcome) {
        let member = context.scope.deployed.resources.get(logical_id(resource));
        self.result.entries.push(Entry {
            name: qualified(context.parent, &resource.name),
            type_name: resource.type_name.clone(),
            physical_id: member.map(|member| member.physical_id.clone()).filter(|id| !context.scope.unknowns.leaks(id)),
            at: resource.at.clone(),
            outcome,
        });
    }

    fn add_import(&mut self, token: &str, name: String, state: Option<(&String, Adopted)>, context: &Context<'_>) {
        let (id, state) = state.unzip();
        let is_secret = |id: &str| state.as_ref().is_some_and(|state| has_secret_input(id, state.checkpoint()));
        let is_public = |id: &&String| !context.scope.unknowns.leaks(id) && !is_secret(id);
        self.result.public_ids.extend(id.filter(is_public).cloned());
        let (inputs, outputs) = state.map(Adopted::encode).unwrap_or_default();
        let (token, parent) = (token.to_owned(), context.parent.map(str::to_owned));
        self.result.imports.push(Import { token, name, id: id.cloned(), parent, inputs, outputs });
    }
}

/// An identifier can have more parts than the physical id, such as the zone of a record, and a parameter may supply them.
fn has_secret_input(id: &str, inputs: &Map) -> bool {
    let is_part = |value: &Value| value.unsecret().as_str().is_some_and(|text| !text.is_empty() && id.contains(text));
    inputs.values().any(|input| input.any(&|it| it.is_secret() && is_part(it)))
}

/// Returns one instance of a declaration with `for_each`.
fn instance(declaration: &Resource, item: &str) -> Resource {
    let mut instance = Resource { name: instance_name(declaration, Some(item)), for_each: None, ..declaration.clone() };
    instance.depends_on.extend(declaration.for_each.iter().flat_map(|list| list.resources()).map(str::to_owned));
    for (_, value) in &mut instance.properties {
        value.replace(&mut |expr| matches!(expr.kind, ExprKind::Item).then(|| literal::string(item, &expr.at)));
    }
    instance
}
