//! Searches every description of the pinned package for each kind of broken text.

use std::path::Path;

use regex_lite::Regex;
use serde_json::Value;

use crate::checkout::run;

fn package() -> Value {
    let (has_succeeded, output, error) = run(Path::new(env!("CARGO_MANIFEST_DIR")), &["export", "schema"]);
    assert!(has_succeeded, "{error}");
    output.parse().unwrap()
}

/// Collects each description with its path.
fn collect<'v>(path: &str, value: &'v Value, found: &mut Vec<(String, &'v str)>) {
    found.extend(value["description"].as_str().map(|text| (path.to_owned(), text)));
    for (key, child) in value.as_object().into_iter().flatten().filter(|(_, child)| child.is_object()) {
        collect(&format!("{path}/{key}"), child, found);
    }
}

#[test]
fn no_description_has_a_known_kind_of_defect() {
    let package = package();
    let mut texts = Vec::new();
    collect("", &package, &mut texts);
    assert!(texts.len() > 90_000, "{}", texts.len());

    // The second column is a part that is quick to rule out.
    for (kind, part, places, defect) in [
        ("a link to another site under AWS's", "com/http", "", r"docs\.aws\.amazon\.com/https?:"),
        ("the same after a space", "com/ ", "", r"docs\.aws\.amazon\.com/ +http"),
        ("a link without a label", "[](", "", r"\[\]\(http"),
        ("emphasis inside code", "* ", "", r"(?m)^([^`\n]*`[^`\n]*`)*[^`\n]*`[^`\n]*[:/=] \*[A-Za-z][\w-]*\* "),
        ("a missing product name", "Amazon  ", "", ""),
        ("the same after any word", "  ", "", r"(\b([Tt]he|an|and|are|as|by|in|or|that|to)|[,(])  [\w.(]"),
        ("the same in an ARN", ":  :", "", ""),
        ("the same at the end of a sentence", "  .", "", r"\w  \."),
        ("the article of a missing name", "an ", "", r"\ban [bcdfgjkpqtvw][a-z]{3,}[ .,]"),
        ("a title without its last word", "s in](", "", r"s in\]\([^)]*\) in the \*(User|Developer) Guide"),
        ("a note within a line", " > ", "", r"[a-z`)]\.\*? > [A-Z\[]"),
        ("a space between code and a parenthesis", "` )", "", r"\(`[^`]+` \)"),
        ("an entity's name", "LAM", ":lambda:", r"\bLAM\b"),
        ("an entity's name", "ITA", ":iotanalytics:", r"\bITA\b"),
        ("an entity's name", "ABP", ":refactorspaces:", ""),
        ("nonsense from a name", "The name of the display.", "", ""),
        ("a lookup that creates", "reate", "^/functions/[^/]+$", r"(?m)^Creates?\b|\bcreates\b"),
        ("an output that creates", "Create", "^/functions/[^/]+/outputs/", "^Creates? "),
        ("an argument that creates", "creat", "^/functions/[^/]+/inputs/", r"to create|\bbe(ing)? created|re creating"),
        ("a lookup with the notes of a resource", "In Pulumi", "^/functions/", ""),
        ("an argument that does more than select", "If you don't specify", "^/functions/[^/]+/inputs/", ""),
    ] {
        let [places, defect] = [places, defect].map(|pattern| Regex::new(pattern).unwrap());
        let broken =
            texts.iter().filter(|(path, text)| text.contains(part) && places.is_match(path) && defect.is_match(text));
        let paths = Vec::from_iter(broken.map(|(path, _)| path));
        assert!(paths.is_empty(), "{kind}: {paths:#?}");
    }

    let functions = package["functions"].as_object().unwrap();
    for (token, function) in functions.iter().filter(|(token, _)| token.contains(":index:")) {
        let arguments = function["inputs"]["properties"].as_object().into_iter().flatten();
        arguments.for_each(|(name, argument)| assert!(argument["description"].is_string(), "{token}.{name}"));
    }
    assert_eq!(
        functions["aws-native:iam:getRole"]["description"],
        "Returns the properties of an existing `AWS::IAM::Role`."
    );

    // Each type that only an untyped value can hold is named in the description of one.
    let shapes = String::from_iter(texts.iter().filter_map(|(_, text)| Some(text.rsplit_once("The value is ")?.1)));
    let holders =
        package["resources"].as_object().unwrap().iter().filter(|(token, _)| token.ends_with(":UntypedUnionArms"));
    let arms = Value::from_iter(holders.map(|(_, holder)| holder["properties"].clone())).to_string();
    for arm in Regex::new(r#":(\w+)""#).unwrap().captures_iter(&arms) {
        assert!(shapes.contains(&format!("`{}`", &arm[1])), "{}", &arm[1]);
    }
    assert!(shapes.contains("`TableKeySchema` (`attributeName`, `keyType`)"));
}
