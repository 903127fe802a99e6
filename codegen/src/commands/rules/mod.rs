//! Derives `generated/rules.tsv`, which the provider embeds, from the pinned cfn-lint wheel's rules on single resources.
//! Any other source, such as `SOURCE=aws`, gives an empty file.
//!
//! | Step | Module |
//! |---|---|
//! | Read a rule's name, data file and locations from the string literals of its Python module | `python` |
//! | Omit or adjust it, by `cf-schemas/rules.yaml` | `select` |
//! | Reduce its schema to the keywords that `crates/lifecycle/src/inputs/validate/rules` evaluates | `schema` |
//! | Keep its accepted form if the new one needs a review | `kept` |
//!
//! Rules that relate several resources, have a list for each region or have an `enum` of more than 24 values are
//! omitted. So are cfn-lint's warnings and advice (`W` and `I`), apart from the runtime dates, because AWS may accept
//! such a request. `cf-schemas/inventory/_rules.txt` lists every accepted rule with its digest, or with the reason to
//! omit it. `docs/dev/refreshing-schemas.md` has the steps after a warning.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::Path;

use anyhow::{Context, Result, anyhow, bail};
use codegen::emit::OutputFile;
use codegen::source::yaml;

use super::files::read_optional;
use super::selection::Selection;
use super::workspace::{INVENTORY, Workspace};
use kept::Forms;
use select::{Corrections, Rule};

mod kept;
mod python;
mod schema;
mod select;

/// The output file. A line has a rule's name, the locations at which it applies, and its schema.
pub const OUTPUT: &str = "rules.tsv";
/// The hand-written corrections, relative to the checkout.
pub const CORRECTIONS: &str = "cf-schemas/rules.yaml";
/// The rules' files in the download folder.
pub const SOURCES: &str = "rule-sources.json";
/// The accepted rules in an inventory folder.
const ACCEPTED: &str = "_rules.txt";
/// The accepted lines of the output in an inventory folder. Older inventories have none.
const FORMS: &str = "_rule-forms.txt";

/// The rules of a run, by name.
#[derive(Debug, Default)]
pub struct Rules {
    /// `None` for a source other than the pinned package.
    by_name: Option<BTreeMap<String, Rule>>,
    /// Corrections that do not apply, and rules that need a review.
    pub warnings: Vec<String>,
}

impl Rules {
    /// `usable` has the types that Cloud Control supports, unless the run selects only some of them.
    pub fn load(workspace: &Workspace, selection: &Selection, usable: Option<&BTreeSet<&str>>) -> Result<Self> {
        if !selection.is_pinned() {
            return Ok(Self::default());
        }
        let path = workspace.download().join(SOURCES);
        let text = read_optional(&path)?.unwrap_or_default();
        let files = serde_json::from_str(&text).with_context(|| format!("{}: cannot read", path.display()))?;
        let corrections: Corrections = match read_optional(&workspace.root().join(CORRECTIONS))? {
            Some(text) => yaml::read(CORRECTIONS, &text)?,
            None => Corrections::default(),
        };
        let path = workspace.inventory().join(FORMS);
        let text = read_optional(&path)?.unwrap_or_default();
        let accepted = Forms::parse(&text)
            .map_err(|line| anyhow!("{}:{line}: expected a rule; restore it from version control", path.display()))?;
        let mut warnings = Vec::new();
        let by_name = select::select(&files, &corrections, &accepted, &mut warnings);
        if let Some(usable) = usable {
            warnings.extend(select::unusable_locations(&by_name, &corrections, usable));
        }
        let warnings = warnings.iter().map(|warning| format!("warning: {CORRECTIONS}: {warning}")).collect();
        Ok(Self { by_name: Some(by_name), warnings })
    }

    fn iter(&self) -> impl Iterator<Item = (&String, &Rule)> {
        self.by_name.iter().flatten()
    }

    fn lines(&self) -> String {
        self.iter().map(|(_, rule)| rule.lines.as_str()).collect()
    }

    pub fn output(&self) -> OutputFile {
        OutputFile::new(OUTPUT, self.lines())
    }

    /// The files that make these the accepted rules. A checkout that never had rules gets none.
    pub fn accepted(&self, workspace: &Workspace) -> Vec<OutputFile> {
        if self.iter().next().is_none() && !workspace.inventory().join(ACCEPTED).exists() {
            return Vec::new();
        }
        let mut states = "# Written by `make accept`: each rule's digest, or the reason to omit it.\n".to_owned();
        for (name, rule) in self.iter() {
            let _ = writeln!(states, "{name}\t{}", rule.state);
        }
        let forms =
            format!("# Written by `make accept`: the forms that the rules keep until a review.\n{}", self.lines());
        Vec::from(
            [(ACCEPTED, states), (FORMS, forms)]
                .map(|(name, text)| OutputFile::new(format!("{INVENTORY}/{name}"), text)),
        )
    }

    /// One line for each rule that differs from those of an inventory folder. Older inventories record none.
    pub fn changes(&self, folder: &Path) -> Result<Vec<String>> {
        let path = folder.join(ACCEPTED);
        let Some(text) = read_optional(&path)? else { return Ok(Vec::new()) };
        let Some(rules) = &self.by_name else {
            return Ok(vec!["all rules are absent, because only the pinned package has them".to_owned()]);
        };
        let mut before = BTreeMap::new();
        for (line, number) in text.lines().zip(1..) {
            match line.split_once('\t') {
                Some((name, state)) => before.extend([(name, state)]),
                None if line.is_empty() || line.starts_with('#') => {}
                None => bail!("{}:{number}: expected two columns; restore it from version control", path.display()),
            }
        }
        let mut lines = Vec::new();
        for (name, rule) in rules {
            let change = match before.remove(name.as_str()) {
                Some(state) if state == rule.state => continue,
                _ if rule.lines.is_empty() || rule.is_kept => rule.state.as_str(),
                Some(_) => "changed",
                None => "new",
            };
            lines.push(format!("{name} ({}): {change}", rule.title));
        }
        lines.extend(before.keys().map(|name| format!("{name}: removed")));
        Ok(lines)
    }
}
