//! Provider settings: their documentation, their package schema, and how they resolve.

use aws::config::keys::KEYS;

#[test]
fn every_setting_is_documented() {
    let page = include_str!("../../../docs/user/configuration.md");
    let rows: Vec<&str> = page.lines().filter(|line| line.starts_with("| `")).collect();
    for key in KEYS {
        let count = rows.iter().filter(|row| row.split('|').nth(1).unwrap().contains(&format!("`{key}`"))).count();
        assert_eq!(count, 1, "{key}");
    }
}

#[test]
fn the_package_schema_has_every_key_that_the_provider_reads() {
    use aws::config::SERVICES;
    use aws::config::keys::PROPERTIES;
    use serde_json::Value;

    let package: Value = serde_json::from_slice(&zstd::decode_all(generated::PACKAGE_SCHEMA_ZST).unwrap()).unwrap();
    let names = |object: &Value| object.as_object().unwrap().keys().cloned().collect::<Vec<_>>();
    for settings in [&package["config"]["variables"], &package["provider"]["inputProperties"]] {
        assert_eq!(names(settings), KEYS, "sort KEYS, and run `make generate` after a new setting");
        let properties = |key: &str| {
            let reference = settings[key].get("items").unwrap_or(&settings[key])["$ref"].as_str().unwrap();
            names(&package["types"][reference.trim_start_matches("#/types/")]["properties"])
        };
        for (key, expected) in PROPERTIES {
            assert_eq!(properties(key), *expected, "{key}");
        }
        let mut services =
            Vec::from_iter(SERVICES.iter().chain(&["ecr", "secretsmanager"]).map(|service| service.replace(' ', "")));
        services.sort_unstable();
        assert_eq!(properties("endpoints"), services);
    }
}
