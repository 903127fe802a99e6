//! The equivalents in `aws-native` of the names of the classic `aws` package.

const TABLE: &str = include_str!("../../../cf-schemas/semantics/classic.tsv");

/// The ways to write either package, folded.
const CLASSIC_PACKAGE: [&str; 2] = ["aws", "pulumiaws"];
const NATIVE_PACKAGE: [&str; 2] = ["awsnative", "pulumiawsnative"];

/// Endings that name a variant of the same resource or function, folded.
const VARIANTS: [&str; 3] = ["", "v2", "output"];

/// Returns what to use for a name of the `aws` package, in any language's spelling. `None` if it may be a misspelling.
///
/// `tokens` are the resources and functions of `aws-native`. Without them, only the table's exact rows apply.
pub fn classic_hint(written: &str, tokens: &[&str]) -> Option<String> {
    let Name { is_classic, module, name } = Name::parse(written)?;
    let native = Native { tokens };
    let mut names = VARIANTS.iter().filter_map(|variant| name.strip_suffix(variant));
    let hint = names.find_map(|name| match &module {
        Some(module) => native.hint(module, name),
        None => native.hint("index", name).or_else(|| native.hint_without_module(name)),
    });
    let unknown = "`aws-native` has no known equivalent; check the spelling, or keep using the `aws` package for it";
    let is_complete = module.is_some() || name.starts_with("get");
    hint.or_else(|| (is_classic && is_complete && !tokens.is_empty()).then(|| unknown.to_owned()))
}

/// Returns a note for a token of `aws-native` that means something else in the `aws` package.
pub fn classic_note(token: &str) -> Option<String> {
    let short = token.strip_prefix("aws-native:")?;
    let row = rows().find(|row| row.name == short)?;
    Some(match row.equivalents {
        "none" => format!("The `aws` type of this name is a different resource. {}", row.note),
        _ => format!("The `aws` package has this name too; its equivalent: {}", row.answer()),
    })
}

/// A name as written, with its parts folded.
struct Name {
    /// Whether it starts with the `aws` package.
    is_classic: bool,
    module: Option<String>,
    name: String,
}

impl Name {
    /// Accepts `[PACKAGE:][MODULE[/FILE]:]NAME`, also with dots. CloudFormation's names are not the `aws` package's.
    fn parse(written: &str) -> Option<Self> {
        let written = if written == "pulumi:providers:aws" { "aws:Provider" } else { written };
        let parts = written.split(if written.contains(':') { ':' } else { '.' });
        let mut parts = Vec::from_iter(parts.map(|part| fold(part.split(['/', '.']).next().unwrap_or_default())));
        if parts.iter().any(String::is_empty) {
            return None;
        }
        let name = parts.pop()?;
        let starts_with = |package: [&str; 2]| parts.first().is_some_and(|first| package.contains(&first.as_str()));
        let is_classic = starts_with(CLASSIC_PACKAGE);
        let has_package = is_classic || starts_with(NATIVE_PACKAGE);
        let mut modules = parts.into_iter().skip(usize::from(has_package));
        let module = modules.next();
        modules.next().is_none().then_some(Self { is_classic, module, name })
    }
}

struct Row {
    name: &'static str,
    equivalents: &'static str,
    note: &'static str,
}

fn rows() -> impl Iterator<Item = Row> {
    TABLE.lines().filter(|line| !line.starts_with('#')).filter_map(|line| {
        let mut cells = line.split('\t');
        Some(Row { name: cells.next()?, equivalents: cells.next()?, note: cells.next().unwrap_or_default() })
    })
}

impl Row {
    fn exact(module: &str, name: &str) -> Option<Self> {
        rows().find(|row| !row.name.ends_with('*') && is_named(row.name, module, name))
    }

    /// Returns the part of `name` that the `*` of a rule matches.
    fn wildcard<'n>(&self, module: &str, name: &'n str) -> Option<&'n str> {
        let (own_module, prefix) = self.name.strip_suffix('*')?.split_once(':')?;
        name.strip_prefix(&fold(prefix)).filter(|_| own_module == module)
    }

    fn answer(&self) -> String {
        let equivalents = match self.equivalents {
            "none" => "none".to_owned(),
            all => Vec::from_iter(all.split(' ').map(describe)).join(" or "),
        };
        let note = match (self.equivalents, self.note) {
            ("none", "") => "Keep using the `aws` package for it; a program can use both.",
            (_, note) => note,
        };
        let spans = note.split('`').enumerate();
        let note =
            String::from_iter(spans.map(|(at, span)| if at % 2 == 1 { describe(span) } else { span.to_owned() }));
        if note.is_empty() { equivalents } else { format!("{equivalents}. {note}") }
    }
}

struct Native<'t> {
    tokens: &'t [&'t str],
}

impl<'t> Native<'t> {
    fn hint(&self, module: &str, name: &str) -> Option<String> {
        if let Some(row) = Row::exact(module, name) {
            return Some(introduce(&row.answer()));
        }
        if let Some(same) = self.find(module, name) {
            return Some(format!("did you mean {}?", describe(same)));
        }
        let absent = || rows().find(|row| row.equivalents == "none" && row.wildcard(module, name).is_some());
        let answer = self.lookup(module, name).or_else(|| self.renamed(module, name).map(describe));
        answer.or_else(|| Some(absent()?.answer())).map(|answer| introduce(&answer))
    }

    /// Answers a name that only one row has, such as `get_zone`, unless a module of `aws-native` has it too.
    fn hint_without_module(&self, name: &str) -> Option<String> {
        let has_name = |token: &str| token.rsplit(':').next().is_some_and(|last| last.eq_ignore_ascii_case(name));
        let mut matches = rows().filter(|row| !row.name.ends_with('*') && has_name(row.name));
        let row = matches.next().filter(|_| matches.next().is_none())?;
        (!self.tokens.iter().any(|token| has_name(token))).then(|| introduce(&row.answer()))
    }

    /// Returns the token, without its package, that has this module and folded name.
    fn find(&self, module: &str, name: &str) -> Option<&'t str> {
        let mut tokens = self.tokens.iter().filter_map(|token| token.strip_prefix("aws-native:"));
        tokens.find(|token| is_named(token, module, name))
    }

    /// Applies the rules of the table.
    fn renamed(&self, module: &str, name: &str) -> Option<&'t str> {
        rows().find_map(|row| {
            let rest = row.wildcard(module, name)?;
            row.equivalents.split(' ').find_map(|equivalent| {
                let (module, prefix) = equivalent.split_once(':')?;
                self.find(module, &(fold(prefix) + rest))
            })
        })
    }

    /// Answers a function such as `lb:getListener` or `iam:getRoles` from the equivalent of its resource.
    fn lookup(&self, module: &str, name: &str) -> Option<String> {
        let resource = |name: &str| match Row::exact(module, name) {
            Some(row) => row.equivalents.split_once(':').and_then(|(module, name)| self.find(module, &fold(name))),
            None => self.find(module, name).or_else(|| self.renamed(module, name)),
        };
        let subject = name.strip_prefix("get")?;
        let one = resource(subject);
        let token = one.or_else(|| resource(subject.strip_suffix('s')?))?;
        let search = format!("{} with the type {}", describe("cloudcontrol:findResources"), describe(token));
        let (module, name) = token.split_once(':')?;
        Some(match one.and_then(|_| self.find(module, &format!("get{}", fold(name)))) {
            Some(getter) => format!("{}, which takes an id, or {search}", describe(getter)),
            None => search,
        })
    }
}

fn introduce(answer: &str) -> String {
    format!("this is a name from the `aws` package; its equivalent: {answer}")
}

/// Formats `iam:Role`, `iam:Role.policies` or other code as Markdown, and adds the package to a token.
fn describe(code: &str) -> String {
    match code.split_once('.') {
        _ if code.matches(':').count() != 1 => format!("`{code}`"),
        Some((resource, property)) => format!("`{property}` of `aws-native:{resource}`"),
        None => format!("`aws-native:{code}`"),
    }
}

fn is_named(token: &str, module: &str, name: &str) -> bool {
    token.strip_prefix(module).and_then(|rest| rest.strip_prefix(':')).is_some_and(|own| own.eq_ignore_ascii_case(name))
}

/// Removes what differs between languages: case and separators.
fn fold(name: &str) -> String {
    name.chars().filter(|it| it.is_alphanumeric()).map(|it| it.to_ascii_lowercase()).collect()
}
