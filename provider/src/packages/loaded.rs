//! The packages that a run serves. The engine starts a process per package, unless it is an extension or the engine
//! attaches to a running process.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

use super::package::{Package, PackageType};

/// A shared handle to the loaded packages.
#[derive(Clone, Default)]
pub(crate) struct Packages(Arc<RwLock<Loaded>>);

#[derive(Default)]
struct Loaded {
    /// A later package takes precedence.
    packages: Vec<Arc<Package>>,
    /// By token and by CloudFormation type name.
    types: BTreeMap<&'static str, Arc<PackageType>>,
    /// The names of packages whose types have been checked.
    in_use: BTreeSet<String>,
}

impl Packages {
    /// Adds a package, replacing any of the same name and version. Other versions keep the types that it lacks.
    pub(crate) fn insert(&self, package: Package) {
        let mut loaded = self.write();
        loaded.packages.retain(|other| (&other.name, &other.version) != (&package.name, &package.version));
        // To delete a resource, the engine loads the extension that its state recorded, possibly in the middle of a run.
        // That version must not take the place of the program's.
        let is_from_state = package.is_extension && loaded.in_use.contains(&package.name);
        let position = if is_from_state { 0 } else { loaded.packages.len() };
        loaded.packages.insert(position, Arc::new(package));
        let types = loaded.packages.iter().flat_map(|package| &package.types);
        loaded.types =
            types.flat_map(|ty| [ty.resource.token(), ty.resource.cfn_type()].map(|name| (name, ty.clone()))).collect();
    }

    /// Records that the program uses the current version of the package of `token`.
    pub(crate) fn note_use(&self, token: &str) {
        if let Some((name, _)) = token.split_once(':')
            && self.find_type(token).is_some()
        {
            self.write().in_use.insert(name.to_owned());
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.read().packages.is_empty()
    }

    /// Returns the current version of a package.
    pub(crate) fn get(&self, name: &str) -> Option<Arc<Package>> {
        self.versions(name).pop()
    }

    /// Returns the versions of a package, with the current one last.
    pub(crate) fn versions(&self, name: &str) -> Vec<Arc<Package>> {
        self.read().packages.iter().filter(|package| package.name == name).cloned().collect()
    }

    pub(crate) fn latest(&self) -> Option<Arc<Package>> {
        self.read().packages.last().cloned()
    }

    /// Finds a resource type by its token or CloudFormation type name.
    pub(crate) fn find_type(&self, name: &str) -> Option<Arc<PackageType>> {
        self.read().types.get(name).cloned()
    }

    fn read(&self) -> RwLockReadGuard<'_, Loaded> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, Loaded> {
        self.0.write().unwrap_or_else(PoisonError::into_inner)
    }
}
