//! Lowers schema nodes to types.
//!
//! Each node yields a [`TypeSpec`] for the package schema and a runtime type for the metadata. Resources in a module
//! may share and overwrite package types, but each has a private copy of its runtime types.

mod documents;
mod enums;
mod objects;
mod restore;
mod stable;
mod unions;

use crate::compat::baseline::Baseline;
use crate::compat::names::Resolver;
use crate::lower::combine::{merge_key_patterns, merge_object_union, with_members_of_alternatives};
use crate::lower::model::Registered;
use crate::lower::pointers::declaring;
use crate::lower::trace::{NodeIndex, Recorder};
use crate::package::rules::Rule;
use crate::package::tokens::{self, Names};
use crate::package::{Token, TypeDefinition, TypeSpec};
use crate::source::error::LowerError;
use cfn::schema::JsonType;
use cfn::{Node, ResourceSchema, escape_token};
use metadata::model;
use std::collections::{BTreeMap, BTreeSet, HashMap};

/// Exceeds the nesting of any published schema and fits the smallest stack.
const MAX_DEPTH: usize = 200;

/// Exceeds the size of any published schema and is reached within a second.
const MAX_NODES: usize = 1_000_000;

/// Name overrides for definitions that would collide.
///
/// Columns: CloudFormation type (empty = any), name prefix (empty = any), definition, type name, reason.
const DEFINITION_NAMES: &[(&str, &str, &str, &str, &str)] = &[
    (
        "",
        "LoggingClusterLogging",
        "ClusterLogging",
        "ClusterLoggingEnabledTypes",
        "EKS names the list of log types like the object around it",
    ),
    (
        "AWS::SageMaker::Cluster",
        "",
        "ClusterFsxLustreConfig",
        "ClusterInstanceStorageFsxLustreConfig",
        "would differ from ClusterFSxLustreConfig by case only",
    ),
];

/// A lowered type.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Typed {
    /// The package schema type.
    pub spec: TypeSpec,
    /// The runtime type.
    pub view: model::Type,
}

impl Typed {
    fn new(spec: TypeSpec, view: model::Type) -> Typed {
        Typed { spec, view }
    }

    fn any() -> Typed {
        Typed::new(TypeSpec::Any, model::Type::Any)
    }

    fn array(items: Typed) -> Typed {
        Typed::new(TypeSpec::array(items.spec), model::Type::Array(Box::new(items.view)))
    }

    fn map(values: Typed) -> Typed {
        Typed::new(TypeSpec::map(values.spec), model::Type::Map(Box::new(values.view)))
    }

    fn union(arms: Vec<Typed>) -> Typed {
        let (specs, views) = arms.into_iter().map(|arm| (arm.spec, arm.view)).unzip();
        Typed::new(TypeSpec::Union(specs), model::Type::Union(views))
    }

    /// Adds the other JSON types that `node` lists to the runtime type. The SDK type describes only one of them.
    fn with_listed_types(self, node: &Node) -> Typed {
        let lowered = match self.view {
            model::Type::Object(_) | model::Type::Map(_) => JsonType::Object,
            model::Type::Array(_) => JsonType::Array,
            model::Type::Enum(_) => JsonType::String,
            _ => return self,
        };
        let others = node.types.iter().filter(|ty| ![lowered, JsonType::Null].contains(ty));
        let mut arms: Vec<_> = others
            .map(|ty| match ty {
                JsonType::Array => Typed::array(Typed::any()).view,
                JsonType::Object => Typed::map(Typed::any()).view,
                scalar => Typed::of(scalar).view,
            })
            .collect();
        if arms.is_empty() || !node.types.contains(lowered) {
            return self;
        }
        arms.insert(0, self.view);
        Typed::new(self.spec, model::Type::Union(arms))
    }

    fn of(ty: JsonType) -> Typed {
        match ty {
            JsonType::Boolean => Typed::new(TypeSpec::Boolean, model::Type::Boolean),
            JsonType::Integer => Typed::new(TypeSpec::Integer, model::Type::Integer),
            JsonType::Number => Typed::new(TypeSpec::Number, model::Type::Number),
            JsonType::String => Typed::new(TypeSpec::String, model::Type::String),
            JsonType::Null | JsonType::Array | JsonType::Object => Typed::any(),
        }
    }
}

/// Derives the types of one resource.
pub(crate) struct TypeBuilder<'a> {
    schema: &'a ResourceSchema,
    names: &'a Names,
    resolver: &'a Resolver<'a>,
    pub(crate) baseline: &'a Baseline,
    /// Whether a definition without properties still becomes a class.
    pub(crate) keeps_empty_classes: bool,
    /// The released type of the position being lowered.
    released: Option<TypeSpec>,
    /// Indices into `view` of the objects that were rebuilt from the baseline.
    restored: HashMap<Token, u32>,
    /// The derived name of each renamed object, by the released token that it keeps.
    successors: HashMap<Token, String>,
    /// Types of the resources before this one.
    earlier_types: &'a BTreeMap<Token, TypeDefinition>,
    /// This resource's types, added to the package only if lowering succeeds.
    pub(crate) registered: BTreeMap<Token, Registered>,
    /// Object types by the definition that they come from.
    by_definition: HashMap<&'a str, (Token, u32)>,
    /// Object types from definitions, by token. The first definition with a token wins.
    by_token: HashMap<Token, u32>,
    /// The runtime object types.
    pub(crate) view: Vec<model::ObjectType>,
    /// Sorted indices into `view`.
    view_by_token: HashMap<String, Vec<u32>>,
    /// Preferred and actual tokens of renamed types.
    pub(crate) renamed: Vec<(String, String)>,
    /// Preferred tokens by actual token.
    pub(crate) claims: BTreeMap<Token, BTreeSet<Token>>,
    /// Substitutes for preferred tokens that are locked or reserved for another type.
    pub(crate) substitutes: BTreeMap<Token, Token>,
    /// Definitions being inlined since the nearest enclosing object definition, for cycle detection.
    inlining: Vec<&'a str>,
    depth: usize,
    nodes: usize,
    pub(crate) trace: Option<Recorder<'a>>,
}

impl<'a> TypeBuilder<'a> {
    pub(crate) fn new(
        schema: &'a ResourceSchema,
        names: &'a Names,
        resolver: &'a Resolver<'a>,
        baseline: &'a Baseline,
        earlier_types: &'a BTreeMap<Token, TypeDefinition>,
    ) -> TypeBuilder<'a> {
        TypeBuilder {
            schema,
            names,
            resolver,
            baseline,
            keeps_empty_classes: false,
            released: None,
            restored: HashMap::new(),
            successors: HashMap::new(),
            earlier_types,
            registered: BTreeMap::new(),
            by_definition: HashMap::new(),
            by_token: HashMap::new(),
            view: Vec::new(),
            view_by_token: HashMap::new(),
            renamed: Vec::new(),
            claims: BTreeMap::new(),
            substitutes: BTreeMap::new(),
            inlining: Vec::new(),
            depth: 0,
            nodes: 0,
            trace: None,
        }
    }

    /// Lowers a node. `parent` is the name prefix for nested types.
    fn type_of(&mut self, parent: &str, node: &Node) -> Result<Typed, LowerError> {
        self.nodes += 1;
        if self.nodes > MAX_NODES {
            return Err(LowerError::TooLarge { pointer: self.pointer(node), limit: MAX_NODES });
        }
        if self.depth >= MAX_DEPTH {
            return Err(LowerError::TooDeep { pointer: self.pointer(node), limit: MAX_DEPTH });
        }
        self.depth += 1;
        self.trace_enter(node);
        let resolved = self.schema.resolve(node).unwrap_or(node);
        let typed = self.classify_stable(parent, node).map(|typed| typed.with_listed_types(resolved));
        self.trace_leave(&typed);
        self.depth -= 1;
        typed
    }

    fn classify(&mut self, parent: &str, node: &Node) -> Result<Typed, LowerError> {
        if let Some(definition) = node.definition() {
            return self.reference(parent, definition);
        }
        if !node.properties.is_empty() {
            self.note(Rule::InlineObject);
            return self.inline_object(parent, node);
        }
        if node.is_union() {
            self.note(Rule::Alternatives);
            return self.union(parent, node);
        }

        let types = node.completed_types();
        if !node.enumeration.is_empty() && types.first() == Some(JsonType::String) {
            self.note(Rule::StringEnum);
            return self.enumeration(parent, node);
        }
        if let Some(value) = node.map_value() {
            self.note(Rule::Map);
            return Ok(Typed::map(self.element_type(&format!("{parent}Value"), value)?));
        }

        // An object-or-array without `items` is untyped.
        let is_open = types.contains(JsonType::Object) && node.items.is_empty();
        if types.contains(JsonType::Array) && !is_open {
            self.note(if node.items.is_empty() { Rule::OpenList } else { Rule::List });
            return Ok(Typed::array(match node.items.first() {
                Some(items) => self.element_type(&format!("{parent}Item"), items)?,
                None => Typed::any(),
            }));
        }

        if let Some(ty) = types.only() {
            let typed = Typed::of(ty);
            self.note(if typed.spec == TypeSpec::Any { Rule::FreeForm } else { Rule::OneType });
            return Ok(typed);
        }
        if types.is_empty() || types.contains(JsonType::Object) {
            self.note(Rule::FreeForm);
            return Ok(Typed::any());
        }
        self.note(Rule::SeveralTypes);
        Ok(Typed::union(types.iter().map(Typed::of).collect()))
    }

    fn reference(&mut self, parent: &str, name: &str) -> Result<Typed, LowerError> {
        let schema = self.schema;
        let Some((name, definition)) = schema.definitions.entry(name) else {
            self.note(Rule::DanglingReference);
            return Ok(Typed::any());
        };
        self.note(Rule::Reference);
        let (type_name, naming) = self.definition_type_name(parent, name);

        let merged = if definition.is_union() && definition.types.only() == Some(JsonType::Object) {
            match merge_object_union(definition) {
                Some(mut merged) => {
                    self.note(Rule::MergedAlternatives);
                    // Add the properties of alternatives that are references.
                    let with_alternatives = with_members_of_alternatives(definition, schema);
                    for (name, node) in with_alternatives.properties.iter() {
                        if merged.properties.contains(name) {
                            continue;
                        }
                        merged.properties.insert(name.to_owned(), node.clone());
                    }
                    Some(merged)
                }
                None => {
                    self.note(naming);
                    return self.inline_definition(name, |builder| builder.type_of(&type_name, definition));
                }
            }
        } else {
            None
        };
        let node = merged.as_ref().unwrap_or(definition);
        let implied_object = !node.properties.is_empty() || !node.pattern_properties.is_empty();
        let is_object = match node.types.first() {
            Some(first) => first == JsonType::Object,
            None => implied_object,
        };
        let is_document = is_object && self.is_document(node);
        let map = is_document.then(|| merge_key_patterns(node)).flatten();
        let node = map.as_ref().unwrap_or(node);

        if let Some(value) = node.map_value() {
            if node.properties.nodes().any(|property| !self.may_hold(value, property)) {
                self.note(Rule::FreeForm);
                return Ok(Typed::any());
            }
            self.note(Rule::MapDefinition);
            let value =
                self.inline_definition(name, |builder| builder.element_type(&format!("{parent}Value"), value))?;
            return Ok(Typed::map(if nests_too_deep(&value.spec) {
                self.note(Rule::DeepMap);
                Typed::new(TypeSpec::Any, without_names(value.view))
            } else {
                value
            }));
        }

        if is_document {
            self.note(Rule::FreeForm);
            Ok(Typed::any())
        } else if is_object {
            self.note(Rule::ObjectDefinition);
            self.note(naming);
            self.definition_object(name, &type_name, node)
        } else {
            self.note(Rule::LookedThrough);
            let typed = self.inline_definition(name, |builder| builder.type_of(&type_name, node))?;
            if typed.spec.token().is_some() {
                self.note(naming);
            }
            Ok(typed)
        }
    }

    /// Whether the values of a map admit a JSON type of a property that is declared beside its keys.
    fn may_hold(&self, value: &Node, property: &Node) -> bool {
        let [value, property] =
            [value, property].map(|node| self.schema.resolve(node).map(Node::completed_types).unwrap_or_default());
        let holds = |ty| value.contains(ty) || (ty == JsonType::Integer && value.contains(JsonType::Number));
        value.is_empty() || property.is_empty() || property.iter().any(holds)
    }

    /// Inlines a definition. One that contains itself, as that of any JSON value does, is untyped.
    ///
    /// A cycle of nothing but references describes no value, and fails.
    fn inline_definition(
        &mut self,
        definition: &'a str,
        derive: impl FnOnce(&mut Self) -> Result<Typed, LowerError>,
    ) -> Result<Typed, LowerError> {
        if self.inlining.contains(&definition) {
            return Err(LowerError::Circular { definition: definition.to_owned() });
        }
        self.inlining.push(definition);
        let typed = derive(self);
        self.inlining.pop();
        let has_content = || self.schema.definitions.get(definition).and_then(|it| self.schema.resolve(it)).is_some();
        match typed {
            Err(LowerError::Circular { definition: repeated }) if repeated == definition && has_content() => {
                self.note(Rule::FreeForm);
                Ok(Typed::any())
            }
            typed => typed,
        }
    }

    /// Names a definition's type, from `DEFINITION_NAMES` if it is listed. Otherwise the resource name is prepended
    /// unless it is already there or would cause a collision.
    fn definition_type_name(&self, parent: &str, definition: &str) -> (String, Rule) {
        let type_name = self.schema.type_name.as_str();
        let exception = DEFINITION_NAMES.iter().find(|(in_type, prefix, name, ..)| {
            *name == definition
                && (in_type.is_empty() || *in_type == type_name)
                && (prefix.is_empty() || *prefix == parent)
        });
        if let Some((.., name, _)) = exception {
            return (cfn::naming::lower_acronyms(name).into_owned(), Rule::DefinitionException);
        }
        let resource = &self.names.resource;
        if definition.starts_with(resource.as_str()) {
            return (cfn::naming::lower_acronyms(definition).into_owned(), Rule::DefinitionHasPrefix);
        }
        let prefixed = format!("{resource}{definition}");
        let (name, rule) = match self.schema.definitions.contains(&prefixed) {
            true => (definition, Rule::DefinitionWithoutPrefix),
            false => (prefixed.as_str(), Rule::DefinitionPrefixed),
        };
        (cfn::naming::lower_acronyms(name).into_owned(), rule)
    }

    /// Returns a node's JSON pointer for error messages. For a merged node, the inlined definition's or the root's.
    fn pointer(&self, node: &Node) -> String {
        let nodes = NodeIndex::new(self.schema);
        nodes.find(node, &[], None).map_or_else(|| self.definition_pointer(), str::to_owned)
    }

    fn definition_pointer(&self) -> String {
        match self.inlining.last() {
            Some(definition) => format!("#/definitions/{}", escape_token(definition)),
            None => "#".to_owned(),
        }
    }

    /// Validates a type name. Property names are checked earlier, so an error points at the definition.
    fn check_name(&self, name: &str, definition: Option<&str>) -> Result<(), LowerError> {
        if tokens::is_identifier(name) {
            return Ok(());
        }
        let pointer = match definition {
            Some(definition) => format!("#/definitions/{}", escape_token(definition)),
            None => self.definition_pointer(),
        };
        Err(LowerError::Name { pointer, name: name.to_owned() })
    }

    pub(crate) fn check_property(&self, cfn_name: &str) -> Result<(), LowerError> {
        if tokens::is_identifier(cfn_name) {
            return Ok(());
        }
        let pointer = declaring(self.schema, cfn_name, cfn_name).unwrap_or_else(|| "#".to_owned());
        Err(LowerError::Name { pointer, name: cfn_name.to_owned() })
    }

    fn token(&self, name: &str) -> Token {
        Token::from(self.names.type_token(name))
    }

    /// Records a type's preferred and actual tokens. A difference is attributed to the lock, or else to `rule`.
    fn claim(&mut self, wanted: &Token, token: &Token, rule: Rule) {
        if token != wanted {
            let name = wanted.rsplit(':').next().unwrap_or_default();
            let is_locked = self.resolver.is_locked(&self.names.module, name);
            self.note(if is_locked { Rule::NameLocked } else { rule });
            self.renamed.push((wanted.to_string(), token.to_string()));
        }
        self.claims.entry(token.clone()).or_default().insert(wanted.clone());
    }

    /// Finds a type registered by this or an earlier resource.
    pub(crate) fn lookup(&self, token: &str) -> Option<&TypeDefinition> {
        let own = self.registered.get(token).map(|registered| &registered.definition);
        own.or_else(|| self.earlier_types.get(token))
    }
}

/// Whether a map of these values would nest more than three levels of collections, or hold collections of anything but
/// primitives. Map definitions fall back to `any` values then, because an SDK generator mishandled such types.
fn nests_too_deep(value: &TypeSpec) -> bool {
    matches!(value, TypeSpec::Array(_) | TypeSpec::Map(_)) && !is_primitive_collection(value, 2)
}

/// Erases object and union types under a package type of `any`, because SDKs do not translate their property names.
fn without_names(view: model::Type) -> model::Type {
    match view {
        model::Type::Array(element) => model::Type::Array(Box::new(without_names(*element))),
        model::Type::Map(value) => model::Type::Map(Box::new(without_names(*value))),
        model::Type::Object(_) | model::Type::Union(_) => model::Type::Any,
        scalar @ (model::Type::Any
        | model::Type::Boolean
        | model::Type::Integer
        | model::Type::Number
        | model::Type::String
        | model::Type::Enum(_)) => scalar,
    }
}

fn is_primitive_collection(spec: &TypeSpec, depth: usize) -> bool {
    let (TypeSpec::Array(element) | TypeSpec::Map(element)) = spec else { return false };
    match **element {
        TypeSpec::Boolean | TypeSpec::Integer | TypeSpec::Number | TypeSpec::String => true,
        TypeSpec::Array(_) | TypeSpec::Map(_) => depth > 1 && is_primitive_collection(element, depth - 1),
        TypeSpec::Any | TypeSpec::Ref(_) | TypeSpec::Region | TypeSpec::Union(_) => false,
    }
}
