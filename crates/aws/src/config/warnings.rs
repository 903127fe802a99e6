//! Warnings about provider settings that are suspicious but not errors.

use lifecycle::diagnostics::closest;
use value::Map;

use super::parse::Reader;
use super::{ConfigError, check, keys, region, service_names, tags};

/// Returns the warnings that follow from `news` alone. Values of the wrong type are skipped.
pub fn warnings(news: &Map) -> Vec<String> {
    let reader = Reader::new(news);
    let mut warnings = tags::warnings(news);
    warnings.extend(news.keys().filter(|key| !check::rejects_unknown(news, key)).filter_map(|key| keys::unknown(key)));
    for (key, known) in keys::PROPERTIES {
        let Ok(objects) = reader.objects(key) else { continue };
        let names = objects.iter().flat_map(Map::keys);
        let is_known = |name: &str| known.iter().any(|known| keys::is_spelling(name, known));
        let unknown = names.filter(|name| !is_known(name) && !keys::is_engine_key(name));
        warnings.extend(unknown.map(|name| match closest(name, known.iter().copied()) {
            Some(suggestion) => format!("{key}: ignoring unknown property {name:?}; did you mean {suggestion:?}?"),
            None => format!("{key}: ignoring unknown property {name:?}; known properties are {}", known.join(", ")),
        }));
        for (name, property) in objects.iter().flat_map(|object| keys::shadowed(key, object)) {
            warnings.push(format!("{key}: ignoring {name:?}, because {property:?} is set too; remove one of them"));
        }
    }
    for key in ["s3UsePathStyle", "skipCredentialsValidation"] {
        if matches!(reader.boolean(key), Err(ConfigError::Boolean { .. })) {
            warnings.push(format!("{key} is neither true nor false and is treated as false"));
        }
    }
    warnings.extend(service_names::warnings(&reader));
    warnings.extend(region::configured_warning(news));
    warnings
}

#[cfg(test)]
mod tests {
    use super::*;
    use value::Value;

    #[test]
    fn ignored_settings_cause_warnings() {
        for (key, json, expected) in [
            ("assumeRole", r#"{"roleArn":"arn:aws:iam::111122223333:role/x","durationSeconds":900}"#, &[][..]),
            (
                "assumeRole",
                r#"{"roleArn":"arn:aws:iam::111122223333:role/x","externlId":"e"}"#,
                &[r#"assumeRole: ignoring unknown property "externlId"; did you mean "externalId"?"#],
            ),
            (
                "assumeRole",
                r#"[{"roleArn":"arn:aws:iam::111122223333:role/x"},{"sourceIdentiti":"e"}]"#,
                &[r#"assumeRole: ignoring unknown property "sourceIdentiti"; did you mean "sourceIdentity"?"#],
            ),
            (
                "assumeRoleWithWebIdentity",
                r#"{"webIdentityTokenFil":"t"}"#,
                &[
                    r#"assumeRoleWithWebIdentity: ignoring unknown property "webIdentityTokenFil"; did you mean "webIdentityTokenFile"?"#,
                ],
            ),
            (
                "autoNaming",
                r#"{"zz":1}"#,
                &[
                    r#"autoNaming: ignoring unknown property "zz"; known properties are autoTrim, randomSuffixMinLength"#,
                ],
            ),
            ("autoNaming", r#"{"auto_trim":true,"autoTrim":null}"#, &[]),
            (
                "autoNaming",
                r#"{"auto_trim":true,"autoTrim":false}"#,
                &[r#"autoNaming: ignoring "auto_trim", because "autoTrim" is set too; remove one of them"#],
            ),
            ("autoNaming", "[", &[]),
            ("regoin", "x", &[r#"unknown configuration key "regoin"; did you mean "region"?"#]),
            ("region", "eu-west-1", &[]),
            ("region", "us-east-1a", &[r#"region: "us-east-1a" is not a region name; did you mean us-east-1?"#]),
        ] {
            let news = Map::from([(key.to_owned(), Value::from(json))]);
            assert_eq!(warnings(&news), expected, "{key} {json}");
        }

        let elsewhere = [("region", "local"), ("endpoints", r#"{"cloudcontrol":"http://host"}"#)];
        let news = elsewhere.map(|(key, text)| (key.to_owned(), Value::from(text))).into();
        assert_eq!(warnings(&news), [""; 0]);
    }

    #[test]
    fn nested_key_without_path_gets_the_command_and_fails_only_for_a_role() {
        for (key, is_nested, is_role) in [
            ("assumeRole.roleArn", true, true),
            ("assumeRoles[0].roleArn", true, true),
            ("defaultTags.tags.team", true, false),
            ("team.name", false, false),
        ] {
            let settings = Map::from([(key.to_owned(), "canary".into())]);
            let failure = String::from_iter(check::failures(&settings).into_iter().map(|failure| failure.reason));
            assert_eq!([failure.is_empty(), warnings(&settings).is_empty()], [!is_role, is_role], "{key}");
            let warning = failure + &warnings(&settings).concat();
            assert!(warning.contains(key) && !warning.contains("canary"), "{warning}");
            assert_eq!(
                warning.contains(&format!("config set --stack <STACK> --path 'aws-native:{key}' <VALUE>")),
                is_nested,
                "{warning}"
            );
            assert_eq!(warning.contains("can change the AWS account"), is_role, "{warning}");
        }
    }

    #[test]
    fn account_list_without_path_is_a_failure() {
        let settings = Map::from([("allowedAccountIds[0]".to_owned(), "111122223333".into())]);
        assert!(check::failures(&settings)[0].reason.contains("without `--path`"));
    }
}
