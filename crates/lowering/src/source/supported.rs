//! Selects the types that become resources.

use crate::source::skip::SkipReason;
use cfn::ResourceSchema;
use std::collections::BTreeSet;

/// The types to generate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Supported {
    /// Types with create, read and delete handlers.
    Handlers {
        /// Types that are generated although they lack handlers.
        extras: BTreeSet<String>,
    },
    /// Exactly these types, regardless of their handlers.
    Listed(BTreeSet<String>),
}

impl Supported {
    /// Parses one type name per line. `#` starts a comment.
    pub fn parse(text: &str) -> Supported {
        let names = text.lines().filter_map(|line| line.split('#').next()).map(str::trim);
        Supported::Listed(names.filter(|name| !name.is_empty()).map(str::to_owned).collect())
    }

    /// Returns the reason why the type is not generated, if there is one.
    pub fn skip_reason(&self, schema: &ResourceSchema) -> Option<SkipReason> {
        let name = schema.type_name.as_str();
        match self {
            Supported::Handlers { extras } if schema.handlers.is_provisionable() || extras.contains(name) => None,
            Supported::Handlers { .. } => Some(not_provisionable(schema)),
            Supported::Listed(names) => (!names.contains(name)).then_some(SkipReason::NotListed),
        }
    }
}

fn not_provisionable(schema: &ResourceSchema) -> SkipReason {
    let handlers = &schema.handlers;
    let missing = [("create", &handlers.create), ("read", &handlers.read), ("delete", &handlers.delete)]
        .into_iter()
        .filter(|(_, handler)| handler.is_none())
        .map(|(name, _)| name)
        .collect::<Vec<_>>()
        .join(", ");
    SkipReason::NotProvisionable { missing }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)] // Tests may panic.
    use super::*;
    use serde_json::json;

    #[test]
    fn types_are_supported_by_handlers_or_by_name() {
        let extras = BTreeSet::from(["AWS::Zoo::Extra".to_owned()]);
        let by_handlers = Supported::Handlers { extras };
        let listed = Supported::parse("# What we use.\nAWS::Zoo::Cage # the first\r\n\n");
        let full = json!({"create": {}, "read": {}, "delete": {}});
        for (name, handlers, one, other) in [
            ("AWS::Zoo::Cage", full.clone(), "", ""),
            ("AWS::Zoo::Ant", full, "", "not in the list of supported types"),
            ("AWS::Zoo::Cage", json!({"create": {}}), "not provisionable: no read, delete handler", ""),
            ("AWS::Zoo::Extra", json!({}), "", "not in the list of supported types"),
        ] {
            let schema = ResourceSchema::from_value(json!({"typeName": name, "handlers": handlers})).unwrap();
            let reason =
                |supported: &Supported| supported.skip_reason(&schema).map_or(String::new(), |why| why.to_string());
            assert_eq!((reason(&by_handlers).as_str(), reason(&listed).as_str()), (one, other), "{name} {handlers}");
        }
    }
}
