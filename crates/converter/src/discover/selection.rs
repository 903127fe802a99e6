//! The filters of a discovery, which the command, `pulumi convert` and `pulumi import` share.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use lifecycle::diagnostics::unsupported_types;
use metadata::view::Resource;

use super::found::{Key, service};
use crate::diagnostic::{Diagnostic, error, suggest};

/// Selects resources. Without `--type`, `--service` and `--resource`, every type is searched.
#[derive(Debug, Clone, Default, PartialEq, clap::Args)]
#[command(about = None, long_about = None)]
pub(crate) struct Filters {
    /// Search these types, such as AWS::S3::Bucket or s3:Bucket
    #[arg(long = "type", value_name = "TYPE", value_delimiter = ',')]
    pub types: Vec<String>,
    /// Search the types of these services, such as s3
    #[arg(long = "service", value_name = "SERVICE", value_delimiter = ',')]
    pub services: Vec<String>,
    /// Keep the resources with this tag, and their parts. Several keys must all match, several values of a key any
    #[arg(long = "tag", value_name = "KEY[=VALUE]")]
    pub tags: Vec<String>,
    /// Add one resource by its id, also of a type that cannot be listed
    #[arg(long = "resource", value_name = "TYPE=ID")]
    pub resources: Vec<String>,
    /// Do not search these types
    #[arg(long = "exclude-type", value_name = "TYPE", value_delimiter = ',')]
    pub excluded_types: Vec<String>,
    /// Do not search the types of these services
    #[arg(long = "exclude-service", value_name = "SERVICE", value_delimiter = ',')]
    pub excluded_services: Vec<String>,
    /// Leave out the resources with any of these tags, and their parts
    #[arg(long = "exclude-tag", value_name = "KEY[=VALUE]")]
    pub excluded_tags: Vec<String>,
    /// Leave out the resources in this output of `pulumi stack export`
    #[arg(long = "state", value_name = "FILE")]
    pub states: Vec<PathBuf>,
    /// Keep what would be left out
    #[arg(long, value_name = "OWNER", value_delimiter = ',')]
    pub include: Vec<Owner>,
    /// The longest wait for one request, and for any success while requests are throttled [default: 60]
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u16).range(1..))]
    pub timeout: Option<u16>,
}

/// The party that manages a resource which is left out, or another cause that no `--include` lifts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, clap::ValueEnum, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Owner {
    /// What a file of `--state` lists
    Pulumi,
    /// What a CloudFormation stack owns
    Cloudformation,
    /// What AWS creates by itself
    Aws,
    /// What another account or the organization owns, and the caller's own user
    Account,
    /// What a controller runs, such as one of Kubernetes
    Controller,
    /// It belongs to another region.
    #[value(skip)]
    Region,
    /// `--exclude-tag` matches it.
    #[value(skip)]
    Excluded,
    /// No program can declare it.
    #[value(skip)]
    Unsupported,
}

impl Filters {
    /// Returns the flags that select the same resources. The path of a state becomes absolute.
    pub(super) fn flags(&self) -> Vec<String> {
        let owners =
            self.include.iter().filter_map(|it| Some(clap::ValueEnum::to_possible_value(it)?.get_name().to_owned()));
        let states = Vec::from_iter(
            self.states.iter().filter_map(|it| Some(std::path::absolute(it).ok()?.display().to_string())),
        );
        let lists = [
            ("--type", &self.types),
            ("--service", &self.services),
            ("--tag", &self.tags),
            ("--resource", &self.resources),
            ("--exclude-type", &self.excluded_types),
            ("--exclude-service", &self.excluded_services),
            ("--exclude-tag", &self.excluded_tags),
            ("--state", &states),
            ("--include", &owners.collect()),
        ];
        lists
            .into_iter()
            .flat_map(|(flag, values)| values.iter().flat_map(|it| [flag.to_owned(), it.clone()]))
            .collect()
    }

    /// Fails if a filter is given that would have no effect.
    pub fn require(&self, discovers: bool) -> Result<(), Diagnostic> {
        if discovers || *self == Self::default() {
            return Ok(());
        }
        Err(error(None, "filters such as `--type` apply only to a discovery", "add `--discover`, or remove them"))
    }
}

/// Checked filters.
#[derive(Default)]
pub(super) struct Selection {
    /// The types to search.
    pub types: BTreeSet<&'static str>,
    /// Those of them that `--type` names.
    pub named_types: BTreeSet<&'static str>,
    /// The types of the selected services that Cloud Control does not manage.
    pub unsupported: BTreeSet<&'static str>,
    /// No filter names a type, a service or a resource to search.
    pub is_whole: bool,
    pub resources: BTreeSet<Key>,
    /// The accepted values of each key, where `None` is any value.
    tags: BTreeMap<String, Vec<Option<String>>>,
    excluded_tags: Vec<(String, Option<String>)>,
    pub include: Vec<Owner>,
}

impl Selection {
    pub fn new(filters: &Filters) -> Result<Self, Diagnostic> {
        let mut selection = Self { include: filters.include.clone(), ..Self::default() };
        for name in &filters.types {
            selection.named_types.insert(find_type(name)?.cfn_type());
        }
        for name in &filters.services {
            selection.add(find_service(name)?);
        }
        for text in &filters.resources {
            selection.resources.insert(parse_resource(text)?);
        }
        for text in &filters.tags {
            let (key, value) = parse_tag(text)?;
            selection.tags.entry(key.to_owned()).or_default().push(value.map(str::to_owned));
        }

        selection.is_whole = filters.types.is_empty() && filters.services.is_empty() && filters.resources.is_empty();
        if selection.is_whole {
            selection.add(all_types().map(|(name, _)| name));
        }
        selection.types.extend(&selection.named_types);

        for name in &filters.excluded_types {
            selection.types.remove(find_type(name)?.cfn_type());
        }
        for name in &filters.excluded_services {
            for name in find_service(name)? {
                selection.types.remove(name);
                selection.unsupported.remove(name);
            }
        }
        for text in &filters.excluded_tags {
            let (key, value) = parse_tag(text)?;
            selection.excluded_tags.push((key.to_owned(), value.map(str::to_owned)));
        }

        Ok(selection)
    }

    fn add(&mut self, types: impl IntoIterator<Item = &'static str>) {
        for name in types {
            let is_supported = generated::resource_by_cfn(name).is_some();
            let set = if is_supported { &mut self.types } else { &mut self.unsupported };
            set.insert(name);
        }
    }

    pub fn has_tags(&self) -> bool {
        !self.tags.is_empty()
    }

    /// Returns the key of the first excluded tag among `tags`.
    pub fn excluded_key(&self, tags: &[(String, String)]) -> Option<String> {
        let mut excluded = self.excluded_tags.iter();
        let found = excluded.find(|(key, value)| {
            tags.iter().any(|(name, actual)| name == key && value.as_ref().is_none_or(|value| value == actual))
        });
        found.map(|(key, _)| key.clone())
    }

    pub fn accepts(&self, tags: &[(String, String)]) -> bool {
        self.tags.iter().all(|(key, values)| {
            let is_accepted = |actual| values.iter().any(|value| value.as_ref().is_none_or(|value| value == actual));
            tags.iter().any(|(name, actual)| name == key && is_accepted(actual))
        })
    }
}

pub(super) fn parse_resource(text: &str) -> Result<Key, Diagnostic> {
    let Some((name, id)) = text.split_once('=').filter(|(_, id)| !id.is_empty()) else {
        let help = "write TYPE=ID, such as `--resource s3:Bucket=photos`";
        return Err(error(None, format!("`--resource {text}` has no id"), help));
    };
    Ok((find_type(name)?.cfn_type(), id.to_owned()))
}

fn parse_tag(text: &str) -> Result<(&str, Option<&str>), Diagnostic> {
    let (key, value) = text.split_once('=').map_or((text, None), |(key, value)| (key, Some(value)));
    // The AWS CLI's `Key=team,Values=shop` would silently match nothing.
    let is_cli_syntax = matches!(key, "Key" | "Name") && value.is_some_and(|value| value.contains(",Value"));
    if key.trim().is_empty() || is_cli_syntax {
        let help = "write KEY=VALUE, or KEY for any value, and repeat `--tag` for further tags";
        return Err(error(None, format!("the tag filter `{text}` is malformed"), help));
    }
    Ok((key, value))
}

fn short_token(resource: Resource) -> &'static str {
    resource.token().split_once(':').map_or("", |(_, rest)| rest)
}

fn find_type(name: &str) -> Result<Resource, Diagnostic> {
    let name = name.trim();
    let spellings = |it: Resource| [it.cfn_type(), it.token(), short_token(it)];
    let found = generated::resources().find(|it| spellings(*it).iter().any(|known| known.eq_ignore_ascii_case(name)));
    found.ok_or_else(|| {
        if unsupported_types().any(|it| it.cfn_type.eq_ignore_ascii_case(name)) {
            return error(None, format!("Cloud Control does not manage `{name}`"), "import it with another provider");
        }
        let style = if name.contains("::") { 0 } else { 3 - name.matches(':').count().clamp(1, 2) };
        let known = generated::resources().map(|it| spellings(it)[style]);
        let help = suggest(name, known, "write it like AWS::S3::Bucket or s3:Bucket, or pass a service to `--service`");
        error(None, format!("unknown resource type `{name}`"), help)
    })
}

/// Returns each CloudFormation type with its module, whether or not Cloud Control manages it.
fn all_types() -> impl Iterator<Item = (&'static str, &'static str)> {
    let supported = generated::resources().map(|it| (it.cfn_type(), it.token()));
    let all = supported.chain(unsupported_types().map(|it| (it.cfn_type, it.token)));
    all.map(|(name, token)| (name, token.split(':').nth(1).unwrap_or_default()))
}

fn find_service(name: &str) -> Result<Vec<&'static str>, Diagnostic> {
    let wanted = name.trim().trim_start_matches("AWS::").replace('-', "");
    let is_wanted =
        |(name, module): &(&str, &str)| [service(name), *module].iter().any(|it| it.eq_ignore_ascii_case(&wanted));
    let types: Vec<_> = all_types().filter(is_wanted).map(|(name, _)| name).collect();
    if types.is_empty() {
        let help = "use the middle part of a type's name, such as `logs` for AWS::Logs::LogGroup";
        let help = suggest(&wanted, all_types().map(|(_, module)| module), help);
        return Err(error(None, format!("unknown service `{name}`"), help));
    }
    Ok(types)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn strings(items: &[&str]) -> Vec<String> {
        items.iter().map(|it| (*it).to_owned()).collect()
    }

    #[test]
    fn types_have_three_spellings() {
        let types = strings(&["AWS::S3::Bucket", "aws-native:sqs:Queue", "logs:loggroup"]);
        let selection = Selection::new(&Filters { types, ..Filters::default() }).unwrap();
        assert_eq!(Vec::from_iter(selection.types), ["AWS::Logs::LogGroup", "AWS::S3::Bucket", "AWS::SQS::Queue"]);
    }

    #[test]
    fn all_keys_and_one_value_of_each_must_match() {
        let filters = Filters { tags: strings(&["team=a", "team=b=c", "stage"]), ..Filters::default() };
        let selection = Selection::new(&filters).unwrap();
        let accepts = |tags: &[(&str, &str)]| {
            selection
                .accepts(&tags.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect::<Vec<_>>())
        };
        assert!(accepts(&[("team", "b=c"), ("stage", "")]));
        assert!(!accepts(&[("team", "a")]) && !accepts(&[("team", "b"), ("stage", "x")]));
    }
}
