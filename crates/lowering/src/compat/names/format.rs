//! The file format of the name lock: tab-separated, with one block per token, grouped by resource.
//!
//! ```text
//! module    s3  11
//! resource  Bucket  AWS::S3::Bucket  getBucket
//!     bucketName
//!     websiteUrl      WebsiteURL
//!     oldName         OldName         gone
//! object  BucketRule
//!     id              id
//! enum  BucketRuleStatus
//!     ENABLED         Enabled
//! gone  object  BucketOldRule
//! object  RuleProperties  Bucket  StorageLens
//! enum  BucketModeEnum  Bucket=BucketMode
//! end  1
//! ```
//!
//! - `module` carries its line count and `end` the module count, to detect truncation: removed names are recorded
//!   nowhere else. Counts that are too low, as after a merge, are accepted and fixed on the next write.
//! - A resource with an alias has it in a fifth column, which older files lack. It must be the alias that the other
//!   lines imply, so that neither a merge nor a changed naming rule moves it unnoticed.
//! - A property has its SDK name, then its CloudFormation name unless that is the capitalized SDK name and the property
//!   is not `gone`.
//! - An enum member has its value, then its name.
//! - A type belongs to the preceding resource, or to those on its line. `RESOURCE=NAME` records a preferred name that
//!   was taken. Types before the first resource are hand-written, unless their line names an owner.

use super::{
    Claim, Claims, LockedMembers, LockedModule, LockedResource, LockedType, Member, NameLock, TypeKind, aliases,
};
use crate::compat::tsv::{escape, unescape};
use cfn::TypeName;
use cfn::naming::to_cfn;
use std::borrow::Cow;
use std::collections::{BTreeMap, HashSet};
use std::fmt::Write as _;

const HEADER: &str = "# Published names and their owners, written by `make accept`; see docs/dev/names.md.\n";

/// Placeholder for an absent CloudFormation type or getter.
const NONE: &str = "-";

/// Marks a removed name.
const GONE: &str = "gone";

/// A malformed name lock.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {reason}; restore the file from version control, or fix the line")]
pub struct NameLockError {
    /// One-based line number.
    pub line: usize,
    /// The problem.
    pub reason: Cow<'static, str>,
}

impl NameLock {
    /// Serializes the lock.
    pub fn render(&self) -> String {
        let mut text = HEADER.to_owned();
        let mut body = String::new();
        for (name, module) in &self.modules {
            body.clear();
            render_module(&mut body, module, &aliases::of_module(name, module));
            line(&mut text, false, &["module", name, &body.lines().count().to_string()]);
            text.push_str(&body);
        }
        line(&mut text, false, &["end", &self.modules.len().to_string()]);
        text
    }

    /// Parses the output of [`NameLock::render`].
    ///
    /// # Errors
    ///
    /// [`NameLockError`] locates the first malformed line, duplicate name or truncation.
    pub fn parse(text: &str) -> Result<NameLock, NameLockError> {
        let mut reader = Reader::default();
        let mut last = 0;
        for (number, line) in text.lines().enumerate() {
            last = number + 1;
            if !line.is_empty() && !line.starts_with('#') {
                reader
                    .line(last, line)
                    .map_err(|(line, reason)| NameLockError { line: line.unwrap_or(last), reason })?;
            }
        }
        match reader.is_complete && text.ends_with('\n') {
            true => Ok(reader.lock),
            false => {
                Err(NameLockError { line: last, reason: "the file is truncated: it has no last line `end`".into() })
            }
        }
    }
}

fn render_module(text: &mut String, module: &LockedModule, aliases: &BTreeMap<String, String>) {
    for (name, gone) in &module.functions {
        line(text, *gone, &["function", name]);
    }
    let mut by_resource: BTreeMap<Option<&str>, Vec<(&str, &LockedType)>> = BTreeMap::new();
    for (name, locked) in &module.types {
        let first = locked.claims.first().map(|claim| claim.resource.as_str());
        let parent = first.filter(|resource| module.resources.contains_key(*resource));
        by_resource.entry(parent).or_default().push((name, locked));
    }
    render_types(text, None, by_resource.remove(&None).unwrap_or_default());
    for (name, resource) in &module.resources {
        let cfn_type = resource.cfn_type.as_deref().unwrap_or(NONE);
        let getter = resource.getter.as_deref().unwrap_or(NONE);
        let mut fields = vec!["resource", name.as_str(), cfn_type, getter];
        fields.extend(aliases.get(name).map(String::as_str));
        line(text, resource.gone, &fields);
        render_properties(text, &resource.properties);
        render_types(text, Some(name), by_resource.remove(&Some(name.as_str())).unwrap_or_default());
    }
}

fn render_types(text: &mut String, parent: Option<&str>, types: Vec<(&str, &LockedType)>) {
    for (name, locked) in types {
        let kind = match locked.kind {
            TypeKind::Object => "object",
            TypeKind::Enum => "enum",
        };
        let mut fields = vec![kind, name];
        let claims: Vec<String> = locked.claims.iter().map(claim_text).collect();
        if locked.claims != claims_of(parent) {
            fields.extend(claims.iter().map(String::as_str));
        }
        line(text, locked.gone, &fields);
        match locked.kind {
            TypeKind::Object => render_properties(text, &locked.members),
            TypeKind::Enum => {
                for (value, member) in &locked.members {
                    member_line(text, value, Some(&member.text), member.gone);
                }
            }
        }
    }
}

fn render_properties(text: &mut String, properties: &LockedMembers) {
    for (name, member) in properties {
        let is_derivable = !member.gone && member.text == to_cfn(name);
        member_line(text, name, (!is_derivable).then_some(member.text.as_str()), member.gone);
    }
}

fn member_line(text: &mut String, name: &str, column: Option<&str>, gone: bool) {
    let _ = write!(text, "\t{}", escape(name));
    if let Some(column) = column {
        let _ = write!(text, "\t{}", escape(column));
    }
    text.push_str(if gone { "\tgone\n" } else { "\n" });
}

fn line(text: &mut String, gone: bool, fields: &[&str]) {
    let mark = gone.then_some(GONE);
    let fields: Vec<Cow<'_, str>> = mark.into_iter().chain(fields.iter().copied()).map(escape).collect();
    text.push_str(&fields.join("\t"));
    text.push('\n');
}

fn claim_text(claim: &Claim) -> String {
    match &claim.wanted {
        Some(wanted) => format!("{}={wanted}", claim.resource),
        None => claim.resource.clone(),
    }
}

fn claim(text: &str) -> Claim {
    match text.split_once('=') {
        Some((resource, wanted)) => Claim { resource: resource.to_owned(), wanted: Some(wanted.to_owned()) },
        None => Claim { resource: text.to_owned(), wanted: None },
    }
}

/// Returns the implicit claims of a type listed under `resource`.
fn claims_of(resource: Option<&str>) -> Claims {
    resource.map(|resource| Claim { resource: resource.to_owned(), wanted: None }).into_iter().collect()
}

/// The block that indented lines belong to.
#[derive(Debug, Default)]
enum Block {
    #[default]
    None,
    Resource(String),
    Type(String),
}

#[derive(Debug, Default)]
struct Reader {
    lock: NameLock,
    module: Option<CurrentModule>,
    /// The most recent resource.
    resource: Option<String>,
    block: Block,
    /// Whether the line `end` has been read.
    is_complete: bool,
}

/// The module being parsed.
#[derive(Debug)]
struct CurrentModule {
    name: String,
    line: usize,
    /// Declared number of lines.
    declared: usize,
    found: usize,
    /// CloudFormation types and getters seen so far.
    reserved: HashSet<String>,
    /// The recorded aliases by resource name.
    aliases: BTreeMap<String, String>,
}

/// An error message, with a line number if it is not about the current line.
type LineError = (Option<usize>, Cow<'static, str>);

const DUPLICATE: &str = "duplicate name";
const INVALID_NAME: &str = "a name may contain only letters, digits and _";
const MISSING_COUNT: &str = "expected a line or module count";

fn on_current_line(reason: &'static str) -> LineError {
    (None, Cow::Borrowed(reason))
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|character| character.is_ascii_alphanumeric() || character == '_')
}

fn is_property(text: &str) -> bool {
    !text.is_empty() && !text.contains(|character: char| character.is_whitespace() || character.is_control())
}

impl Reader {
    fn line(&mut self, number: usize, line: &str) -> Result<(), LineError> {
        if self.is_complete {
            return Err(on_current_line("unexpected content after the line `end`"));
        }
        let indented = line.strip_prefix('\t');
        let fields: Vec<Cow<'_, str>> = indented
            .unwrap_or(line)
            .split('\t')
            .map(|field| unescape(field).ok_or_else(|| on_current_line("unknown escape sequence")))
            .collect::<Result<_, _>>()?;
        let fields: Vec<&str> = fields.iter().map(AsRef::as_ref).collect();
        match (indented, fields.as_slice()) {
            (None, ["end", declared]) => self.end(declared),
            (None, ["module", name, declared]) => self.begin(number, name, declared),
            (indented, fields) => {
                if let Some(module) = &mut self.module {
                    module.found += 1;
                }
                match (indented, fields) {
                    (Some(_), fields) => self.member(fields),
                    (None, [GONE, fields @ ..]) => self.block(fields, true),
                    (None, fields) => self.block(fields, false),
                }
                .map_err(on_current_line)
            }
        }
    }

    fn begin(&mut self, line: usize, name: &str, declared: &str) -> Result<(), LineError> {
        self.check_line_count()?;
        self.check_aliases()?;
        let declared = declared.parse().map_err(|_| on_current_line(MISSING_COUNT))?;
        if !is_name(name) {
            return Err(on_current_line(INVALID_NAME));
        }
        if self.lock.modules.insert(name.to_owned(), LockedModule::default()).is_some() {
            return Err(on_current_line(DUPLICATE));
        }
        self.module = Some(CurrentModule {
            name: name.to_owned(),
            line,
            declared,
            found: 0,
            reserved: HashSet::new(),
            aliases: BTreeMap::new(),
        });
        self.resource = None;
        self.block = Block::None;
        Ok(())
    }

    /// Checks the line count of the current module.
    fn check_line_count(&self) -> Result<(), LineError> {
        match &self.module {
            Some(CurrentModule { name, line, declared, found, .. }) if found < declared => {
                let reason = format!("lines of the module {name} are missing: {found} of {declared} found");
                Err((Some(*line), reason.into()))
            }
            _ => Ok(()),
        }
    }

    /// Checks that each alias of the current module still belongs to its resource.
    fn check_aliases(&self) -> Result<(), LineError> {
        let Some(current) = self.module.as_ref().filter(|module| !module.aliases.is_empty()) else { return Ok(()) };
        let module = self.lock.modules.get(&current.name);
        let implied = module.map(|module| aliases::of_module(&current.name, module)).unwrap_or_default();
        match current.aliases.iter().find(|(name, alias)| implied.get(*name) != Some(*alias)) {
            Some((name, alias)) => {
                let reason =
                    format!("the alias {alias} of {name} belongs to another resource, or is not its default name");
                Err((Some(current.line), reason.into()))
            }
            None => Ok(()),
        }
    }

    fn end(&mut self, declared: &str) -> Result<(), LineError> {
        self.check_line_count()?;
        self.check_aliases()?;
        let declared: usize = declared.parse().map_err(|_| on_current_line(MISSING_COUNT))?;
        let found = self.lock.modules.len();
        if found < declared {
            return Err((None, format!("modules are missing: {found} of {declared} found").into()));
        }
        self.is_complete = true;
        Ok(())
    }

    fn module(&mut self) -> Result<&mut LockedModule, &'static str> {
        let module = self.module.as_ref().and_then(|module| self.lock.modules.get_mut(&module.name));
        module.ok_or("expected a module line")
    }

    /// Records a CloudFormation type or getter, which must be unique in the module.
    fn reserve(&mut self, name: Option<&str>) -> Result<(), &'static str> {
        let (Some(name), Some(module)) = (name, &mut self.module) else { return Ok(()) };
        match module.reserved.insert(name.to_owned()) {
            true => Ok(()),
            false => Err("another resource of the module has this CloudFormation type or getter"),
        }
    }

    fn block(&mut self, fields: &[&str], gone: bool) -> Result<(), &'static str> {
        let valid_name = |text: &str| if is_name(text) { Ok(text.to_owned()) } else { Err(INVALID_NAME) };
        let is_duplicate = match fields {
            ["function", name] => {
                self.block = Block::None;
                self.module()?.functions.insert(valid_name(name)?, gone).is_some()
            }
            ["resource", name, cfn_type, getter, alias @ ..] if alias.len() <= 1 => {
                if let (Some(module), [alias]) = (&mut self.module, alias) {
                    module.aliases.insert(valid_name(name)?, valid_name(alias)?);
                }
                let given = |text: &str| (text != NONE).then(|| text.to_owned());
                let (cfn_type, getter) = (given(cfn_type), given(getter));
                if cfn_type.as_deref().is_some_and(|cfn_type| TypeName::parse(cfn_type).is_none()) {
                    return Err("a CloudFormation type must have the form Organization::Service::Resource");
                }
                getter.as_deref().map(valid_name).transpose()?;

                self.reserve(cfn_type.as_deref())?;
                self.reserve(getter.as_deref())?;
                let resource = LockedResource { cfn_type, getter, properties: LockedMembers::new(), gone };
                self.resource = Some((*name).to_owned());
                self.block = Block::Resource((*name).to_owned());
                self.module()?.resources.insert(valid_name(name)?, resource).is_some()
            }
            [kind @ ("object" | "enum"), name, claims @ ..] => {
                let claims: Claims = match claims {
                    [] => claims_of(self.resource.as_deref()),
                    claims => claims.iter().map(|text| claim(text)).collect(),
                };
                let is_invalid = |claim: &Claim| {
                    !is_name(&claim.resource) || claim.wanted.as_deref().is_some_and(|wanted| !is_name(wanted))
                };
                if claims.iter().any(is_invalid) {
                    return Err(INVALID_NAME);
                }

                let kind = if *kind == "object" { TypeKind::Object } else { TypeKind::Enum };
                let locked = LockedType { kind, claims, members: LockedMembers::new(), gone };
                self.block = Block::Type((*name).to_owned());
                self.module()?.types.insert(valid_name(name)?, locked).is_some()
            }
            _ => return Err("a block must start with module, function, resource, object or enum and its columns"),
        };

        if is_duplicate { Err(DUPLICATE) } else { Ok(()) }
    }

    fn member(&mut self, fields: &[&str]) -> Result<(), &'static str> {
        let orphan = "an indented line must follow a resource, an object or an enum";
        let block = std::mem::replace(&mut self.block, Block::None);
        let module = self.module()?;
        let (members, is_enum) = match &block {
            Block::None => return Err(orphan),
            Block::Resource(name) => (&mut module.resources.get_mut(name).ok_or(orphan)?.properties, false),
            Block::Type(name) => {
                let locked = module.types.get_mut(name).ok_or(orphan)?;
                let is_enum = locked.kind == TypeKind::Enum;
                (&mut locked.members, is_enum)
            }
        };

        let (name, text, gone) = match (fields, is_enum) {
            ([name], false) => (name, to_cfn(name), false),
            ([name, text], _) => (name, (*text).to_owned(), false),
            ([name, text, GONE], _) => (name, (*text).to_owned(), true),
            (_, true) => return Err("a member of an enum has a value and a name, and may be gone"),
            (_, false) => return Err("a property has a name, may have a CloudFormation name, and then may be gone"),
        };

        // An enum value may be any string, and SDK generators name a member whose name is empty.
        let is_valid =
            if is_enum { text.is_empty() || is_name(&text) } else { is_property(name) && is_property(&text) };
        if !is_valid {
            return Err("the name is empty, or contains invalid characters");
        }

        let is_duplicate = members.insert((*name).to_owned(), Member { text, gone }).is_some();
        self.block = block;
        if is_duplicate { Err(DUPLICATE) } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    const TEXT: &str = "module\tindex\t4\n\
        function\tgetRegion\n\
        gone\tfunction\tgetZone\n\
        object\tTag\n\
        \tkey\n\
        module\ts3\t12\n\
        resource\tBucket\tAWS::S3::Bucket\tgetBucket\n\
        \tbucketName\n\
        \told\tOld\tgone\n\
        \twebsiteUrl\tWebsiteURL\n\
        enum\tBucketModeEnum\tBucket=BucketMode\n\
        \t\\e\tEmpty\n\
        \t*\t\\e\tgone\n\
        gone\tobject\tBucketOldRule\n\
        object\tBucketRule\n\
        \tid\tid\n\
        object\tRuleProperties\tBucket\tLens=OtherProperties\n\
        gone\tresource\tLens\t-\t-\n\
        end\t2\n";

    #[test]
    fn lock_round_trips() {
        let lock = NameLock::parse(TEXT).unwrap();
        assert_eq!(lock.render(), format!("{HEADER}{TEXT}"));
        let bucket = &lock.modules["s3"].resources["Bucket"];
        assert_eq!(
            bucket.properties.get("bucketName").unwrap(),
            &Member { text: "BucketName".to_owned(), gone: false }
        );
        assert_eq!(bucket.properties.get("old").unwrap(), &Member { text: "Old".to_owned(), gone: true });
        assert!(lock.modules["index"].types["Tag"].claims.is_empty());
        assert_eq!(lock.modules["s3"].types["BucketRule"].claims, claims_of(Some("Bucket")));
        assert_eq!(NameLock::parse("end\t0\n"), Ok(NameLock::default()));
    }

    #[test]
    fn any_truncation_is_detected() {
        assert!((0..TEXT.len()).all(|length| NameLock::parse(&TEXT[..length]).is_err()));
        let lines: Vec<&str> = TEXT.split_inclusive('\n').collect();
        for without in 0..lines.len() {
            let rest: String =
                lines.iter().enumerate().filter(|(at, _)| *at != without).map(|(_, line)| *line).collect();
            assert!(NameLock::parse(&rest).is_err(), "without {:?}", lines[without]);
        }
        // After merging two branches that each added a name, the counts are too low.
        let merged = TEXT.replace("\tkey\n", "\tkey\n\tother\n").replace("end\t", "module\tsqs\t0\nend\t");
        assert!(NameLock::parse(&merged).unwrap().render().contains("module\tindex\t5\n"));
    }

    #[test]
    fn malformed_lock_reports_line() {
        for (text, line, reason) in [
            ("object\tA", 1, "expected a module line"),
            ("# fine\n\nmodule\ts3\t0\n\tname", 4, "an indented line must follow"),
            ("module\ts3\t0\n<<<<<<< ours", 2, "a block must start with"),
            ("module\ts3\t0\nobject\tA\n\ta\tB\tC", 3, "a property has a name"),
            ("module\ts3\t0\nenum\tA\n\ta", 3, "a member of an enum has"),
            ("module\ts3\t0\nenum\tA\n\ta\tA\n\ta\tB", 4, DUPLICATE),
            ("module\ts3\t0\nenum\tA\nobject\tA", 3, DUPLICATE),
            ("module\ts3\t0\nmodule\ts3\t0", 2, DUPLICATE),
            ("module\ts3\t0\nenum\tA\\x", 2, "unknown escape sequence"),
            ("", 0, "the file is truncated"),
            ("module\ts3\t0\nenum\tA\n", 2, "the file is truncated"),
            ("module\ts3\t0\nend\t1", 2, "the file is truncated"),
            ("module\ts3\t3\nenum\tA\n\ta\tA\nend\t1\n", 1, "lines of the module s3 are missing: 2 of 3 found"),
            ("module\ts3\t1\n\nmodule\tsqs\t0\n", 1, "lines of the module s3 are missing: 0 of 1 found"),
            ("module\ts3\t0\nend\t2\n", 2, "modules are missing: 1 of 2 found"),
            ("end\t0\nmodule\ts3\t0\n", 2, "unexpected content after"),
            ("module\ts3\t-\n", 1, MISSING_COUNT),
            ("end\t\n", 1, MISSING_COUNT),
            ("module\ts 3\t0\n", 1, INVALID_NAME),
            ("module\ts3\t0\nresource\tBu cket*/\tAWS::S3::Bucket\t-", 2, INVALID_NAME),
            ("module\ts3\t0\nresource\t\\e\tAWS::S3::Bucket\t-", 2, INVALID_NAME),
            ("module\ts3\t0\nresource\tA\tAWS::S3::Bucket\tget A", 2, INVALID_NAME),
            ("module\ts3\t0\nresource\tA\tAWS:S3\t-", 2, "a CloudFormation type must have the form"),
            (
                "module\ts3\t0\nresource\tA\tAWS::S3::Aa\t-\ngone\tresource\tB\tAWS::S3::Aa\t-",
                3,
                "another resource of the",
            ),
            ("module\ts3\t0\nresource\tA\t-\tgetA\nresource\tB\t-\tgetA", 3, "another resource of the"),
            ("module\ts3\t0\nobject\tA\tBucket=", 2, INVALID_NAME),
            ("module\ts3\t0\nobject\tA\n\t\\e", 3, "the name is empty"),
            ("module\ts3\t0\nobject\tA\n\ta b", 3, "the name is empty"),
            ("module\ts3\t0\nenum\tA\n\tany text\ta-b", 3, "the name is empty"),
        ] {
            let error = NameLock::parse(text).unwrap_err();
            assert!(error.line == line && error.reason.starts_with(reason), "{text:?}: {error}");
        }

        // A type may have moved to another module.
        let moved =
            "module\ta\t1\ngone\tresource\tA\tAWS::S3::Aa\t-\nmodule\tb\t1\nresource\tA\tAWS::S3::Aa\t-\nend\t2\n";
        assert!(NameLock::parse(moved).is_ok());
    }
}
