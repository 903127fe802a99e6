//! The file format of the inventory: one file per module, one block of lines per token.
//!
//! A block starts with a line of its own and has an indented line per property or enum member:
//!
//! ```text
//! resource  Bucket  AWS::S3::Bucket  getBucket  bucketName
//!     bucketName      string                     create-only
//!     websiteUrl      string                     output,always,read-only  WebsiteURL
//!     a/nested/path   -                          write-only
//! object  BucketRule
//!     id              string
//! enum  BucketRuleStatus
//!     Enabled         Enabled
//! ```
//!
//! Columns are tab-separated. A property has its SDK name, type, flags, and its CloudFormation name unless that is the
//! capitalized SDK name. An enum member has its value and name. Tokens of the file's own module are unqualified.

use super::{Inventory, Members, PropertyFacts, ResourceFacts, TypeFacts, module_of};
use crate::compat::tsv::{escape, unescape};
use crate::package::tokens::PACKAGE;
use cfn::naming::to_cfn;
use litemap::LiteMap;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

/// File stem of the list of skipped schemas, which cannot collide with a module.
pub const LEFT_OUT: &str = "_left-out";

/// The first line of every file.
const HEADER: &str = "# Written by `make accept`; see docs/dev/refreshing-schemas.md.\n";

/// A malformed inventory file.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{file}:{line}: {reason}; restore it from version control")]
pub struct InventoryError {
    /// The file.
    pub(crate) file: String,
    /// One-based line number.
    pub(crate) line: usize,
    /// The problem.
    pub(crate) reason: &'static str,
}

impl Inventory {
    /// Serializes the inventory by file stem: one file per module, and [`LEFT_OUT`].
    pub fn to_files(&self) -> BTreeMap<String, String> {
        let mut files: BTreeMap<&str, String> = BTreeMap::new();
        for token in &self.functions {
            let _ = writeln!(file_of_token(&mut files, token), "function\t{}", escape(local_name(token)));
        }
        for (token, facts) in &self.resources {
            resource(file_of_token(&mut files, token), token, facts);
        }
        for (token, facts) in &self.types {
            named_type(file_of_token(&mut files, token), token, facts);
        }
        let left_out = file_of_module(&mut files, LEFT_OUT);
        for (name, reason) in &self.left_out {
            let _ = writeln!(left_out, "{}\t{}", escape(name), escape(reason));
        }
        files.into_iter().map(|(module, text)| (module.to_owned(), text)).collect()
    }

    /// Parses pairs of file stem and contents.
    ///
    /// # Errors
    ///
    /// [`InventoryError`] locates the first malformed line or duplicate name.
    pub fn parse<'t>(files: impl IntoIterator<Item = (&'t str, &'t str)>) -> Result<Inventory, InventoryError> {
        let mut inventory = Inventory::default();
        for (module, text) in files {
            let mut block = Block::None;
            for (number, line) in text.lines().enumerate() {
                if line.is_empty() || line.starts_with('#') {
                    continue;
                }
                let result = match module {
                    LEFT_OUT => inventory.read_left_out(line),
                    _ => inventory.read_line(module, line, &mut block),
                };
                result.map_err(|reason| InventoryError { file: format!("{module}.tsv"), line: number + 1, reason })?;
            }
            if !text.is_empty() && !text.ends_with('\n') {
                let (file, line) = (format!("{module}.tsv"), text.lines().count());
                return Err(InventoryError { file, line, reason: "the last line is truncated" });
            }
        }
        Ok(inventory)
    }

    fn read_left_out(&mut self, line: &str) -> Result<(), &'static str> {
        match fields(line)?.as_slice() {
            [name, reason] => {
                self.left_out.insert(name.to_string(), reason.to_string());
                Ok(())
            }
            _ => Err("expected a type name and a skip reason"),
        }
    }

    fn read_line(&mut self, module: &str, line: &str, block: &mut Block) -> Result<(), &'static str> {
        if let Some(line) = line.strip_prefix('\t') {
            return self.read_member(module, &fields(line)?, block);
        }

        let fields = fields(line)?;
        let token = |name: &str| format!("{PACKAGE}:{module}:{name}");
        let (next_block, is_duplicate) = match fields.iter().map(AsRef::as_ref).collect::<Vec<&str>>().as_slice() {
            ["function", name] => (Block::None, !self.functions.insert(token(name))),
            ["resource", name, cfn_type, getter, identifier] => {
                let given = |text: &str| (text != NONE).then(|| text.to_owned());
                let facts = ResourceFacts {
                    cfn_type: given(cfn_type),
                    getter: given(getter).map(|name| token(&name)),
                    identifier: given(identifier)
                        .map(|parts| parts.split('|').map(str::to_owned).collect())
                        .unwrap_or_default(),
                    ..ResourceFacts::default()
                };
                (Block::Resource(token(name)), self.resources.insert(token(name), facts).is_some())
            }
            ["object", name] => {
                (Block::Type(token(name)), self.types.insert(token(name), TypeFacts::Object(Members::new())).is_some())
            }
            ["enum", name] => {
                (Block::Type(token(name)), self.types.insert(token(name), TypeFacts::Enum(LiteMap::new())).is_some())
            }
            _ => return Err("a block must start with function, resource, object or enum and its columns"),
        };

        *block = next_block;
        reject_duplicate(is_duplicate)
    }

    fn read_member(&mut self, module: &str, fields: &[Cow<'_, str>], block: &Block) -> Result<(), &'static str> {
        let orphan = "an indented line must follow a resource, an object or an enum";
        match block {
            Block::None => Err(orphan),
            Block::Resource(token) => {
                let facts = self.resources.get_mut(token).ok_or(orphan)?;
                let (name, mut property, flags) = property(module, fields)?;
                for flag in flags.split(',') {
                    let path = name.clone();
                    match flag {
                        NONE => {}
                        "output" => property.input = false,
                        "required" => property.required = true,
                        "always" => property.always = true,
                        "create-only" => drop(facts.create_only.insert(path)),
                        "read-only" => drop(facts.read_only.insert(path)),
                        "write-only" => drop(facts.write_only.insert(path)),
                        _ => return Err("unknown flag for a resource property"),
                    }
                }

                let is_path = property.ty == PATH;
                reject_duplicate(!is_path && facts.properties.insert(name, property).is_some())
            }
            Block::Type(token) => match (self.types.get_mut(token).ok_or(orphan)?, fields) {
                (TypeFacts::Object(members), _) => {
                    let (name, mut property, flags) = property(module, fields)?;
                    for flag in flags.split(',') {
                        match flag {
                            NONE => {}
                            "required" => property.required = true,
                            "replaces" => property.replaces = true,
                            _ => return Err("unknown flag for an object property"),
                        }
                    }
                    reject_duplicate(members.insert(name, property).is_some())
                }
                (TypeFacts::Enum(members), [value, name]) => {
                    reject_duplicate(members.insert(value.to_string(), name.to_string()).is_some())
                }
                (TypeFacts::Enum(_), _) => Err("a member of an enum has a value and a name"),
            },
        }
    }
}

/// Placeholder for an empty column.
const NONE: &str = "-";

/// The type column of a nested path.
const PATH: &str = "-";

/// The block that indented lines belong to.
enum Block {
    None,
    Resource(String),
    Type(String),
}

fn reject_duplicate(is_duplicate: bool) -> Result<(), &'static str> {
    if is_duplicate { Err("duplicate name") } else { Ok(()) }
}

fn fields(line: &str) -> Result<Vec<Cow<'_, str>>, &'static str> {
    line.split('\t').map(|field| unescape(field).ok_or("unknown escape sequence")).collect()
}

/// Parses a property line into its name, facts and unparsed flags.
fn property<'f>(module: &str, fields: &'f [Cow<'_, str>]) -> Result<(String, PropertyFacts, &'f str), &'static str> {
    let (name, ty, flags, cfn_name) = match fields {
        [name, ty] => (name, ty, NONE, None),
        [name, ty, flags] => (name, ty, flags.as_ref(), None),
        [name, ty, flags, cfn_name] => (name, ty, flags.as_ref(), Some(cfn_name)),
        _ => return Err("a property has a name and a type, and may have flags and a CloudFormation name"),
    };
    let facts = PropertyFacts {
        cfn_name: cfn_name.map_or_else(|| to_cfn(name), ToString::to_string),
        ty: map_tokens(ty, |token| match token.contains(':') {
            true => format!("{PACKAGE}:{token}"),
            false => format!("{PACKAGE}:{module}:{token}"),
        }),
        input: true,
        ..PropertyFacts::default()
    };
    Ok((name.to_string(), facts, flags))
}

fn file_of_token<'t, 'k>(files: &'t mut BTreeMap<&'k str, String>, token: &'k str) -> &'t mut String {
    file_of_module(files, module_of(token))
}

fn file_of_module<'t, 'k>(files: &'t mut BTreeMap<&'k str, String>, module: &'k str) -> &'t mut String {
    files.entry(module).or_insert_with(|| HEADER.to_owned())
}

/// The last part of a token.
fn local_name(token: &str) -> &str {
    token.splitn(3, ':').nth(2).unwrap_or(token)
}

fn resource(text: &mut String, token: &str, facts: &ResourceFacts) {
    let identifier = match facts.identifier.as_slice() {
        [] => NONE.to_owned(),
        parts => parts.join("|"),
    };
    let _ = writeln!(
        text,
        "resource\t{}\t{}\t{}\t{}",
        escape(local_name(token)),
        facts.cfn_type.as_deref().unwrap_or(NONE),
        facts.getter.as_deref().map_or(NONE, local_name),
        escape(&identifier),
    );
    let paths: BTreeSet<&String> = facts.create_only.iter().chain(&facts.read_only).chain(&facts.write_only).collect();
    let names: BTreeSet<&String> = facts.properties.keys().chain(paths).collect();
    for name in names {
        let property = facts.properties.get(name);
        let is = |flag: fn(&PropertyFacts) -> bool| property.is_some_and(flag);
        let flags = [
            ("output", is(|property| !property.input)),
            ("required", is(|property| property.required)),
            ("always", is(|property| property.always)),
            ("create-only", facts.create_only.contains(name)),
            ("read-only", facts.read_only.contains(name)),
            ("write-only", facts.write_only.contains(name)),
        ];
        line(text, module_of(token), name, property, &flags);
    }
}

fn named_type(text: &mut String, token: &str, facts: &TypeFacts) {
    match facts {
        TypeFacts::Object(members) => {
            let _ = writeln!(text, "object\t{}", escape(local_name(token)));
            for (name, property) in members {
                let flags = [("required", property.required), ("replaces", property.replaces)];
                line(text, module_of(token), name, Some(property), &flags);
            }
        }
        TypeFacts::Enum(members) => {
            let _ = writeln!(text, "enum\t{}", escape(local_name(token)));
            for (value, name) in members {
                let _ = writeln!(text, "\t{}\t{}", escape(value), escape(name));
            }
        }
    }
}

/// Writes the line of a property or nested path.
fn line(text: &mut String, module: &str, name: &str, property: Option<&PropertyFacts>, flags: &[(&str, bool)]) {
    let ty = property.map_or_else(
        || PATH.to_owned(),
        |property| {
            map_tokens(&property.ty, |token| {
                let rest = token.strip_prefix(PACKAGE).and_then(|rest| rest.strip_prefix(':')).unwrap_or(token);
                rest.strip_prefix(module).and_then(|name| name.strip_prefix(':')).unwrap_or(rest).to_owned()
            })
        },
    );
    let flags: Vec<&str> = flags.iter().filter(|(_, set)| *set).map(|(flag, _)| *flag).collect();
    let cfn_name = property.map(|property| property.cfn_name.as_str()).filter(|cfn_name| *cfn_name != to_cfn(name));
    let _ = write!(text, "\t{}\t{}", escape(name), escape(&ty));
    if !flags.is_empty() || cfn_name.is_some() {
        let flags = if flags.is_empty() { NONE.to_owned() } else { flags.join(",") };
        let _ = write!(text, "\t{flags}");
    }
    if let Some(cfn_name) = cfn_name {
        let _ = write!(text, "\t{}", escape(cfn_name));
    }
    text.push('\n');
}

/// Replaces each `#token` in a type.
pub(crate) fn map_tokens(ty: &str, replace: impl Fn(&str) -> String) -> String {
    let mut text = String::with_capacity(ty.len());
    let mut rest = ty;
    while let Some(start) = rest.find('#') {
        let (before, token) = rest.split_at(start + 1);
        let end = token.find(['|', ')', ']', '}']).unwrap_or(token.len());
        let (token, after) = token.split_at(end);
        text.push_str(before);
        text.push_str(&replace(token));
        rest = after;
    }
    text.push_str(rest);
    text
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    fn example() -> Inventory {
        let property = |ty: &str, cfn_name: &str| PropertyFacts {
            ty: ty.to_owned(),
            cfn_name: cfn_name.to_owned(),
            input: true,
            ..PropertyFacts::default()
        };
        let set = |paths: &[&str]| paths.iter().map(|path| (*path).to_owned()).collect::<BTreeSet<_>>();

        let bucket = ResourceFacts {
            cfn_type: Some("AWS::S3::Bucket".to_owned()),
            getter: Some("aws-native:s3:getBucket".to_owned()),
            identifier: vec!["bucketName".to_owned(), "rules/*/id".to_owned()],
            properties: Members::from_iter([
                (
                    "bucketName".to_owned(),
                    PropertyFacts { required: true, always: true, ..property("string", "BucketName") },
                ),
                ("rules".to_owned(), property("[(#aws-native:s3:BucketRule|{any})]", "RULES")),
                ("tags".to_owned(), property("[#aws-native:index:Tag]", "Tags")),
                ("url".to_owned(), PropertyFacts { input: false, ..property("string", "URL") }),
            ]),
            create_only: set(&["bucketName", "rules/*/id"]),
            read_only: set(&["url"]),
            write_only: set(&["rules/*/id"]),
        };

        let rule = Members::from_iter([
            ("id".to_owned(), PropertyFacts { required: true, replaces: true, ..property("string", "id") }),
            ("status".to_owned(), property("#aws-native:s3:BucketStatus", "Status")),
        ]);
        let status = [("", "Empty"), ("a\tb", "Ab"), ("*", "")];
        let status = status.map(|(value, name)| (value.to_owned(), name.to_owned()));

        Inventory {
            resources: BTreeMap::from([
                ("aws-native:s3:Bucket".to_owned(), bucket),
                ("aws-native:index:Thing".to_owned(), ResourceFacts::default()),
            ]),
            types: BTreeMap::from([
                ("aws-native:s3:BucketRule".to_owned(), TypeFacts::Object(rule)),
                ("aws-native:s3:BucketStatus".to_owned(), TypeFacts::Enum(LiteMap::from_iter(status))),
            ]),
            functions: set(&["aws-native:index:getRegion"]),
            left_out: BTreeMap::from([("AWS::A::B".to_owned(), "no read handler".to_owned())]),
        }
    }

    #[test]
    fn one_block_per_token() {
        let files = example().to_files();
        let modules: Vec<&str> = files.keys().map(String::as_str).collect();
        assert_eq!(modules, ["_left-out", "index", "s3"]);
        let expected = "resource\tBucket\tAWS::S3::Bucket\tgetBucket\tbucketName|rules/*/id\n\
            \tbucketName\tstring\trequired,always,create-only\n\
            \trules\t[(#BucketRule|{any})]\t-\tRULES\n\
            \trules/*/id\t-\tcreate-only,write-only\n\
            \ttags\t[#index:Tag]\n\
            \turl\tstring\toutput,read-only\tURL\n\
            object\tBucketRule\n\
            \tid\tstring\trequired,replaces\tid\n\
            \tstatus\t#BucketStatus\n\
            enum\tBucketStatus\n\
            \t\\e\tEmpty\n\
            \t*\t\\e\n\
            \ta\\tb\tAb\n";
        assert_eq!(files["s3"], format!("{HEADER}{expected}"));
        assert_eq!(files["index"], format!("{HEADER}function\tgetRegion\nresource\tThing\t-\t-\t-\n"));
        assert_eq!(files["_left-out"], format!("{HEADER}AWS::A::B\tno read handler\n"));
    }

    #[test]
    fn inventory_round_trips() {
        let files = example().to_files();
        let read = Inventory::parse(files.iter().map(|(module, text)| (module.as_str(), text.as_str())));
        assert_eq!(read, Ok(example()));
    }

    #[test]
    fn malformed_inventory_reports_line() {
        for (text, line, reason) in [
            ("nonsense", 1, "a block must start with"),
            ("# fine\n\n\tname\tstring", 3, "an indented line must follow"),
            ("object\tA\n\tname", 2, "a property has a name and a type"),
            ("object\tA\n\tname\tstring\toutput", 2, "unknown flag for an object property"),
            ("resource\tA\t-\t-\t-\n\tname\tstring\treplaces", 2, "unknown flag for a resource property"),
            ("enum\tA\n\tname", 2, "a member of an enum has a value and a name"),
            ("enum\tA\\x", 1, "unknown escape sequence"),
            ("enum\tA\nobject\tA\n", 2, "duplicate name"),
            ("function\ta\nfunction\ta\n", 2, "duplicate name"),
            ("object\tA\n\ta\tany\n\ta\tany\n", 3, "duplicate name"),
            ("enum\tA\n\ta\tA\n\ta\tB\n", 3, "duplicate name"),
            ("object\tA\n\ta\tany\trequ", 2, "unknown flag for an object property"),
            ("object\tA\n\ta\tany", 2, "the last line is truncated"),
        ] {
            let error = Inventory::parse([("s3", text)]).unwrap_err();
            assert!(error.line == line && error.reason.starts_with(reason), "{text:?}: {error}");
            assert!(error.to_string().starts_with(&format!("s3.tsv:{line}: ")), "{error}");
        }
    }
}
