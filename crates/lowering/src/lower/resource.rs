//! Assembles a resource from one schema.

use crate::compat::baseline::{Baseline, property_type};
use crate::compat::names::{Claim, Claims, Resolver};
use crate::docs::{self, notes::PackageKind};
use crate::lower::autoname::{self, Candidate};
use crate::lower::create_only;
use crate::lower::getter;
use crate::lower::go_metadata::{self, RuntimeResource};
use crate::lower::list_inputs;
use crate::lower::model::{Listed, Paths, Registered, TagsProperty, TopLevel};
use crate::lower::pointers::declaring;
use crate::lower::provider_metadata;
use crate::lower::retired;
use crate::lower::trace::{Recorder, ResourceTrace, listed_paths};
use crate::lower::types::TypeBuilder;
use crate::lower::unordered;
use crate::package::deprecation::{NOW_REQUIRED, READ_ONLY_INPUT};
use crate::package::rules::Rule;
use crate::package::tags;
use crate::package::text;
use crate::package::tokens::Names;
use crate::package::{FunctionSpec, PropertySpec, ResourceSpec, Token, TypeDefinition, TypeSpec};
use crate::source::error::LowerError;
use crate::source::semantics::name_limits::NameLimit;
use crate::source::semantics::{Effects, Semantics};
use cfn::ResourceSchema;
use cfn::naming::{has_acronym, lower_acronyms, to_cfn, to_sdk};
use cfn::path::top_level_sdk_name;
use metadata::model;
use std::collections::{BTreeMap, BTreeSet, HashMap};

/// A lowered resource.
pub(crate) struct Resource {
    pub names: Names,
    /// The import section of the description.
    pub import: Option<String>,
    pub spec: ResourceSpec,
    pub getter: Option<FunctionSpec>,
    pub types: BTreeMap<Token, Registered>,
    /// The provider's runtime metadata.
    pub model: model::Resource,
    /// Metadata in the Go provider's format.
    pub runtime: RuntimeResource,
    pub findings: Findings,
    pub trace: Option<ResourceTrace>,
    /// Ownership of the nested types.
    pub claims: BTreeMap<String, Claims>,
    /// Tokens given to object types whose preferred name is locked or reserved for another type.
    pub substitutes: Vec<Token>,
}

/// Findings for the report.
#[derive(Default)]
pub(crate) struct Findings {
    /// Create-only paths that could not be marked.
    pub unmarked: Vec<String>,
    /// Preferred and actual tokens of renamed types.
    pub renamed_types: Vec<(String, String)>,
    /// Non-fatal schema problems.
    pub warnings: Vec<String>,
    /// The semantics entries that applied.
    pub effects: Effects,
}

/// What the lowering of one schema needs from the rest of the run.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub resolver: &'a Resolver<'a>,
    pub baseline: &'a Baseline,
    /// The types of earlier resources.
    pub earlier_types: &'a BTreeMap<Token, TypeDefinition>,
    pub semantics: &'a Semantics,
    pub kind: PackageKind,
}

/// Lowers `schema`. `found` is the result of [`unordered::find`], if the caller has it. Records a trace if `traced_file`
/// is set.
pub(crate) fn assemble(
    schema: &ResourceSchema,
    names: Names,
    found: Option<unordered::Found>,
    Context { resolver, baseline, earlier_types, semantics, kind }: Context<'_>,
    traced_file: Option<&str>,
) -> Result<Resource, LowerError> {
    let (paths, listed) = (Paths::new(schema), Listed::new(schema));
    let mut builder = TypeBuilder::new(schema, &names, resolver, baseline, earlier_types);
    // Without a name lock, removing a class could rename other types. `standalone` untypes the references instead.
    builder.keeps_empty_classes = kind == PackageKind::Standalone;
    builder.trace = traced_file.map(|_| Recorder::new(schema));
    let (properties, tags) = top_level(schema, &names, &paths, &listed, &mut builder)?;
    builder.restore_unreferenced_types()?;
    let TypeBuilder { registered: mut types, view: view_types, renamed, claims, substitutes, trace, .. } = builder;

    let mut found = found.map_or_else(|| unordered::find(schema, semantics), Ok)?;
    let naming = auto_name(schema, &properties, semantics, &mut found.effects);
    let list_schema = list_inputs::ListHandlerSchema::of(schema, |description| text::clean(description).into_owned());
    let mut spec = ResourceSpec {
        description: text::description(schema.description.as_deref()),
        list_inputs: schema.handlers.list.as_ref().map(|_| list_inputs::lower(list_schema.as_ref())),
        typed: true,
        ..ResourceSpec::default()
    };
    let auto_named = naming.as_ref().map(|rules| rules.published.property.clone());
    for property in &properties {
        spec.properties.insert(property.sdk_name.clone(), property.spec.clone());
        if property.required_output {
            spec.required.push(property.sdk_name.clone());
        }
        if property.input {
            spec.inputs.insert(property.sdk_name.clone(), input_spec(property, &paths, &listed));
            if property.required_input && auto_named.as_deref() != Some(property.sdk_name.as_str()) {
                spec.required_inputs.push(property.sdk_name.clone());
            }
        }
    }
    spec.required.sort_unstable();
    spec.required_inputs.sort_unstable();

    let unmarked = create_only::mark(&paths.create_only, &mut spec.properties, &mut types);
    create_only::unmark_shared(&paths.create_only, &spec.inputs, &mut types);
    let paths_listed = trace.as_ref().map(|_| listed_paths(schema, &spec.properties, &types));
    let is_released_output = |name: &str| baseline.getter_returns(&names.token, name);
    let getter = getter::assemble(schema, &listed, &spec, &properties, &mut types, is_released_output);
    let getter_ids = getter.as_ref().ok().map(|_| getter::identifier_names(schema));
    let model = provider_metadata::resource(
        schema,
        &names,
        provider_metadata::Parts {
            properties: &properties,
            types: view_types,
            required_inputs: &spec.required_inputs,
            sets: &found.sets,
            equality: found.equality,
            tags: tags.as_ref(),
            auto_name: naming.as_ref().map(|rules| &rules.complete),
            getter_ids: getter_ids.clone(),
        },
    );
    let runtime = go_metadata::resource(
        schema,
        go_metadata::Parts {
            paths: &paths,
            required: &spec.required_inputs,
            irreversible: irreversible(&properties),
            unordered: &found.unordered,
            tags: tags.as_ref(),
            auto_name: naming.map(|rules| rules.published),
            list_schema,
            getter_ids,
        },
    );
    let trace = trace.zip(paths_listed).map(|(recorder, paths)| ResourceTrace {
        cfn_type: schema.type_name.to_string(),
        token: names.token.clone(),
        getter: names.getter.clone(),
        file: traced_file.unwrap_or_default().to_owned(),
        names: Names::rules(&schema.type_name),
        required: schema.required.clone(),
        generated_name: auto_named.clone(),
        no_getter: getter.as_ref().err().cloned(),
        steps: recorder.steps,
        registered: recorder.registered,
        paths,
    });
    let findings =
        Findings { unmarked, renamed_types: renamed, warnings: warnings(schema, &names), effects: found.effects };
    let import = docs::import::section(schema, &names.token);
    let claims = own_claims(&names, claims);
    let substitutes = substitutes.into_values().collect();
    Ok(Resource {
        names,
        import,
        spec,
        getter: getter.ok(),
        types,
        model,
        runtime,
        findings,
        claims,
        substitutes,
        trace,
    })
}

/// Returns the property as an input, with a notice if the schema no longer agrees with the released API.
fn input_spec(property: &TopLevel<'_>, paths: &Paths, listed: &Listed<'_>) -> PropertySpec {
    let mut spec = property.spec.clone();
    if is_output_only(property.cfn_name, paths, listed) {
        spec.prepend_notice(READ_ONLY_INPUT);
    } else if property.newly_required {
        spec.prepend_notice(NOW_REQUIRED);
    }
    spec
}

fn is_output_only(cfn_name: &str, paths: &Paths, listed: &Listed<'_>) -> bool {
    listed.read_only.contains(cfn_name) && !paths.create_only.contains(&to_sdk(cfn_name))
}

/// The resource's claims on the types derived from its schema, by token.
fn own_claims(names: &Names, claims: BTreeMap<Token, BTreeSet<Token>>) -> BTreeMap<String, Claims> {
    let claim = |token: &Token, wanted: &Token| Claim {
        resource: names.resource.clone(),
        wanted: (wanted != token).then(|| wanted.rsplit(':').next().unwrap_or_default().to_owned()),
    };
    let claims = claims.into_iter();
    claims
        .map(|(token, wanted)| (token.to_string(), wanted.iter().map(|wanted| claim(&token, wanted)).collect()))
        .collect()
}

/// Warns about a renamed resource, and about an identifier that is missing or names no property.
fn warnings(schema: &ResourceSchema, names: &Names) -> Vec<String> {
    let preferred = Names::new(&schema.type_name);
    let renamed = (preferred.token != names.token)
        .then(|| format!("the name {} is reserved for a type other than {}", preferred.token, schema.type_name));
    let mut warnings: Vec<String> = renamed.into_iter().collect();
    if schema.primary_identifier.is_empty() {
        warnings.push("there is no primaryIdentifier".to_owned());
    }
    let unknown = schema.primary_identifier.iter().filter(|path| schema.nodes_at(path).is_empty());
    warnings.extend(unknown.map(|path| format!("primaryIdentifier: {} names no property", path.pointer())));
    warnings
}

/// Lowers the top-level properties, sorted by CloudFormation name, and identifies the tags property.
fn top_level<'a>(
    schema: &'a ResourceSchema,
    names: &Names,
    paths: &Paths,
    listed: &Listed<'_>,
    builder: &mut TypeBuilder<'a>,
) -> Result<(Vec<TopLevel<'a>>, Option<TagsProperty>), LowerError> {
    let mut tags =
        tags::property(schema).map(|name| TagsProperty { cfn_name: name.to_owned(), style: model::TagsStyle::Unknown });
    let mut properties: Vec<TopLevel<'_>> = Vec::with_capacity(schema.properties.len());
    let mut by_sdk_name: HashMap<String, &str> = HashMap::with_capacity(schema.properties.len());

    for (cfn_name, node) in schema.properties.iter() {
        builder.check_property(cfn_name)?;
        let sdk_name = top_level_sdk_name(cfn_name);
        if let Some(first) = by_sdk_name.insert(sdk_name.clone(), cfn_name) {
            return Err(LowerError::NameCollision {
                pointer: declaring(schema, first, cfn_name).unwrap_or_else(|| "#".to_owned()),
                place: names.resource.clone(),
                first: first.to_owned(),
                second: cfn_name.to_owned(),
                sdk_name,
            });
        }

        let rule = if sdk_name == to_sdk(cfn_name) { Rule::PropertyName } else { Rule::AwsId };
        builder.trace_member(cfn_name, &sdk_name, rule);
        let released = builder.baseline.resource(&names.token).and_then(|facts| facts.properties.get(&sdk_name));
        let released_type = released.and_then(|facts| property_type(&names.token, &sdk_name, facts));
        let typed = builder.type_as(released_type.clone(), &lower_acronyms(cfn_name), node)?;

        let mut spec = PropertySpec::new(typed.spec);
        spec.description = Some(docs::constraints::describe(schema, node));
        if names.resource.eq_ignore_ascii_case(cfn_name) {
            // A C# member cannot have the name of its class.
            spec.extras_mut().csharp_name = Some(format!("{cfn_name}Value"));
        }

        let create_only = paths.create_only.contains(&to_sdk(cfn_name));
        let style = tags::style(&spec.ty, create_only, |token| builder.lookup(token));
        let shared = tags::shared_type(style, spec.ty.clone());
        let is_tags = tags.as_mut().filter(|tags| tags.cfn_name == cfn_name).map(|tags| tags.style = style).is_some();
        // A list of plain pairs keeps its released type, whether or not it is declared as the tags or becomes updatable.
        let kept =
            released_type.filter(|it| tags::is_shared_list(&shared) && (tags::is_shared_list(it) || *it == spec.ty));
        spec.ty = kept.unwrap_or(if is_tags { shared } else { spec.ty });
        if is_tags {
            builder.trace_replaced(Rule::SharedTag, &spec.ty);
        }

        if spec.ty == TypeSpec::Any {
            spec.description = Some(text::with_any_note(spec.description.as_deref(), schema.type_name.as_str()));
        }

        let input = !is_output_only(cfn_name, paths, listed) || released.is_some_and(|facts| facts.input);
        let required = listed.required.contains(cfn_name);
        // `always`, not `required`: an auto-named property that AWS requires is not a required input.
        let was_optional = released.is_some_and(|facts| !facts.always);
        let always = required || listed.read_only.contains(cfn_name) || retired::is_placeholder(node);
        properties.push(TopLevel {
            cfn_name,
            node,
            sdk_name,
            spec,
            view: typed.view,
            default: builder.scalar_default(node),
            input,
            required_input: input && required && !was_optional,
            newly_required: input && required && was_optional,
            required_output: always && !was_optional,
        });
    }
    Ok((properties, tags))
}

fn auto_name(
    schema: &ResourceSchema,
    properties: &[TopLevel<'_>],
    semantics: &Semantics,
    effects: &mut Effects,
) -> Option<autoname::Rules> {
    let candidates: Vec<_> = properties
        .iter()
        .filter(|property| property.input && property.spec.ty == TypeSpec::String)
        // `awsId` is never auto-named.
        .filter(|property| property.sdk_name == to_sdk(property.cfn_name))
        .map(|property| Candidate { cfn_name: property.cfn_name, node: property.node })
        .collect();
    let found = autoname::find(&Names::new(&schema.type_name).resource, &candidates)?;
    let limits = &semantics.name_limits;
    let is_match = |limit: &NameLimit| limit.cfn_type == schema.type_name.as_str() && limit.property == found.cfn_name;
    let position = limits.entries.iter().position(|entry| is_match(&entry.value));
    let limit = position.and_then(|position| limits.entries.get(position)).map(|entry| &entry.value);
    effects.name_limits.extend(position);
    Some(autoname::rules(schema, found, limit))
}

/// Returns the `irreversibleNames` of the Go provider's metadata.
fn irreversible(properties: &[TopLevel<'_>]) -> BTreeMap<String, String> {
    properties
        .iter()
        .filter(|property| has_acronym(property.cfn_name) || to_cfn(&property.sdk_name) != property.cfn_name)
        .map(|property| (property.sdk_name.clone(), property.cfn_name.to_owned()))
        .collect()
}
