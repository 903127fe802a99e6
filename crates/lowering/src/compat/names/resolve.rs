//! Resolves preferred names against the name lock.

use super::{LockedModule, Member, NameLock, TypeKind};
use crate::package::Token;
use crate::package::rust_names::rust_names;
use crate::package::tokens::{Names, PACKAGE};
use cfn::TypeName;
use std::collections::{BTreeSet, HashMap, HashSet};

/// The status of a preferred name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NameStatus<'l> {
    /// The resource already has the type, under this name.
    Own(&'l str),
    /// Not locked, so the naming rules apply.
    Free,
    /// Locked by another resource or another kind of type.
    Taken,
}

/// An index over the lock. Without a lock, every name is free.
#[derive(Debug)]
pub(crate) struct Resolver<'l> {
    lock: Option<&'l NameLock>,
    /// Names by module and CloudFormation type: a type that moved to another module has one in each.
    resources: HashMap<(&'l str, &'l str), &'l str>,
    /// Names by module, resource and wanted name, in order.
    claimed: HashMap<(&'l str, &'l str, &'l str), Vec<&'l str>>,
    /// Generated Rust names of the locked resources.
    rust_names: BTreeSet<(String, String)>,
    /// The aliases of the locked resources.
    aliases: HashSet<String>,
    /// Tokens that earlier resources in this run have reserved.
    reserved_tokens: HashSet<Token>,
}

impl<'l> Resolver<'l> {
    pub(crate) fn new(lock: Option<&'l NameLock>) -> Resolver<'l> {
        let mut resolver = Resolver {
            lock,
            resources: HashMap::new(),
            claimed: HashMap::new(),
            rust_names: BTreeSet::new(),
            aliases: lock.iter().flat_map(|lock| lock.aliases([]).into_values()).collect(),
            reserved_tokens: HashSet::new(),
        };
        for (module_name, module) in lock.iter().flat_map(|lock| &lock.modules) {
            for (name, resource) in &module.resources {
                if let Some(cfn_type) = &resource.cfn_type {
                    resolver.resources.insert((module_name, cfn_type), name);
                }
                resolver.rust_names.extend(rust_names(&format!("{PACKAGE}:{module_name}:{name}")));
            }
            for (name, locked) in &module.types {
                for claim in &locked.claims {
                    let wanted = claim.wanted.as_ref().unwrap_or(name);
                    let key = (module_name.as_str(), claim.resource.as_str(), wanted.as_str());
                    resolver.claimed.entry(key).or_default().push(name);
                }
            }
        }
        resolver
    }

    fn module(&self, name: &str) -> Option<&'l LockedModule> {
        self.lock?.modules.get(name)
    }

    /// Returns a resource's locked names, or else the first that are neither locked nor taken. Without a lock, returns
    /// the default names.
    pub(crate) fn names(&self, type_name: &TypeName, is_taken: impl Fn(&Names) -> bool) -> Names {
        let preferred = Names::new(type_name);
        if self.lock.is_none() {
            return preferred;
        }
        if let Some(name) = self.resources.get(&(preferred.module.as_str(), type_name.as_str())) {
            return preferred.with_resource(name);
        }
        let mut names = preferred.clone();
        let mut number = 2;
        while self.is_reserved(&names) || is_taken(&names) {
            names = preferred.with_resource(&format!("{}{number}", preferred.resource));
            number += 1;
        }
        names
    }

    /// Whether a new resource would collide with a locked name. In the Go SDK, resources and types share a namespace.
    fn is_reserved(&self, names: &Names) -> bool {
        let getter = names.getter.rsplit(':').next().unwrap_or_default();
        let in_module = self.module(&names.module).is_some_and(|module| {
            let ty = module.types.get(&names.resource);
            ty.is_some_and(|ty| ty.claims.is_empty() || ty.claims.iter().any(|claim| claim.resource != names.resource))
                || module.resources.contains_key(&names.resource)
                || module.functions.contains_key(getter)
                || module.resources.values().any(|resource| resource.getter.as_deref() == Some(getter))
        });
        in_module
            || self.aliases.contains(&names.token)
            || rust_names(&names.token).is_some_and(|names| self.rust_names.contains(&names))
    }

    /// Whether the lock has a type of this name, including removed ones.
    pub(crate) fn is_locked(&self, module: &str, name: &str) -> bool {
        self.module(module).is_some_and(|module| module.types.contains_key(name))
    }

    /// Looks up the preferred name of an object type.
    pub(crate) fn object(&self, names: &Names, wanted: &str) -> NameStatus<'l> {
        match self.own(names, wanted, TypeKind::Object).first() {
            Some(own) => NameStatus::Own(own),
            None if self.is_locked(&names.module, wanted) => NameStatus::Taken,
            None => NameStatus::Free,
        }
    }

    /// Returns the resource's locked enums with this preferred name, sorted.
    pub(crate) fn enums(&self, names: &Names, wanted: &str) -> Vec<&'l str> {
        self.own(names, wanted, TypeKind::Enum)
    }

    fn own(&self, names: &Names, wanted: &str, kind: TypeKind) -> Vec<&'l str> {
        let Some(module) = self.module(&names.module) else { return Vec::new() };
        let key = (names.module.as_str(), names.resource.as_str(), wanted);
        let of_kind = |name: &&str| module.types.get(*name).is_some_and(|locked| locked.kind == kind);
        self.claimed.get(&key).into_iter().flatten().copied().filter(of_kind).collect()
    }

    /// The locked members of a type.
    pub(crate) fn members(&self, module: &str, name: &str) -> impl Iterator<Item = (&'l str, &'l Member)> {
        let locked = self.module(module).and_then(|module| module.types.get(name));
        locked.into_iter().flat_map(|locked| &locked.members).map(|(name, member)| (name.as_str(), member))
    }

    /// Reserves tokens, such as those of renamed object types, so that later resources get other ones.
    pub(crate) fn reserve_tokens(&mut self, tokens: impl IntoIterator<Item = Token>) {
        self.reserved_tokens.extend(tokens);
    }

    /// Whether an earlier resource in this run has reserved `token`.
    pub(crate) fn is_token_reserved(&self, token: &Token) -> bool {
        self.reserved_tokens.contains(token)
    }
}
