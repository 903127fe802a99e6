//! Warns about names in `endpoints` that were probably meant for a service that the provider calls, and about
//! invalid URLs of those services.

use super::endpoints::{Endpoints, url_problem};
use super::parse::Reader;

/// The names in `endpoints` of all services that the provider calls.
pub(crate) const CALLED_SERVICES: [&str; 19] = [
    "cloudcontrol",
    "cloudformation",
    "dynamodb",
    "ec2",
    "ecr",
    "events",
    "kinesis",
    "kms",
    "lambda",
    "logs",
    "route53",
    "s3",
    "secretsmanager",
    "sqs",
    "ssm",
    "sso",
    "ssooidc",
    "states",
    "sts",
];

/// The names that other tools have for these services.
const SYNONYMS: [(&str, &str); 8] = [
    ("cloudcontrolapi", "cloudcontrol"),
    ("cloudwatchevents", "events"),
    ("cloudwatchlog", "logs"),
    ("cloudwatchlogs", "logs"),
    ("eventbridge", "events"),
    ("s3api", "s3"),
    ("sfn", "states"),
    ("stepfunctions", "states"),
];

/// The other services of AWS whose names are within [`max_distance`] of those above.
const SIMILAR_SERVICES: [&str; 10] =
    ["cloudwatch", "cloudwatchrum", "dms", "ecs", "emr", "fms", "iotevents", "ses", "sms", "sns"];

/// Longer than any name. Bounds the quadratic cost of a comparison.
const MAX_LENGTH: usize = 32;

/// Returns a warning for each likely mistake. Other names are ignored, because tools share lists of endpoints.
pub(super) fn warnings(reader: &Reader<'_>) -> Vec<String> {
    let Ok(endpoints) = Endpoints::read(reader) else { return Vec::new() };
    let names = Vec::from_iter(endpoints.services().map(|id| if id == "sso oidc" { "ssooidc" } else { id }));
    let warning = |name: &&str| {
        let meant = intended_service(name, &names)?;
        Some(format!("endpoints: ignoring unknown service {name:?}; did you mean {meant:?}?"))
    };
    let invalid_urls = CALLED_SERVICES.into_iter().filter_map(|service| invalid_url(&endpoints, service));
    names.iter().filter_map(warning).chain(invalid_urls).collect()
}

/// It is not an error, because a stack that never calls the service works. The URL is not quoted: it may be secret.
fn invalid_url(endpoints: &Endpoints, service: &str) -> Option<String> {
    let problem = url_problem(endpoints.get(service)?)?;
    Some(format!(
        "endpoints: the URL of {service} {problem}.\n  \
         Requests to that service will fail.\n  \
         next step: correct the URL in the provider setting `endpoints`."
    ))
}

fn intended_service(name: &str, configured: &[&str]) -> Option<&'static str> {
    let folded = name.replace(|character: char| !character.is_alphanumeric(), "");
    if CALLED_SERVICES.contains(&name) || SIMILAR_SERVICES.contains(&folded.as_str()) || folded.len() > MAX_LENGTH {
        return None;
    }
    if let Some((_, service)) = SYNONYMS.into_iter().find(|(synonym, _)| *synonym == folded) {
        // A list for several tools has both names.
        return if configured.contains(&service) { None } else { Some(service) };
    }
    // Swapped letters count as one edit. Among equally close services, one without a URL is the likelier.
    let spellings = CALLED_SERVICES.map(|service| (service, service)).into_iter().chain(SYNONYMS);
    let ranked = spellings
        .map(|(spelling, service)| (strsim::osa_distance(&folded, spelling), configured.contains(&service), service));
    ranked.filter(|(distance, ..)| *distance <= max_distance(&folded)).min().map(|(.., service)| service)
}

fn max_distance(name: &str) -> usize {
    (name.len() / 3).clamp(1, 3)
}

#[cfg(test)]
mod tests {
    use value::{Map, Value};

    use super::*;

    fn warnings_for(names: &[&str]) -> Vec<String> {
        let urls = Map::from_iter(names.iter().map(|name| ((*name).to_owned(), Value::from("http://localhost"))));
        warnings(&Reader::new(&Map::from([("endpoints".to_owned(), Value::Object(urls))])))
    }

    #[test]
    fn a_typo_of_any_service_is_a_warning_or_an_error() {
        for service in CALLED_SERVICES {
            let typo = format!("{service}x");
            let setting = Map::from([("endpoints".to_owned(), Value::from(format!(r#"{{"{typo}":"http://a"}}"#)))]);
            let message = match Endpoints::read(&Reader::new(&setting)) {
                Ok(_) => crate::config::warnings(&setting).concat(),
                Err(error) => error.to_string().replace("sso oidc", "ssooidc"),
            };
            assert!(message.ends_with(&format!("{typo:?}; did you mean {service:?}?")), "{service}: {message}");
        }
    }

    #[test]
    fn invalid_url_of_a_called_service_is_a_warning_or_an_error() {
        for service in CALLED_SERVICES.into_iter().chain(["iam"]) {
            let urls = Value::from(format!(r#"{{"{service}":"localhost:4566"}}"#));
            let setting = Map::from([("endpoints".to_owned(), urls)]);
            let is_error = service == "ssooidc" || crate::config::SERVICES.contains(&service);
            assert_eq!(Endpoints::read(&Reader::new(&setting)).is_err(), is_error, "{service}");

            let warning = crate::config::warnings(&setting).concat();
            let expected = format!("the URL of {service} must start with http://");
            assert_eq!(warning.contains(&expected), !is_error && service != "iam", "{service}: {warning}");
        }
    }

    #[test]
    fn other_spellings_get_a_suggestion() {
        for (names, meant) in [
            (&["secretsmanger"][..], "secretsmanager"),
            (&["secrets-manager"], "secretsmanager"),
            (&["dynamo"], "dynamodb"),
            (&["lgos"], "logs"),
            (&["erc"], "ecr"),
            (&["ssn", "ssm"], "sso"),
            (&["eventbridge"], "events"),
            (&["cloudwatchlgs"], "logs"),
        ] {
            let expected = format!("endpoints: ignoring unknown service {:?}; did you mean {meant:?}?", names[0]);
            assert_eq!(warnings_for(names), [expected]);
        }
    }

    #[test]
    fn a_list_for_several_tools_causes_no_warning() {
        let others = ["iam", "rds", "eks", "es", "s3control", "ssoadmin", "sso-oidc", "CloudControlApi", "eventbridge"];
        assert_eq!(warnings_for(&[&CALLED_SERVICES[..], &SIMILAR_SERVICES, &others].concat()), [""; 0]);
    }
}
