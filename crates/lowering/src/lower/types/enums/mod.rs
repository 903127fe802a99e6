//! Names and registers enum types. [`mod@members`] names their members.

mod members;

use self::members::{Locked, members, rules_with_lock};
use super::stable::local_name;
use super::{Registered, TypeBuilder, Typed};
use crate::package::rules::Rule;
use crate::package::text;
use crate::package::{EnumType, EnumValue, Text, Token, TypeDefinition, TypeSpec};
use crate::source::error::LowerError;
use cfn::Node;
use cfn::naming::lower_acronyms;
use metadata::model;
use std::collections::HashSet;

/// Name overrides that avoid collisions. Columns: module, type name, published name, reason.
const TYPE_NAMES: &[(&str, &str, &str, &str)] = &[
    ("networkfirewall", "RuleGroupType", "RuleGroupTypeEnum", "RuleGroupType was the class of another property"),
    (
        "securityagent",
        "IntegrationProvider",
        "IntegrationProviderEnum",
        "the Go SDK has a wrapper IntegrationProviderInput for the enum, which is a definition's name already",
    ),
];

/// More overrides. Columns: CloudFormation type, name prefix, published name, reason.
const TYPE_NAMES_BY_TYPE: &[(&str, &str, &str, &str)] = &[
    (
        "AWS::QBusiness::Index",
        "Status",
        "QBusinessIndexStatus",
        "IndexStatus would collide with the definition of that name",
    ),
    (
        "AWS::ARCZonalShift::AutoshiftObserverNotificationStatus",
        "AutoshiftObserverNotificationStatus",
        "AutoshiftObserverNotificationStatusEnum",
        "the resource has the same name",
    ),
];

/// Values that a schema omits. Columns: token, value, reason.
const MISSING_VALUES: &[(&str, &str, &str)] = &[
    (
        "aws-native:dynamodb:GlobalTableReplicaSpecificationGlobalTableSettingsReplicationMode",
        "ENABLED_WITH_OVERRIDES",
        "the service returns it for a table in several regions, and the schema's transform names it",
    ),
    (
        "aws-native:efs:FileSystemProtectionReplicationOverwriteProtection",
        "REPLICATING",
        "the service returns it, and published SDKs have it",
    ),
];

/// Shared enums for which the longer of two value lists is published. Columns: token, reason.
const LONGER_LIST: &[(&str, &str)] =
    &[("aws-native:mediaconnect:FlowSourceProtocol", "the list of FlowSource is behind that of Flow")];

impl TypeBuilder<'_> {
    /// Lowers a string enum.
    pub(super) fn enumeration(&mut self, parent: &str, node: &Node) -> Result<Typed, LowerError> {
        let (name, rule) = self.enum_name(parent);
        self.check_name(&name, None)?;
        self.note(rule);
        let token = self.token(&name);
        let mut strings: Vec<String> = node.enumeration.iter().map(text::value_text).collect();
        for (_, value, _) in MISSING_VALUES.iter().filter(|(of, ..)| *of == &*token) {
            if !strings.iter().any(|text| text == value) {
                strings.push((*value).to_owned());
            }
        }
        let description = text::description(node.description.as_deref());
        let released = self.released_enum(&mut strings);
        let token = self.register_enum(&name, token, released.as_deref(), &strings, description);
        Ok(Typed::new(TypeSpec::Ref(token), model::Type::Enum(strings)))
    }

    /// The name of an enum type, with the rule that gave it.
    fn enum_name(&self, parent: &str) -> (String, Rule) {
        let type_name = self.schema.type_name.as_str();
        let by_type = TYPE_NAMES_BY_TYPE.iter().find(|(of, name, ..)| *of == type_name && *name == parent);
        if let Some((_, _, name, _)) = by_type {
            return ((*name).to_owned(), Rule::EnumException);
        }
        let resource = self.names.resource.as_str();
        let (name, rule) = if parent.starts_with(resource) {
            (lower_acronyms(parent).into_owned(), Rule::EnumHasPrefix)
        } else {
            // Acronyms are not lowered again: LocationS3 and S3StorageClass become LocationS3S3StorageClass.
            (format!("{resource}{parent}"), Rule::EnumPrefixed)
        };
        let by_module = TYPE_NAMES.iter().find(|(module, of, ..)| *module == self.names.module && *of == name);
        by_module.map_or((name, rule), |(_, _, name, _)| ((*name).to_owned(), Rule::EnumOfModule))
    }

    /// Registers an enum under its released or locked token, else under `wanted`, else under the next free token.
    fn register_enum(
        &mut self,
        name: &str,
        wanted: Token,
        released: Option<&str>,
        strings: &[String],
        description: Option<Text>,
    ) -> Token {
        let own = released.map_or_else(|| self.resolver.enums(self.names, name), |token| vec![local_name(token)]);
        let (rules, (token, definition)) = match own.as_slice() {
            [] => {
                let members = members(strings, &Locked::default());
                let definition = EnumType { description, values: members.values };
                (members.rules, self.unlocked_enum(name, &wanted, definition))
            }
            [first, others @ ..] => {
                let own = match others {
                    [] => first,
                    _ => self.closest_match(&own, &members(strings, &Locked::default()).values).unwrap_or(first),
                };
                let token = if *own == name { wanted.clone() } else { self.token(own) };
                let locked = self.resolver.members(&self.names.module, own).collect();
                let members = members(strings, &locked);
                let rules = match &self.trace {
                    Some(_) => rules_with_lock(strings, &members),
                    None => Vec::new(),
                };

                let definition = EnumType { description, values: members.values };
                let definition = match self.lookup(&token) {
                    Some(TypeDefinition::Enum(existing)) => merge_shared(&token, existing, definition),
                    Some(TypeDefinition::Object(_)) | None => definition,
                };
                (rules, (token, definition))
            }
        };

        self.claim(&wanted, &token, Rule::EnumNameTaken);
        let definition = TypeDefinition::Enum(definition);
        self.registered.insert(token.clone(), Registered { definition, inline: false });
        self.trace_registered(&token);
        self.trace_values(rules);
        token
    }

    /// Finds a token for an enum that is not in the lock, avoiding locked names.
    fn unlocked_enum(&self, name: &str, wanted: &Token, mut definition: EnumType) -> (Token, EnumType) {
        let (mut candidate, mut token) = (name.to_owned(), wanted.clone());
        let mut number = 1;
        loop {
            if !self.resolver.is_locked(&self.names.module, &candidate) {
                match self.lookup(&token) {
                    None => break,
                    Some(TypeDefinition::Enum(existing)) if same_members(&existing.values, &definition.values) => break,
                    Some(TypeDefinition::Enum(existing)) if publishes_longer_list(&token) => {
                        definition = longer(existing, definition);
                        break;
                    }
                    Some(TypeDefinition::Enum(_) | TypeDefinition::Object(_)) => {}
                }
            }
            candidate = match number {
                1 => format!("{name}Enum"),
                more => format!("{name}Enum{more}"),
            };
            token = self.token(&candidate);
            number += 1;
        }
        (token, definition)
    }

    /// Picks the locked enum that shares the most members with `values`. Ties go to the first name.
    fn closest_match<'l>(&self, own: &'l [&'l str], values: &[EnumValue]) -> Option<&'l &'l str> {
        let names: HashSet<&str> = values.iter().map(|value| value.name.as_str()).collect();
        let similarity = |own: &str| {
            let live = self.resolver.members(&self.names.module, own).filter(|(_, member)| !member.gone);
            let live: HashSet<&str> = live.map(|(_, member)| member.text.as_str()).collect();
            (live == names, live.intersection(&names).count())
        };
        own.iter().rev().max_by_key(|own| similarity(own))
    }
}

fn publishes_longer_list(token: &str) -> bool {
    LONGER_LIST.iter().any(|(of, _)| *of == token)
}

fn longer(existing: &EnumType, definition: EnumType) -> EnumType {
    if existing.values.len() > definition.values.len() { existing.clone() } else { definition }
}

/// Merges the values of a locked enum that several resources share, because none of them may be renamed.
fn merge_shared(token: &str, existing: &EnumType, definition: EnumType) -> EnumType {
    if same_members(&existing.values, &definition.values) {
        return definition;
    }
    if publishes_longer_list(token) {
        return longer(existing, definition);
    }
    let new_names = definition.values.iter().map(|value| value.name.as_str()).collect::<HashSet<_>>();
    let mut values: Vec<EnumValue> = Vec::with_capacity(existing.values.len());
    values.extend(existing.values.iter().filter(|value| !new_names.contains(value.name.as_str())).cloned());
    values.extend(definition.values);
    EnumType { description: definition.description, values }
}

fn same_members(a: &[EnumValue], b: &[EnumValue]) -> bool {
    fn names(of: &[EnumValue]) -> HashSet<&str> {
        of.iter().map(|value| value.name.as_str()).collect()
    }
    a.len() == b.len() && names(a) == names(b)
}
