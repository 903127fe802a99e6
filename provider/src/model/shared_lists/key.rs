//! The identity of an entry, which is the same in the program's spelling and in AWS's.
//!
//! For example, `{ipProtocol: "6", fromPort: 22, toPort: 22, cidrIp: 10.0.0.9/24}` reads back with `tcp` and
//! `10.0.0.0/24`. Both have one key, and so has that rule with another description.

use std::net::IpAddr;

use ipnet::IpNet;
use value::{PropertyPath, Segment, Value};

use super::{SharedList, find, lower_first};

/// The protocols that have ports, by number and name.
const PROTOCOLS: [(&str, &str); 4] = [("1", "icmp"), ("6", "tcp"), ("17", "udp"), ("58", "icmpv6")];

/// It has no `Debug`, because its parts may be secret.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Key {
    /// The parts that AWS never supplies.
    pub(crate) base: String,
    /// The base with the `filled-in` part, if the entry has one.
    pub(crate) filled: Option<String>,
    /// The base with the alias, if the entry has one.
    pub(crate) alias: Option<String>,
}

impl Key {
    /// The most specific identity.
    pub(crate) fn id(&self) -> &str {
        self.filled.as_ref().or(self.alias.as_ref()).unwrap_or(&self.base)
    }
}

impl SharedList {
    pub(crate) fn key(&self, entry: &Value) -> Key {
        let mut parts: Vec<String> = self.key.iter().map(|path| self.part(entry, path)).collect();
        if self.ip_permission
            && let [protocol, from_port, to_port, ..] = parts.as_mut_slice()
        {
            let known = PROTOCOLS.into_iter().find(|(number, name)| protocol == number || protocol == name);
            match known {
                Some((_, name)) => *protocol = name.to_owned(),
                None if protocol == "all" => *protocol = "-1".to_owned(),
                None => {}
            }
            [from_port, to_port].into_iter().filter(|port| known.is_none() || *port == "-1").for_each(String::clear);
        }
        let base = format!("{parts:?}");
        let with = |path: Option<&str>| {
            let (path, part) = (path?, self.part(entry, path?));
            (!part.is_empty()).then(|| format!("{base}{path}={part}"))
        };
        Key { filled: with(self.filled_in), alias: with(self.alias), base }
    }

    pub(crate) fn keys(&self, entries: &[Value]) -> Vec<Key> {
        entries.iter().map(|entry| self.key(entry)).collect()
    }

    /// Whether a path leads into the list, and selects a part of the key of the entry at `index`.
    pub(crate) fn is_key_selected(&self, path: &PropertyPath, index: usize) -> bool {
        let Some((list, [entry, inside @ ..])) = path.segments().split_at_checked(self.path.split('/').count()) else {
            return false;
        };
        let follows = |steps: &[Segment], names: &str| {
            steps.iter().zip(names.split('/')).all(|(step, name)| match step {
                Segment::Key(key) => key == "*" || key.eq_ignore_ascii_case(name),
                Segment::Index(_) => name == "*",
            })
        };

        follows(list, self.path)
            && [Segment::Index(index), Segment::from("*")].contains(entry)
            && self.key_paths().any(|key| follows(inside, key))
    }

    /// The keys of the entries that AWS creates itself.
    pub(crate) fn default_keys(&self) -> Vec<Key> {
        let entry =
            |members: &[(&str, &str)]| Value::object(members.iter().map(|(name, it)| (*name, Value::from(*it))));
        self.default.iter().map(|members| self.key(&entry(members))).collect()
    }

    /// Whether AWS may have created the entry itself. Any other string, such as a description, shows that it has not.
    pub(crate) fn is_default(&self, entry: &Value) -> bool {
        let mut properties = entry.unsecret().as_object().into_iter().flatten();
        self.default_keys().contains(&self.key(entry))
            && properties.all(|(name, value)| {
                self.key.iter().any(|path| path.eq_ignore_ascii_case(name)) || text(value).is_none()
            })
    }

    pub(crate) fn has_secret_key(&self, entry: &Value) -> bool {
        entry.is_secret() || self.key_paths().flat_map(|path| leaves(entry, path)).any(|(_, is_secret)| is_secret)
    }

    fn key_paths(&self) -> impl Iterator<Item = &'static str> {
        self.key.iter().copied().chain(self.filled_in).chain(self.alias)
    }

    /// Describes an entry by its key, without secrets.
    pub(crate) fn label(&self, entry: &Value) -> String {
        let mut parts = Vec::new();
        for path in self.key_paths() {
            for (value, is_secret) in leaves(entry, path) {
                let shown = if is_secret { Some("[secret]".to_owned()) } else { text(value).map(without_credentials) };
                parts.extend(shown.map(|shown| (lower_first(path.rsplit('/').next().unwrap_or(path)), shown)));
            }
        }
        match parts.as_slice() {
            [(_, only)] => only.clone(),
            parts => {
                let parts: Vec<_> = parts.iter().map(|(name, shown)| format!("{name}: {shown}")).collect();
                format!("{{{}}}", parts.join(", "))
            }
        }
    }

    fn part(&self, entry: &Value, path: &str) -> String {
        let found = leaves(entry, path).into_iter().filter_map(|(value, _)| text(value));
        let mut values: Vec<String> =
            found.map(|value| network(&value).or_else(|| masked_url(&value)).unwrap_or(value)).collect();
        values.sort_unstable();
        let part = values.join("\n");
        if self.caseless.contains(&path) { part.to_lowercase() } else { part }
    }
}

/// The values at a path, and whether each is secret. An unknown stands for everything below it.
fn leaves<'v>(entry: &'v Value, path: &str) -> Vec<(&'v Value, bool)> {
    // Most keys are alternatives, of which an entry has few.
    let first = path.split('/').next().filter(|name| *name != ".");
    if first.zip(entry.unsecret().as_object()).is_some_and(|(name, properties)| find(properties, name).is_none()) {
        return Vec::new();
    }

    let mut found = vec![(entry.unsecret(), entry.is_secret())];
    for name in path.split('/').filter(|name| *name != ".") {
        let children = |(value, is_secret): (&'v Value, bool)| {
            let children: Vec<&Value> = match value {
                Value::Array(items) if name == "*" => items.iter().collect(),
                Value::Object(properties) => find(properties, name).map(|(_, child)| child).into_iter().collect(),
                Value::Unknown(_) => vec![value],
                _ => Vec::new(),
            };
            children.into_iter().map(move |child| (child.unsecret(), is_secret || child.is_secret()))
        };
        found = found.into_iter().flat_map(children).collect();
    }
    found
}

fn text(value: &Value) -> Option<String> {
    match value.unsecret() {
        Value::String(text) => (!text.is_empty()).then(|| text.clone()),
        Value::Number(number) => Some(number.to_string()),
        Value::Unknown(_) => Some("[unknown]".to_owned()),
        _ => None,
    }
}

/// An address or a range in canonical form, without host bits.
fn network(text: &str) -> Option<String> {
    let range = text.parse::<IpNet>().map(|range| range.trunc().to_string());
    range.or_else(|_| text.parse::<IpAddr>().map(|address| address.to_string())).ok()
}

/// A URL without its password, which SNS returns as `****`.
fn masked_url(text: &str) -> Option<String> {
    let (scheme, rest) = text.split_once("://")?;
    let (user, host) = rest.split_once('@').filter(|(user, _)| !user.contains('/'))?;
    Some(format!("{scheme}://{}@{host}", user.split_once(':')?.0))
}

/// Cuts a URL down to its host. The rest often holds a token, which only the entry's own resource marks as secret.
pub(crate) fn without_credentials(text: String) -> String {
    let Some((scheme, rest)) = text.split_once("://") else { return text };
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    if authority == rest && !authority.contains('@') {
        return text;
    }
    format!("{scheme}://{}/…", authority.rsplit('@').next().unwrap_or_default())
}
