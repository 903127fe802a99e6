//! Selects the auto-named property and derives the constraints on generated names.

use cfn::naming::to_sdk;
use cfn::{Node, ResourceSchema};
use metadata::model::{AutoName, NameForm, Separator};

use crate::lower::name_pattern;
use crate::source::semantics::name_limits::NameLimit;
use crate::source::semantics::service_names::ServiceName;

/// A string input that could take a generated name.
pub(crate) struct Candidate<'a> {
    pub cfn_name: &'a str,
    pub node: &'a Node,
}

/// Selects the auto-named property among the string inputs.
///
/// Prefers `name`, then `<resource>name`, then the only `<x>name` where the resource name ends in `<x>`. Matching is
/// case-insensitive.
pub(crate) fn find<'c, 'a>(resource: &str, candidates: &'c [Candidate<'a>]) -> Option<&'c Candidate<'a>> {
    let resource = resource.to_lowercase();
    // If two names differ only in case, the last one wins.
    let named = |name: &str| candidates.iter().rev().find(|candidate| candidate.cfn_name.to_lowercase() == name);
    if let Some(candidate) = named("name").or_else(|| named(&format!("{resource}name"))) {
        return Some(candidate);
    }
    let mut found: Option<&Candidate<'_>> = None;
    for (start, _) in resource.char_indices() {
        let suffix = resource.get(start..).unwrap_or_default();
        if let Some(candidate) = named(&format!("{suffix}name")) {
            if found.is_some() {
                return None;
            }
            found = Some(candidate);
        }
    }
    found
}

/// Auto-naming constraints of one property.
pub(crate) struct Rules {
    /// Constraints in the Go provider's metadata: the property's own lengths and the published part of the limit.
    pub published: AutoName,
    /// Constraints used at run time, which add the referenced definition, the pattern, the API's limits and the
    /// whole limit.
    pub complete: AutoName,
}

pub(crate) fn rules(schema: &ResourceSchema, candidate: &Candidate<'_>, limit: Option<&NameLimit>) -> Rules {
    let mut published = AutoName {
        property: to_sdk(candidate.cfn_name),
        min_length: length(candidate.node.min_length()),
        max_length: length(candidate.node.max_length()),
        suffix_rule: None,
        form: NameForm::default(),
    };
    let mut complete = declared(schema, candidate);
    if let Some(limit) = limit {
        limit.publish(&mut published);
        limit.complete(&mut complete);
    }
    Rules { published, complete }
}

/// Returns the constraints that the schema and the service's API declare.
fn declared(schema: &ResourceSchema, candidate: &Candidate<'_>) -> AutoName {
    let definition = schema.resolve(candidate.node);
    let of = |part: fn(&Node) -> Option<u64>| part(candidate.node).or_else(|| definition.and_then(part));
    let mut name = AutoName {
        property: to_sdk(candidate.cfn_name),
        min_length: length(of(Node::min_length)),
        max_length: length(of(Node::max_length)),
        suffix_rule: None,
        form: NameForm::default(),
    };
    let of_schema = pattern_of(candidate.node).or_else(|| definition.and_then(pattern_of));
    if let Some(pattern) = of_schema {
        restrict_to_pattern(&mut name, pattern);
    }
    if let Some(service) = ServiceName::of(schema.type_name.as_str(), &name.property) {
        restrict_lengths(&mut name, service.min, service.max);
        if let Some(pattern) = service.pattern {
            // The separator of an unanchored pattern was a guess: the schema has `\w+` where the API has `[-.\w]+`.
            if of_schema.and_then(name_pattern::constraints).is_none() {
                name.form.separator = Separator::Dash;
            }
            restrict_to_pattern(&mut name, &format!("^(?:{pattern})$"));
        }
    }
    name
}

fn restrict_lengths(name: &mut AutoName, min: u32, max: u32) {
    name.min_length = name.min_length.max(min);
    if max > 0 && (name.max_length == 0 || max < name.max_length) {
        name.max_length = max;
    }
}

fn restrict_to_pattern(name: &mut AutoName, pattern: &str) {
    if let Some(lengths) = name_pattern::constraints(pattern) {
        restrict_lengths(name, length(Some(lengths.shortest)), length(lengths.longest));
    }
    if let Some(alphabet) = name_pattern::alphabet(pattern) {
        name.form.lower_case |= !alphabet.uppercase;
        name.form.separator = match name.form.separator {
            Separator::Dash if alphabet.dash => Separator::Dash,
            Separator::Dash | Separator::Underscore if alphabet.underscore => Separator::Underscore,
            _ => Separator::Nothing,
        };
    }
}

fn pattern_of(node: &Node) -> Option<&str> {
    node.constraints.as_deref()?.pattern.as_deref()
}

/// Converts a length to the metadata encoding, where 0 means no limit.
fn length(declared: Option<u64>) -> u32 {
    declared.map_or(0, |declared| u32::try_from(declared).unwrap_or(u32::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selects_at_most_one_property() {
        for (resource, properties, expected) in [
            ("App", &["Name", "AppName"][..], Some("Name")),
            ("DbCluster", &["DBClusterName"], Some("DBClusterName")),
            ("ScalingPolicy", &["PolicyName", "ResourceId"], Some("PolicyName")),
            ("CloudFormationProvisionedProduct", &["ProductName", "ProvisionedProductName"], None),
            ("DbInstance", &["DBInstanceIdentifier", "DBName"], None),
            ("Queue", &["QueueNames"], None),
            ("Queue", &[], None),
        ] {
            let node = Node::default();
            let candidates: Vec<_> = properties.iter().map(|name| Candidate { cfn_name: name, node: &node }).collect();
            let found = find(resource, &candidates).map(|candidate| candidate.cfn_name);
            assert_eq!(found, expected, "{resource} {properties:?}");
        }
    }
}
