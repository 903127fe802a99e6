//! The packages that a process serves. The engine starts a process per package, unless it attaches to a running one.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};

use super::package::{Package, PackageType};

/// A shared handle to the loaded packages.
#[derive(Clone, Default)]
pub(crate) struct Packages(Arc<RwLock<Loaded>>);

#[derive(Default)]
struct Loaded {
    /// Oldest first.
    packages: Vec<Arc<Package>>,
    /// By token and by CloudFormation type name.
    types: BTreeMap<&'static str, Arc<PackageType>>,
}

impl Packages {
    /// Adds a package, replacing any of the same name.
    pub(crate) fn insert(&self, package: Package) {
        let mut loaded = self.0.write().unwrap_or_else(PoisonError::into_inner);
        loaded.packages.retain(|other| other.name != package.name);
        loaded.packages.push(Arc::new(package));
        let types = loaded.packages.iter().flat_map(|package| &package.types);
        loaded.types =
            types.flat_map(|ty| [ty.resource.token(), ty.resource.cfn_type()].map(|name| (name, ty.clone()))).collect();
    }

    pub(crate) fn get(&self, name: &str) -> Option<Arc<Package>> {
        self.read().packages.iter().find(|package| package.name == name).cloned()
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
}
