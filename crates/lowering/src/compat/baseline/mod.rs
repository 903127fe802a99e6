//! The released API, which lowering preserves when schemas change. See `docs/dev/sdk-compatibility.md`.

mod retired_schema;

use super::behavior::Behavior;
use super::inventory::{Inventory, Members, PropertyFacts, ResourceFacts, TypeFacts};
use super::names::{LockedMembers, NameLock, parts};
use super::widened;
use crate::package::tokens::PACKAGE;
use crate::package::{Token, TypeSpec};
use std::collections::{BTreeMap, BTreeSet, HashMap};

/// Limits recursion on a corrupt inventory.
const MAX_TYPE_DEPTH: usize = 200;

/// The accepted inventory, indexed for lowering. The default is empty and preserves nothing.
#[derive(Debug, Default)]
pub struct Baseline {
    resources: BTreeMap<String, ResourceFacts>,
    types: HashMap<Token, ReleasedType>,
    /// Type tokens by the token of each resource that owns them.
    types_by_resource: HashMap<String, Vec<Token>>,
    behavior: Option<Behavior>,
}

#[derive(Debug)]
struct ReleasedType {
    facts: TypeFacts,
    has_one_owner: bool,
}

impl Baseline {
    /// Indexes the part of `inventory` that is still in `lock`, so that forgetting a name also stops preserving it.
    pub fn new(inventory: Inventory, behavior: Option<Behavior>, lock: &NameLock) -> Baseline {
        let mut baseline = Baseline { behavior, ..Baseline::default() };
        for (token, mut facts) in inventory.resources {
            let Some((module, name)) = parts(&token) else { continue };
            let Some(locked) = lock.modules.get(module).and_then(|module| module.resources.get(name)) else { continue };
            retain_locked(&mut facts.properties, &locked.properties);
            // Preserving it like a property that AWS has dropped would send it to Cloud Control.
            facts.properties.retain(|name, _| (token.as_str(), name.as_str()) != crate::package::header::FORCE_DESTROY);
            baseline.resources.insert(token, facts);
        }
        for (token, mut facts) in inventory.types {
            let token = Token::from(token);
            let Some((module, name)) = parts(&token) else { continue };
            let Some(locked) = lock.modules.get(module).and_then(|module| module.types.get(name)) else { continue };
            match &mut facts {
                TypeFacts::Object(properties) => retain_locked(properties, &locked.members),
                TypeFacts::Enum(values) => retain_locked(values, &locked.members),
            }
            let owners: BTreeSet<_> = locked.claims.iter().map(|claim| &claim.resource).collect();
            for owner in &owners {
                let resource = format!("{PACKAGE}:{module}:{owner}");
                baseline.types_by_resource.entry(resource).or_default().push(token.clone());
            }
            baseline.types.insert(token, ReleasedType { facts, has_one_owner: owners.len() == 1 });
        }
        baseline
    }

    /// Whether the accepted schema of a type had the handlers that Cloud Control needs, or was rebuilt from one that did.
    pub fn was_provisionable(&self, cfn_type: &str) -> bool {
        let token = self.resources.iter().find(|(_, facts)| facts.cfn_type.as_deref() == Some(cfn_type));
        token.zip(self.behavior.as_ref()).is_some_and(|((token, _), behavior)| {
            let missing = behavior.resource(token).missing_handlers;
            ["create", "read", "delete"].iter().all(|handler| !missing.contains(*handler))
        })
    }

    pub(crate) fn resource(&self, token: &str) -> Option<&ResourceFacts> {
        self.resources.get(token)
    }

    /// Whether the released getter of a resource returns the property. Does not check that there was a getter.
    pub(crate) fn getter_returns(&self, token: &str, name: &str) -> bool {
        let Some(facts) = self.resource(token).filter(|facts| facts.properties.contains_key(name)) else {
            return false;
        };
        let is_retained = |behavior: &Behavior| behavior.resource(token).retained_getter_outputs.contains(name);
        !(facts.create_only.contains(name) || facts.write_only.contains(name))
            || self.behavior.as_ref().is_some_and(is_retained)
    }

    pub(crate) fn named_type(&self, token: &str) -> Option<&TypeFacts> {
        self.types.get(token).map(|released| &released.facts)
    }

    /// Looks up a type that has one owner. The contents of a shared type may come from another resource's schema.
    pub(crate) fn unshared_type(&self, token: &str) -> Option<&TypeFacts> {
        self.types.get(token).filter(|released| released.has_one_owner).map(|released| &released.facts)
    }

    pub(crate) fn unshared_object(&self, token: &str) -> Option<&Members> {
        as_object(self.unshared_type(token)?)
    }

    /// Returns the tokens of a resource's nested types, sorted.
    pub(crate) fn types_of(&self, resource: &str) -> &[Token] {
        self.types_by_resource.get(resource).map_or(&[], Vec::as_slice)
    }

    /// Returns the token of an enum type, or of the enum in `(enum|string)`.
    pub(crate) fn enum_token<'t>(&self, ty: &'t TypeSpec) -> Option<&'t Token> {
        let token = match ty {
            TypeSpec::Union(arms) => match arms.as_slice() {
                [first, TypeSpec::String] => first.token(),
                _ => None,
            },
            other => other.token(),
        };
        token.filter(|token| matches!(self.named_type(token), Some(TypeFacts::Enum(_))))
    }
}

fn as_object(facts: &TypeFacts) -> Option<&Members> {
    match facts {
        TypeFacts::Object(properties) => Some(properties),
        TypeFacts::Enum(_) => None,
    }
}

fn retain_locked<T>(members: &mut litemap::LiteMap<String, T>, locked: &LockedMembers) {
    members.retain(|name, _| locked.contains_key(name));
}

/// Returns the released type of a property, without the arm that widening adds after lowering.
/// The elements of a list or map keep that arm.
pub(crate) fn property_type(owner: &str, name: &str, facts: &PropertyFacts) -> Option<TypeSpec> {
    let ty = parse_type(&mut facts.ty.as_str(), 0)?;
    match (widened::find(owner, name), ty) {
        (Some(widening), TypeSpec::Union(mut arms)) => {
            arms.retain(|arm| *arm != widening.extra);
            if arms.len() > 1 { Some(TypeSpec::Union(arms)) } else { arms.pop() }
        }
        // The property was released with only the extra type, so there is no lowered type to preserve.
        (Some(widening), _) if widening.released => None,
        (_, ty) => Some(ty),
    }
}

/// Consumes one type in the notation of [`PropertyFacts::ty`].
fn parse_type(rest: &mut &str, depth: usize) -> Option<TypeSpec> {
    if depth > MAX_TYPE_DEPTH {
        return None;
    }
    if eat(rest, '[') {
        return parse_type(rest, depth + 1).filter(|_| eat(rest, ']')).map(TypeSpec::array);
    }
    if eat(rest, '{') {
        return parse_type(rest, depth + 1).filter(|_| eat(rest, '}')).map(TypeSpec::map);
    }
    if eat(rest, '(') {
        let mut arms = vec![parse_type(rest, depth + 1)?];
        while eat(rest, '|') {
            arms.push(parse_type(rest, depth + 1)?);
        }
        return eat(rest, ')').then_some(TypeSpec::Union(arms));
    }
    let (name, after) = rest.split_at(rest.find(['|', ')', ']', '}']).unwrap_or(rest.len()));
    *rest = after;
    Some(match name {
        "any" => TypeSpec::Any,
        "asset" => TypeSpec::Ref(crate::package::ASSET.into()),
        "boolean" => TypeSpec::Boolean,
        "integer" => TypeSpec::Integer,
        "number" => TypeSpec::Number,
        "string" => TypeSpec::String,
        _ => TypeSpec::Ref(name.strip_prefix('#')?.into()),
    })
}

fn eat(rest: &mut &str, symbol: char) -> bool {
    rest.strip_prefix(symbol).map(|after| *rest = after).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn malformed_types_are_rejected() {
        for mut notation in ["", "[string", "(any|)", "{string]", "text", &"[".repeat(100_000)] {
            assert_eq!(parse_type(&mut notation, 0), None);
        }
    }
}
