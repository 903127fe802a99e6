//! The generated records decode to the generator's models, and generation is independent of input order.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::LazyLock;

use codegen::compat::baseline::Baseline;
use codegen::compat::inventory::Inventory;
use codegen::compat::names::NameLock;
use codegen::fetch::source::schema_files;
use codegen::source::overlay::Overlays;
use codegen::source::semantics::{self, Semantics};
use codegen::{Input, Output, Source};
use tests::harness::binaries::repository;

/// Runs the generator on the pinned inputs, with the schema files ordered by `arrange`.
fn output(arrange: impl FnOnce(&mut Vec<Source>)) -> Output {
    let folder = repository().join("cf-schemas/overlays");
    let files: Vec<PathBuf> = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    let contents: Vec<(String, String)> =
        files.iter().map(|path| (path.display().to_string(), std::fs::read_to_string(path).unwrap())).collect();
    let overlays = Overlays::parse(contents.iter().map(|(name, text)| (name.as_str(), text.as_str()))).unwrap();
    let schemas = schema_files(&repository().join("cf-schemas/download")).unwrap();
    let sources: Vec<Source> = schemas
        .into_iter()
        .map(|file| {
            let name = file.name.clone();
            let mut document: serde_json::Value = serde_json::from_slice(&file.read().unwrap()).unwrap();
            let type_name = document["typeName"].as_str().unwrap().to_owned();
            overlays.apply(&type_name, &mut document).unwrap();
            Source::from_document(name, document)
        })
        .collect();
    let read = |path: &str| std::fs::read_to_string(repository().join("cf-schemas").join(path)).unwrap();
    let names = NameLock::parse(&read("names.lock")).unwrap();
    let contents = semantics::FILES.map(|name| (name, read(&format!("semantics/{name}"))));
    let semantics = Semantics::parse(std::array::from_fn(|at| (contents[at].0, contents[at].1.as_str()))).unwrap();
    let behavior = serde_json::from_str(&read("inventory/_behavior.json")).unwrap();
    let baseline = Baseline::new(accepted_inventory(), behavior, &names);

    let mut input = Input { semantics, names: Some(names), ..Input::new(sources) };
    input.sources.retain(|source| input.supported.skip_reason(source.schema.as_ref().unwrap()).is_none());
    let current: BTreeSet<_> =
        input.sources.iter().map(|source| source.schema.as_ref().unwrap().type_name.to_string()).collect();
    for (name, document) in baseline.retired_schemas(|name| current.contains(name)) {
        input.sources.push(Source::from_document(name, document));
    }
    arrange(&mut input.sources);
    codegen::generate(codegen::Input { baseline: Some(&baseline), ..input })
}

fn accepted_inventory() -> Inventory {
    let paths =
        std::fs::read_dir(repository().join("cf-schemas/inventory")).unwrap().map(|entry| entry.unwrap().path());
    let tables = paths.filter(|path| path.extension() == Some("tsv".as_ref()));
    let files: Vec<_> = tables.map(|path| (std::fs::read_to_string(&path).unwrap(), path)).collect();
    Inventory::parse(files.iter().map(|(table, path)| (path.file_stem().unwrap().to_str().unwrap(), table.as_str())))
        .unwrap()
}

/// The tests share this run.
static STRAIGHT: LazyLock<Output> = LazyLock::new(|| output(|_| {}));

#[test]
fn every_record_matches_the_generator_model() {
    let output = &*STRAIGHT;
    assert_eq!(output.resources.len(), generated::resources().count());
    for model in &output.resources {
        let record = generated::resource(&model.token).unwrap();
        assert_eq!(record.to_model(), *model, "{}; run `make generate` if the output is stale", model.token);
    }
}

#[test]
fn the_order_of_files_does_not_matter() {
    let reversed = output(|sources| sources.reverse());
    let straight = &*STRAIGHT;
    assert_eq!(straight.resources, reversed.resources);
    let text = |output: &Output| serde_json::to_string(&output.package).unwrap();
    assert!(text(straight) == text(&reversed), "the package schema depends on the order of the files");
}
