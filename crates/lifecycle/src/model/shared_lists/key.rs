//! The identity of an entry, which is the same in the program's spelling and in AWS's.
//!
//! For example, `{ipProtocol: "6", fromPort: 22, toPort: 22, cidrIp: 10.0.0.9/24}` reads back with `tcp` and
//! `10.0.0.0/24`. Both have one key, and so has that rule with another description.

use std::borrow::Cow;
use std::fmt::Write as _;
use std::net::IpAddr;

use ipnet::IpNet;
use value::{PropertyPath, Segment, Value};

use super::{SharedList, find, lower_first};

/// The protocols that have ports, by number and name.
const PROTOCOLS: [(&str, &str); 4] = [("1", "icmp"), ("6", "tcp"), ("17", "udp"), ("58", "icmpv6")];

/// It has no `Debug`, because its parts may be secret.
#[derive(Clone, PartialEq, Eq)]
pub struct Key {
    /// The parts that AWS never supplies.
    pub(crate) base: String,
    /// The base with the `filled-in` part, if the entry has one.
    pub(crate) filled: Option<String>,
    /// The base with the alias, if the entry has one.
    pub(crate) alias: Option<String>,
}

impl Key {
    /// The most specific identity.
    pub fn id(&self) -> &str {
        self.filled.as_ref().or(self.alias.as_ref()).unwrap_or(&self.base)
    }
}

impl SharedList {
    pub fn key(&self, entry: &Value) -> Key {
        let mut parts: Vec<Cow<'_, str>> = self.key.iter().map(|path| self.part(entry, path)).collect();
        if self.ip_permission
            && let [protocol, from_port, to_port, ..] = parts.as_mut_slice()
        {
            let known = PROTOCOLS.into_iter().find(|(number, name)| protocol == number || protocol == name);
            match known {
                Some((_, name)) => *protocol = name.into(),
                None if protocol == "all" => *protocol = "-1".into(),
                None => {}
            }
            for port in [from_port, to_port].into_iter().filter(|port| known.is_none() || *port == "-1") {
                *port = Cow::default();
            }
        }
        // Stored digests depend on this form. Most keys fit without a second allocation.
        let mut base = String::with_capacity(80);
        _ = write!(base, "{parts:?}");
        let with = |path: Option<&str>| {
            let (path, part) = (path?, self.part(entry, path?));
            (!part.is_empty()).then(|| format!("{base}{path}={part}"))
        };
        Key { filled: with(self.filled_in), alias: with(self.alias), base }
    }

    pub fn keys(&self, entries: &[Value]) -> Vec<Key> {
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
    pub fn label(&self, entry: &Value) -> String {
        let mut parts = Vec::new();
        for path in self.key_paths() {
            for (value, is_secret) in leaves(entry, path) {
                let shown = match is_secret {
                    true => Some("[secret]".to_owned()),
                    false => text(value).map(|text| without_credentials(text.into_owned())),
                };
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

    /// The parts of an entry's key that the stack's config may show: a rule's ports, or a name in IAM.
    pub fn public_name(&self, entry: &Value) -> String {
        let count = if self.ip_permission { 3 } else { usize::from(self.grants_access()) };
        let leaves = self.key.iter().take(count).flat_map(|path| leaves(entry, path));
        let texts = leaves.filter(|(_, is_secret)| !is_secret).filter_map(|(value, _)| text(value));
        Vec::from_iter(texts.map(|text| text.rsplit('/').next().unwrap_or_default().to_owned())).join("-")
    }

    /// Whether a digest of the entry's key could not give away an address or another secret.
    pub fn has_public_key(&self, entry: &Value) -> bool {
        !self.secret.iter().any(|path| self.key.contains(path)) && !self.has_secret_key(entry)
    }

    fn part<'v>(&self, entry: &'v Value, path: &str) -> Cow<'v, str> {
        // Most paths have one value, which needs no vector.
        let (mut part, mut others) = (None, Vec::new());
        visit_leaves(entry, false, path, &mut |value, _| {
            others.extend(text(value).and_then(|text| part.replace(canonical(text))));
        });
        let mut part = part.unwrap_or_default();
        if !others.is_empty() {
            others.push(part);
            others.sort_unstable();
            part = others.join("\n").into();
        }
        if !part.is_empty() && self.caseless.contains(&path) { part.to_lowercase().into() } else { part }
    }
}

/// The values at a path, and whether each is secret. An unknown stands for everything below it.
fn leaves<'v>(entry: &'v Value, path: &str) -> Vec<(&'v Value, bool)> {
    let mut found = Vec::new();
    visit_leaves(entry, false, path, &mut |value, is_secret| found.push((value, is_secret)));
    found
}

/// [`leaves`] without a vector, because an update computes the key of each entry dozens of times.
fn visit_leaves<'v>(value: &'v Value, is_in_secret: bool, path: &str, visit: &mut impl FnMut(&'v Value, bool)) {
    let (is_secret, value) = (is_in_secret || value.is_secret(), value.unsecret());
    if path.is_empty() || matches!(value, Value::Unknown(_)) {
        return visit(value, is_secret);
    }

    let (name, rest) =
        path.bytes().position(|byte| byte == b'/').map_or((path, ""), |end| (&path[..end], &path[end + 1..]));
    match value {
        _ if name == "." => visit_leaves(value, is_secret, rest, visit),
        Value::Array(items) if name == "*" => items.iter().for_each(|item| visit_leaves(item, is_secret, rest, visit)),
        Value::Object(properties) => {
            if let Some((_, child)) = find(properties, name) {
                visit_leaves(child, is_secret, rest, visit);
            }
        }
        _ => {}
    }
}

fn text(value: &Value) -> Option<Cow<'_, str>> {
    match value.unsecret() {
        Value::String(text) => (!text.is_empty()).then(|| text.into()),
        // A port prints faster as an integer.
        Value::Number(number) if f64::from(*number as u16).to_bits() == number.to_bits() => {
            Some((*number as u16).to_string().into())
        }
        Value::Number(number) => Some(number.to_string().into()),
        Value::Unknown(_) => Some("[unknown]".into()),
        _ => None,
    }
}

/// What a part's spelling in the program has in common with AWS's.
fn canonical(text: Cow<'_, str>) -> Cow<'_, str> {
    let may_be_address_or_url = text.bytes().any(|byte| matches!(byte, b'.' | b':'));
    may_be_address_or_url.then(|| network(&text).or_else(|| masked_url(&text))).flatten().map_or(text, Cow::Owned)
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
