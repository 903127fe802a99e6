//! Tests that need no engine. The `tests` crate has the end-to-end ones.

mod backends;
mod compiler;
mod free_form;
mod owner;
mod plan;
mod progress;
mod recovery;
mod store;

use std::sync::Arc;

use package_schema::Package;
use serde_json::Value as Json;

use crate::artifact::{Artifact, Manifest};
use crate::compile::{Packages, compile, stack_name};
use crate::emit::emit;
use crate::error::Result;
use crate::ir::Ir;

/// Uses every construct of version 1, and must always compile.
const IR: &str = include_str!("../../fixtures/ir-1.json");

/// Returns the fixture with one value replaced.
fn ir_with(pointer: &str, value: Json) -> String {
    let mut ir: Json = serde_json::from_str(IR).unwrap();
    *ir.pointer_mut(pointer).unwrap() = value;
    ir.to_string()
}

fn build(json: &str) -> Result<Artifact> {
    let package = Package::parse(include_str!("../../fixtures/package.json"))?;
    let ir = Ir::parse(json.as_bytes(), "1")?;
    let program = compile(&ir, &Packages::from([("aws-native".to_owned(), Arc::new(package))]))?;
    Ok(emit(&program, Manifest { stack: stack_name(&ir, "")?.to_owned(), runtime: ir.runtime, ..Manifest::default() }))
}

#[track_caller]
fn assert_error<T>(result: Result<T>, expected: &str) {
    let error = result.err().unwrap_or_else(|| panic!("no error, expected {expected}")).to_string();
    assert!(error.contains(expected) && !error.contains("hunter"), "{error}\nexpected: {expected}");
}
