//! The `explain` command. It prints pages as text, or as the JSON from which `tools/reference` builds static pages.

use crate::catalog::Catalog;
use std::io::Write;

use anyhow::Result;
use lowering::package::slim::select_services;

use super::schema::{Package, decode};
use page::Source;

mod behavior;
mod classic;
mod cloudformation;
mod manual;
mod markdown;
mod page;
mod recipe;
mod text;

#[derive(Debug, clap::Args)]
pub(super) struct Arguments {
    /// Such as aws-native:s3:Bucket, s3:getBucket or AWS::S3::Bucket; s3:Bucket.tags selects a property, and E34 an error.
    /// A name from the aws package, such as aws.lb.Listener, gets its equivalent
    ///
    /// With CloudFormation's name of a type, the page also shows CloudFormation's names of its properties.
    ///
    /// A name from the aws package may be in any language's spelling, and a V2 suffix makes no difference. Start it with
    /// `aws`, because some names mean different things in the two packages. In the answer, "none" means that the
    /// resource must stay in the aws package, and `index` is the top-level module.
    #[arg(value_name = "TYPE", required_unless_present = "pages")]
    name: Option<String>,
    /// Also show nested types, at any depth
    #[arg(long)]
    nested: bool,
    /// Print every page of these services, or of all, as JSON lines. The format is internal to `make reference`.
    #[arg(long, hide = true, conflicts_with = "name")]
    pages: Option<String>,
}

pub(super) fn run(catalog: Catalog, arguments: &Arguments, out: &mut impl Write) -> Result<()> {
    if let Some(text) = arguments.name.as_deref().and_then(manual::find) {
        return Ok(out.write_all(text?.as_bytes())?);
    }

    let services = arguments.pages.as_deref().unwrap_or_default().split([',', ' ']);
    let services: Vec<_> = services.filter(|service| !service.is_empty()).map(str::to_owned).collect();
    let json = decode(catalog)?;
    let json = if services.is_empty() { json } else { select_services(&json, &services)? };
    let package: Package<'_> = serde_json::from_slice(&json)?;
    let source = Source { package: &package, resource_by_token: catalog.resource };

    if let Some(argument) = &arguments.name {
        let (name, path) = argument.split_once('.').unwrap_or((argument, ""));
        let (token, entry) = match package.find(catalog, name) {
            Ok(found) => found,
            Err(error) => {
                // The name may also be a mistake, so the command still fails.
                if let Some(page) = recipe::for_unknown_type(catalog, name) {
                    writeln!(out, "{}", text::render(&page))?;
                }
                return Err(classic::answer(&package, argument).unwrap_or(error));
            }
        };
        let mut page = source.page(token, &serde_json::from_str(entry.get())?);
        for property in path.split_terminator('.') {
            source.select(&mut page, property)?;
        }
        if arguments.nested {
            source.add_nested_types(&mut page, usize::MAX)?;
        }
        if let Some(resource) = (catalog.resource)(token).filter(|_| path.is_empty()) {
            recipe::add(&mut page, resource);
        }
        if let Some(resource) = (catalog.resource_by_cfn_type)(name) {
            cloudformation::add_names(&mut page, resource, path, (catalog.schema)(resource.cfn_type()).as_deref());
        }
        return Ok(out.write_all(text::render(&page).as_bytes())?);
    }

    for (token, entry) in package.resources.iter().chain(&package.functions) {
        let spec: serde_json::Value = serde_json::from_str(entry.get())?;
        // Overlays exist only for the SDK generators.
        if spec["isOverlay"] != true {
            let mut page = source.page(token, &spec);
            source.add_nested_types(&mut page, usize::MAX)?;
            if let Some(resource) = (catalog.resource)(token) {
                recipe::add(&mut page, resource);
            }
            writeln!(out, "{}", serde_json::to_string(&page)?)?;
        }
    }
    Ok(())
}
