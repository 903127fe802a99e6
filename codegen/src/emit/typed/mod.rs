//! Emits the typed modules: a struct per resource and nested type.
//!
//! Each resource has its own module, so that inline types of the same name stay distinct; the service module re-exports
//! them. Serialization is implemented by the macros in `generated/src/typed/`.

mod cycles;
pub mod features;
mod items;
mod marks;
pub mod names;
mod plan;

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{Item, parse_quote};

use super::names::Entry;
use super::services::{add_item, rust_file, rust_text};
use super::work_queue::WorkQueue;
use super::{EmitError, OutputFile};
use lowering::package::Package;

/// The entries of a service.
pub(super) type Service<'e> = &'e [Entry<'e>];

/// Emits `src/types/<service>.rs` for the services remaining in the queue.
pub(super) fn emit(services: &WorkQueue<Service<'_>>, package: &Package) -> Result<Vec<OutputFile>, EmitError> {
    services.map(|service| emit_service(service, package))
}

/// Groups `entries` by service.
pub(super) fn services<'e>(entries: &'e [Entry<'e>]) -> WorkQueue<Service<'e>> {
    WorkQueue::new(entries.chunk_by(|one, other| one.module == other.module).collect())
}

/// The file that declares a module per service, each behind the feature of its name.
pub(super) fn emit_modules(entries: &[Entry<'_>]) -> OutputFile {
    let services = entries.chunk_by(|one, other| one.module == other.module);
    let modules = services.flat_map(|service| service.first()).map(|entry| {
        let (feature, module) = (features::name(&entry.module), format_ident!("{}", entry.module));
        let all = features::ALL;
        quote! { #[cfg(any(feature = #feature, feature = #all))] pub mod #module; }
    });
    let modules: TokenStream = modules.collect();
    let file = parse_quote! {
        //! One module per service, each behind the feature of its name.
        #modules
    };
    rust_file("src/types/mod.rs", &file)
}

fn emit_service(entries: &[Entry<'_>], package: &Package) -> Result<OutputFile, EmitError> {
    let service = entries.first().map_or("", |entry| entry.module.as_str());
    let doc = format!(" Typed resources of the service `{service}`.");
    let mut file: syn::File = parse_quote! { #![doc = #doc] };
    let mut modules = String::new();
    for entry in entries {
        let module = plan::module(entry.resource, package).ok_or_else(|| EmitError::Token {
            cfn_type: entry.resource.cfn_type.clone(),
            token: entry.resource.token.clone(),
        })?;
        let (name, resource) = (format_ident!("{}", module.name), format_ident!("{}", module.resource));
        // An explicit re-export takes precedence over a nested type of the same name.
        file.items.push(parse_quote! { pub use #name::#resource; });
        if module.items.len() > 1 {
            file.items.push(parse_quote! { pub use #name::*; });
        }
        add_item(&mut modules, Item::Mod(items::module(&module)));
    }
    Ok(OutputFile::new(format!("src/types/{service}.rs"), rust_text(&file) + &modules))
}
