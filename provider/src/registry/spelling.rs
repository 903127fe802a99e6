//! Finds CloudFormation's name for a token, which has lost the case of its service and of acronyms.

use std::collections::HashMap;

use cfn::TypeName;
use lifecycle::diagnostics::{unsupported_type, unsupported_types};
use lowering::package::tokens::{Names, PACKAGE};

pub(super) struct Guess {
    pub(super) name: String,
    pub(super) is_certain: bool,
}

/// Returns the token of the resource, also for the token of its getter.
pub(super) fn resource_token(token: &str) -> Option<String> {
    let (module, name) = parts(token)?;
    Some(format!("{PACKAGE}:{module}:{}", name.strip_prefix("get").unwrap_or(name)))
}

/// Spells the service as its other types do. Returns `None` if no type can have this token.
pub(super) fn guess(token: &str) -> Option<Guess> {
    // AWS may have added the handlers since.
    if let Some(unsupported) = unsupported_type(token) {
        return Some(Guess { name: unsupported.cfn_type.to_owned(), is_certain: true });
    }
    let (module, name) = parts(token).filter(|(module, _)| !["cloudcontrol", "index"].contains(module))?;
    let prefix = token.strip_suffix(name)?;
    let built_in = generated::resources().map(|it| (it.token(), it.cfn_type()));
    let mut known = built_in.chain(unsupported_types().map(|it| (it.token, it.cfn_type)));
    let service = match known.find(|(token, _)| token.starts_with(prefix)) {
        Some((_, sibling)) => sibling.rsplit_once("::")?.0.to_owned(),
        None => format!("AWS::{}", cfn::naming::to_cfn(module)),
    };
    // The token of a name that ends in `Output` has this suffix.
    let name = name.strip_suffix("Resource").filter(|name| name.ends_with("Output")).unwrap_or(name);
    Some(Guess { name: TypeName::parse(&format!("{service}::{name}"))?.to_string(), is_certain: false })
}

pub(super) fn by_token(names: Vec<String>) -> HashMap<String, String> {
    names.into_iter().filter_map(|name| Some((Names::new(&TypeName::parse(&name)?).token, name))).collect()
}

fn parts(token: &str) -> Option<(&str, &str)> {
    token.strip_prefix(PACKAGE)?.strip_prefix(':')?.split_once(':')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn service_is_spelled_as_in_its_other_types() {
        for (token, expected) in [
            ("aws-native:dynamodb:Lantern", Some("AWS::DynamoDB::Lantern")),
            ("aws-native:configuration:getLantern", Some("AWS::Config::Lantern")),
            ("aws-native:mediaconnect:LanternOutputResource", Some("AWS::MediaConnect::LanternOutput")),
            ("aws-native:lantern:Vault", Some("AWS::Lantern::Vault")),
            ("aws-native:index:Vault", None),
            ("aws-native:lantern:Va ult", None),
            ("aws-native:lantern", None),
            ("aws-native-next:lantern:Vault", None),
        ] {
            let name = resource_token(token).and_then(|token| guess(&token)).map(|guess| guess.name);
            assert_eq!(name.as_deref(), expected, "{token}");
        }
    }
}
