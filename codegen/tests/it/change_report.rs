//! Detection and rendering of API changes.

use crate::common;

use codegen::compat::behavior::Behavior;
use codegen::compat::changes::{Base, Changes, Impact, Kind, Review};
use codegen::compat::inventory::{Inventory, package_schema};
use common::run;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Two types that use every relevant feature.
fn zoo() -> [Value; 2] {
    let cage = json!({
        "typeName": "AWS::Zoo::Cage",
        "definitions": {
            "Lock": {"type": "object", "required": ["Id"], "properties": {
                "Id": {"type": "string"}, "Depth": {"type": "integer"},
                "Mode": {"type": "string", "enum": ["OPEN", "SHUT"]}
            }}
        },
        "properties": {
            "Name": {"type": "string"}, "Size": {"type": "integer"}, "Arn": {"type": "string"}, "Secret": {"type": "string"},
            "Lock": {"$ref": "#/definitions/Lock"}
        },
        "required": ["Size"],
        "readOnlyProperties": ["/properties/Arn"],
        "primaryIdentifier": ["/properties/Name"]
    });
    let keeper = json!({"typeName": "AWS::Zoo::Keeper", "properties": {"Id": {"type": "string"}},
        "primaryIdentifier": ["/properties/Id"]});
    [cage, keeper]
}

fn inventory(documents: impl IntoIterator<Item = Value>) -> Inventory {
    Inventory::of(&run(documents))
}

/// Returns the kind, path, old value and new value of each change caused by an edit.
fn changes(edit: impl Fn(&mut Value)) -> Vec<(Kind, String, Option<String>, Option<String>)> {
    let [mut cage, keeper] = zoo();
    let before = inventory(zoo());
    edit(&mut cage);
    let changes = Changes::between(Base::Inventory, &before, &inventory([cage, keeper]));
    let fact = |change: &codegen::compat::changes::Change| {
        (change.kind, change.place(), change.before.clone(), change.after.clone())
    };
    changes.changes.iter().map(fact).collect()
}

/// Asserts the exact changes, with paths relative to `aws-native:zoo:`.
#[track_caller]
fn check(seen: &mut BTreeSet<Kind>, edit: impl Fn(&mut Value), expected: &[(Kind, &str)]) {
    let found = changes(edit);
    let found: Vec<(Kind, &str)> =
        found.iter().map(|(kind, place, ..)| (*kind, place.trim_start_matches("aws-native:zoo:"))).collect();
    assert_eq!(found, expected);
    seen.extend(found.iter().map(|(kind, _)| *kind));
}

fn remove(value: &mut Value, pointer: &str, key: &str) -> Value {
    value.pointer_mut(pointer).unwrap().as_object_mut().unwrap().remove(key).unwrap()
}

#[test]
fn every_kind_of_change_is_found() {
    let seen = &mut BTreeSet::new();
    check(seen, |_| {}, &[]);

    // Properties.
    check(seen, |cage| cage["properties"]["New"] = json!({"type": "string"}), &[(Kind::PropertyAdded, "Cage.new")]);
    check(seen, |cage| drop(remove(cage, "/properties", "Secret")), &[(Kind::PropertyRemoved, "Cage.secret")]);
    check(
        seen,
        |cage| {
            cage["properties"]["New"] = json!({"type": "string"});
            cage["required"] = json!(["Size", "New"]);
        },
        &[(Kind::RequiredPropertyAdded, "Cage.new")],
    );
    check(seen, |cage| cage["properties"]["Size"] = json!({"type": "number"}), &[(Kind::Retyped, "Cage.size")]);
    check(
        seen,
        |cage| cage["required"] = json!(["Size", "Secret"]),
        &[(Kind::NewlyRequired, "Cage.secret"), (Kind::NowAlways, "Cage.secret")],
    );
    check(
        seen,
        |cage| drop(remove(cage, "", "required")),
        &[(Kind::NoLongerAlways, "Cage.size"), (Kind::NoLongerRequired, "Cage.size")],
    );
    check(
        seen,
        |cage| {
            let size = remove(cage, "/properties", "Size");
            cage["properties"]["SIZE"] = size;
            cage["required"] = json!(["SIZE"]);
        },
        // The SDK name stays `size`, but the service's name does not.
        &[(Kind::PropertyRedirected, "Cage.size")],
    );

    // Marks, nested ones too.
    let create_only =
        |cage: &mut Value| cage["createOnlyProperties"] = json!(["/properties/Size", "/properties/Lock/Id"]);
    check(seen, create_only, &[(Kind::NewlyCreateOnly, "Cage.lock/id"), (Kind::NewlyCreateOnly, "Cage.size")]);
    check(
        seen,
        |cage| cage["writeOnlyProperties"] = json!(["/properties/Secret", "/properties/Lock/Depth"]),
        &[(Kind::NewlyWriteOnly, "Cage.lock/depth"), (Kind::NewlyWriteOnly, "Cage.secret")],
    );
    check(
        seen,
        |cage| cage["readOnlyProperties"] = json!(["/properties/Arn", "/properties/Secret"]),
        &[(Kind::NewlyReadOnly, "Cage.secret"), (Kind::NowAlways, "Cage.secret")],
    );
    check(
        seen,
        |cage| drop(remove(cage, "", "readOnlyProperties")),
        &[(Kind::NoLongerAlways, "Cage.arn"), (Kind::NoLongerReadOnly, "Cage.arn")],
    );

    // A flag on a new property is not a separate change.
    check(
        seen,
        |cage| {
            cage["definitions"]["Lock"]["properties"]["Brand"] = json!({"type": "string"});
            cage["createOnlyProperties"] = json!(["/properties/Lock/Brand"]);
        },
        &[(Kind::PropertyAdded, "CageLock.brand")],
    );

    // Identifiers, functions, types, enum members.
    check(seen, |cage| cage["primaryIdentifier"] = json!(["/properties/Arn"]), &[(Kind::IdentifierChanged, "Cage")]);
    check(
        seen,
        |cage| cage["primaryIdentifier"] = json!(["/properties/Lock/Id"]),
        &[(Kind::FunctionRemoved, "getCage"), (Kind::IdentifierChanged, "Cage")],
    );
    check(
        seen,
        |cage| cage["definitions"]["Lock"]["properties"]["Mode"]["enum"] = json!(["OPEN", "AJAR"]),
        &[(Kind::MemberRemoved, "CageLockMode.SHUT"), (Kind::MemberAdded, "CageLockMode.AJAR")],
    );
    check(
        seen,
        |cage| cage["definitions"]["Lock"]["properties"]["Mode"] = json!({"type": "string"}),
        &[(Kind::TypeRemoved, "CageLockMode"), (Kind::Retyped, "CageLock.mode")],
    );
    check(
        seen,
        |cage| cage["properties"]["Bars"] = json!({"properties": {"Count": {"type": "integer"}}}),
        &[(Kind::TypeAdded, "BarsProperties"), (Kind::PropertyAdded, "Cage.bars")],
    );

    // A renamed definition is one change, however many properties use it.
    check(
        seen,
        |cage| {
            let lock = remove(cage, "/definitions", "Lock");
            cage["definitions"]["Bolt"] = lock;
            cage["properties"]["Lock"] = json!({"$ref": "#/definitions/Bolt"});
        },
        &[(Kind::TypeRenamed, "CageBolt"), (Kind::TypeRenamed, "CageBoltMode")],
    );
    check(
        seen,
        |cage| cage["definitions"]["LockMode"] = json!({"type": "object", "properties": {"A": {"type": "string"}}}),
        &[],
    );

    // Resources.
    check(
        seen,
        |cage| cage["typeName"] = json!("AWS::Zoo::Pen"),
        &[
            (Kind::ResourceRemoved, "Cage"),
            (Kind::TypeRemoved, "CageLock"),
            (Kind::TypeRemoved, "CageLockMode"),
            (Kind::ResourceAdded, "Pen"),
            (Kind::TypeAdded, "PenLock"),
            (Kind::TypeAdded, "PenLockMode"),
        ],
    );

    // The remaining kinds come from changes to the generator.
    for kind in by_rule() {
        assert!(seen.insert(kind), "{kind:?} needs no separate test");
    }
    let missing: Vec<&Kind> = Kind::ALL.iter().filter(|kind| !seen.contains(kind)).collect();
    assert!(missing.is_empty(), "no test for {missing:?}");
}

/// Checks the kinds that need an edited inventory or a reversed comparison.
fn by_rule() -> Vec<Kind> {
    let base = inventory(zoo());
    let cage = "aws-native:zoo:Cage";
    let mut kinds = Vec::new();
    let mut check = |edit: &dyn Fn(&mut Inventory), expected: &[Kind]| {
        let mut after = base.clone();
        edit(&mut after);
        let found: Vec<Kind> =
            Changes::between(Base::Inventory, &base, &after).changes.iter().map(|change| change.kind).collect();
        assert_eq!(found, expected);
        kinds.extend(found);
    };

    check(
        &|after| {
            let facts = after.resources.remove(cage).unwrap();
            after.resources.insert("aws-native:zoo:Coop".to_owned(), facts);
        },
        &[Kind::ResourceRenamed],
    );
    check(
        &|after| {
            let properties = &mut after.resources.get_mut(cage).unwrap().properties;
            let size = properties.remove("size").unwrap();
            properties.insert("extent".to_owned(), size);
        },
        &[Kind::PropertyRenamed],
    );
    check(
        &|after| after.resources.get_mut(cage).unwrap().properties.get_mut("secret").unwrap().input = false,
        &[Kind::NoLongerInput],
    );
    check(
        &|after| after.resources.get_mut(cage).unwrap().properties.get_mut("arn").unwrap().input = true,
        &[Kind::BecameInput],
    );
    check(
        &|after| {
            let mode = codegen::compat::inventory::TypeFacts::Object(Default::default());
            after.types.insert("aws-native:zoo:CageLockMode".to_owned(), mode);
        },
        &[Kind::TypeReplaced],
    );
    check(
        &|after| {
            let members = [("OPEN", "Ajar"), ("SHUT", "Shut")].map(|(value, name)| (value.to_owned(), name.to_owned()));
            let mode = codegen::compat::inventory::TypeFacts::Enum(members.into_iter().collect());
            after.types.insert("aws-native:zoo:CageLockMode".to_owned(), mode);
        },
        &[Kind::MemberRenamed],
    );
    check(&|after| after.functions.extend(["aws-native:zoo:count".to_owned()]), &[Kind::FunctionAdded]);

    // Removed flags.
    let [mut marked, keeper] = zoo();
    marked["createOnlyProperties"] = json!(["/properties/Size"]);
    marked["writeOnlyProperties"] = json!(["/properties/Secret"]);
    let changes = Changes::between(Base::Inventory, &inventory([marked, keeper]), &base);
    let found: Vec<Kind> = changes.changes.iter().map(|change| change.kind).collect();
    assert_eq!(found, [Kind::NoLongerCreateOnly, Kind::NoLongerWriteOnly]);
    kinds.extend(found);
    kinds
}

#[test]
fn changes_carry_old_and_new_values() {
    let values = |edit: &dyn Fn(&mut Value)| {
        let changes = changes(edit);
        changes.into_iter().map(|(.., before, after)| (before.unwrap_or_default(), after.unwrap_or_default())).next()
    };
    let pair = |before: &str, after: &str| Some((before.to_owned(), after.to_owned()));
    assert_eq!(values(&|cage| cage["properties"]["Size"] = json!({"type": "number"})), pair("integer", "number"));
    assert_eq!(values(&|cage| cage["primaryIdentifier"] = json!(["/properties/Arn"])), pair("name", "arn"));
    let skipped = "not provisionable: no read, delete handler";
    assert_eq!(values(&|cage| cage["handlers"] = json!({"create": {}})), pair("", skipped));
}

#[test]
fn a_type_that_is_removed_or_renamed_is_breaking_by_name() {
    let before = inventory(zoo());
    let [cage, mut keeper] = zoo();
    keeper["handlers"] = json!({});
    let removed = Changes::between(Base::Inventory, &before, &inventory([cage, keeper]));
    let places: Vec<String> = removed.breaking().map(|change| change.place()).collect();
    assert_eq!(places, ["aws-native:zoo:Keeper"]);

    let [mut cage, keeper] = zoo();
    let lock = remove(&mut cage, "/definitions", "Lock");
    cage["definitions"]["Bolt"] = lock;
    cage["properties"]["Lock"] = json!({"$ref": "#/definitions/Bolt"});
    let renamed = Changes::between(Base::Inventory, &before, &inventory([cage, keeper]));
    assert!(renamed.breaking().any(|change| change.place() == "aws-native:zoo:CageBolt"), "{renamed:?}");
    for changes in [removed, renamed] {
        let text = changes.markdown();
        assert!(text.contains("\nDeprecate first: ") && text.starts_with("# Changes\n\n## Breaking ("), "{text}");
        assert!(!text.contains("## Compatible"), "{text}");
    }
}

#[test]
fn markdown_lists_each_change_once() {
    let base = inventory(zoo());
    let nothing = Changes::between(Base::Inventory, &base, &base);
    assert_eq!(nothing.markdown(), "# Changes\n\nNothing changes for users.\n");

    let [mut cage, keeper] = zoo();
    cage["properties"]["Size"] = json!({"type": "number"});
    cage["properties"]["New"] = json!({"type": "string"});
    let changes = Changes::between(Base::Inventory, &base, &inventory([cage, keeper]));
    let text = changes.markdown();
    assert!(text.starts_with("# Changes\n\n## Breaking (1)\n\n"), "{text}");
    let expected = "\n### Type changed (1)\n\nPrograms that set or read it in a typed language no longer compile.\n\n\
                    - `aws-native:zoo:Cage.size`: `integer` → `number`\n\n\
                    ## Compatible (1)\n\n### Property added (1)\n\nIt can be set or read now.\n\n\
                    - `aws-native:zoo:Cage.new`\n";
    assert!(text.ends_with(expected), "{text}");
    assert!(Kind::ALL.iter().all(|kind| kind.why().ends_with('.') && kind.label() == kind.label().to_lowercase()));
    assert!(Kind::ALL.iter().any(|kind| kind.impact() == Impact::Compatible));
}

#[test]
fn a_package_schema_is_compared_by_what_it_states() {
    let [mut cage, keeper] = zoo();
    cage["createOnlyProperties"] = json!(["/properties/Size", "/properties/Lock/Id"]);
    cage["writeOnlyProperties"] = json!(["/properties/Secret"]);
    let output = run([cage.clone(), keeper.clone()]);
    let document = serde_json::to_value(&output.package).unwrap();
    let base = package_schema::inventory(&document).unwrap();
    let same = Changes::between(Base::PackageSchema, &base, &Inventory::of(&output));
    assert_eq!(same.changes, []);
    assert!(same.markdown().contains("The base is a package schema."));

    cage["createOnlyProperties"] = json!(["/properties/Name", "/properties/Lock/Depth"]);
    cage["writeOnlyProperties"] = json!([]);
    cage["primaryIdentifier"] = json!(["/properties/Arn"]);
    cage["properties"]["Secret"] = json!({"type": "boolean"});
    let changes = Changes::between(Base::PackageSchema, &base, &inventory([cage, keeper]));
    let found: Vec<(Kind, String)> = changes.changes.iter().map(|change| (change.kind, change.place())).collect();
    let at = |kind, place: &str| (kind, format!("aws-native:zoo:{place}"));
    assert_eq!(
        found,
        [
            at(Kind::Retyped, "Cage.secret"),
            at(Kind::NewlyCreateOnly, "Cage.name"),
            at(Kind::NewlyCreateOnly, "CageLock.depth"),
            at(Kind::IdentifierChanged, "Cage"),
            at(Kind::NoLongerCreateOnly, "Cage.size"),
            at(Kind::NoLongerCreateOnly, "CageLock.id"),
        ]
    );
}

#[test]
fn create_only_is_breaking_only_if_updates_were_possible() {
    let state = |create_only: &str, updatable: bool| {
        let [mut cage, _] = zoo();
        cage["createOnlyProperties"] = json!([format!("/properties/{create_only}")]);
        if updatable {
            cage["handlers"] = json!({"create": {}, "read": {}, "update": {}, "delete": {}});
        }
        let output = run([cage]);
        (Inventory::of(&output), Behavior::new(String::new(), &output.resources, &BTreeSet::new()))
    };
    let new = state("Lock/Id", true);
    for (old, breaking) in [(state("Name", true), 1), (state("Name", false), 0), (state("Lock", true), 0)] {
        let mut review = Review::new(Changes::between(Base::Inventory, &old.0, &new.0), &Default::default());
        review.add_behavior((&old.0, &old.1), (&new.0, &new.1));
        assert_eq!(review.lines(Impact::Breaking).len(), breaking, "{}", review.markdown());
    }
}
