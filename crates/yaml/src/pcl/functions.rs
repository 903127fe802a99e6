//! PCL's built-in functions.

use hcl_edit::expr::{Expression, FuncCall};

use super::Translator;
use super::term::{Kind, Term};
use super::traversal::index;
use crate::ast::INVALID_CONFIG;
use crate::diagnostic::{Result, warning};
use crate::packages::types::Ty;

/// The functions of one argument that translate directly: the PCL name, the name after `fn::`, whether the argument is
/// a string, and the result.
const UNARY: &[(&str, &str, bool, Kind)] = &[
    ("assetArchive", "assetArchive", false, Kind::Unknown),
    ("entries", "pulumi:entries", false, Kind::Unknown),
    ("fileArchive", "fileArchive", true, Kind::Unknown),
    ("fileAsset", "fileAsset", true, Kind::Unknown),
    ("filebase64", "filebase64", true, Kind::String),
    ("filebase64sha256", "filebase64sha256", true, Kind::String),
    ("fromBase64", "fromBase64", true, Kind::String),
    ("length", "length", false, Kind::Number),
    ("notImplemented", "pulumi:notImplemented", true, Kind::Unknown),
    ("pulumiResourceName", "pulumiResourceName", false, Kind::String),
    ("pulumiResourceType", "pulumiResourceType", false, Kind::String),
    ("readFile", "readFile", true, Kind::String),
    ("remoteArchive", "remoteArchive", true, Kind::Unknown),
    ("remoteAsset", "remoteAsset", true, Kind::Unknown),
    ("sha1", "sha1", true, Kind::String),
    ("singleOrNone", "singleOrNone", false, Kind::Unknown),
    ("stringAsset", "stringAsset", true, Kind::Unknown),
    ("toBase64", "toBase64", true, Kind::String),
    ("toJSON", "toJSON", false, Kind::String),
];

/// The most numbers that PCL's `range` returns.
const MAX_RANGE: i64 = 1024;

impl Translator<'_> {
    pub(super) fn function(&mut self, call: &FuncCall, expected: &Ty) -> Result<Term> {
        if let Some(term) = self.remote_call(call, None)? {
            return Ok(term);
        }

        let name = call.name.name.as_str();
        if call.name.is_namespaced() {
            return Err(self.unsupported(call, "a function with a namespace"));
        }

        let mut arguments: Vec<_> = call.args.iter().collect();
        if call.args.expand_final() {
            match (arguments.pop(), name) {
                (Some(Expression::Array(items)), _) => arguments.extend(items),
                (Some(list), "min" | "max") => return self.extremum(name, &arguments, Some(list)),
                _ => return Err(self.unsupported(call, &format!("`...` in a call of `{name}`"))),
            }
        }

        if name == "notImplemented" && !rejects_config(call) {
            let placeholder =
                warning(self.span(call), "the source has a placeholder, which fails when the program runs");
            self.request.diagnostics.report(placeholder.help("replace `fn::pulumi:notImplemented` with a value"));
        }

        Ok(match (name, arguments.as_slice()) {
            ("cwd" | "organization" | "project" | "rootDirectory" | "stack", []) => {
                Term::Path(format!("pulumi.{name}"), Kind::String)
            }
            ("secret" | "unsecret", [value]) => {
                let value = self.expr(value, expected)?;
                let kind = value.kind();
                Term::call(name, value, kind)
            }
            ("join", [separator, list]) => {
                if let Some(text) = self.joined_lines(call)? {
                    return Ok(text);
                }
                let arguments = [self.expr(separator, &Ty::String)?, self.expr(list, &Ty::String.list())?];
                Term::call(name, Term::list(arguments), Kind::String)
            }
            ("split", [_, _]) => Term::call(name, self.arguments(&arguments, &Ty::String)?, Kind::Unknown),
            ("range", [_] | [_, _]) => self.range(&arguments)?,
            ("element", [list, position]) => {
                let length = list.as_array().map(|items| items.len()).filter(|length| *length > 0);
                let (list, position) = (self.expr(list, &Ty::Any)?, self.expr(position, &Ty::Number)?);
                // The index wraps around, so `fn::select` only fits where it is known to be in the list.
                match (position.integer(), length) {
                    (Some(index), Some(length)) => select(index.rem_euclid(length as i64), list),
                    (Some(0), None) => select(0, list),
                    _ => Term::call("pulumi:element", Term::list([list, position]), Kind::Unknown),
                }
            }
            ("min" | "max", [_, ..]) => self.extremum(name, &arguments, None)?,
            ("lookup", [map, key]) => self.read_key(map, None, key, call)?,
            ("lookup", [map, key, default]) => {
                let (map, key) = (self.expr(map, &Ty::Any)?, self.expr(key, &Ty::String)?);
                let default = self.in_place(|it| it.expr(default, expected))?;
                Term::call("pulumi:lookup", Term::list([map, key, default]), Kind::Unknown)
            }
            ("getOutput", [stack, key]) => self.read_key(stack, Some("outputs"), key, call)?,
            ("can", [attempt]) => Term::call("pulumi:can", self.attempt(attempt, &Ty::Any)?, Kind::Boolean),
            ("try", [only]) => self.expr(only, expected)?,
            // That fallback fails too, and the attempt's own error says more.
            ("try", [attempt, Expression::FuncCall(fallback)]) if rejects_config(fallback) => {
                self.expr(attempt, expected)?
            }
            ("try", [attempts @ .., last]) => {
                let mut terms = attempts.iter().map(|it| self.attempt(it, expected)).collect::<Result<Vec<_>>>()?;
                terms.push(self.in_place(|it| it.expr(last, expected))?);
                Term::call("pulumi:try", Term::list(terms), Kind::Unknown)
            }
            _ => match (UNARY.iter().find(|(known, ..)| *known == name), arguments.as_slice()) {
                (Some((_, name, takes_string, result)), [argument]) => {
                    Term::call(name, self.expr(argument, if *takes_string { &Ty::String } else { &Ty::Any })?, *result)
                }
                _ => {
                    let count = arguments.len();
                    let plural = if count == 1 { "" } else { "s" };
                    return Err(self.unsupported(call, &format!("`{name}` with {count} argument{plural}")));
                }
            },
        })
    }

    fn arguments(&mut self, arguments: &[&Expression], expected: &Ty) -> Result<Term> {
        Ok(Term::list(arguments.iter().map(|argument| self.expr(argument, expected)).collect::<Result<Vec<_>>>()?))
    }

    /// PCL counts down if the end is below the start, which `fn::pulumi:range` rejects.
    fn range(&mut self, bounds: &[&Expression]) -> Result<Term> {
        let mut bounds = bounds.iter().map(|bound| self.expr(bound, &Ty::Number)).collect::<Result<Vec<_>>>()?;
        let start = if bounds.len() == 2 { bounds[0].integer() } else { Some(0) };
        if let Some((start, end)) = start.zip(bounds.last().and_then(Term::integer))
            && (1..=MAX_RANGE).contains(&start.saturating_sub(end))
        {
            return Ok(Term::list((end + 1..=start).rev().map(|number| Term::number(number as f64))));
        }
        let argument = if bounds.len() == 1 { bounds.swap_remove(0) } else { Term::list(bounds) };
        Ok(Term::call("pulumi:range", argument, Kind::Unknown))
    }

    /// Translates `min` or `max` of `numbers` and of the items of `expanded`.
    fn extremum(&mut self, name: &str, numbers: &[&Expression], expanded: Option<&Expression>) -> Result<Term> {
        let name = format!("pulumi:{name}");
        let mut operands = numbers.iter().map(|number| self.expr(number, &Ty::Number)).collect::<Result<Vec<_>>>()?;
        if let Some(list) = expanded {
            let of_list = Term::call(&name, self.expr(list, &Ty::Number.list())?, Kind::Number);
            if operands.is_empty() {
                return Ok(of_list);
            }
            operands.push(of_list);
        }
        Ok(Term::call(&name, Term::list(operands), Kind::Number))
    }

    /// Translates `value.attribute[key]`, which is null if the key is missing, except inside `try` and `can`.
    fn read_key(
        &mut self,
        value: &Expression,
        attribute: Option<&str>,
        key: &Expression,
        call: &FuncCall,
    ) -> Result<Term> {
        let (mut value, mut keys) = (self.expr(value, &Ty::Any)?, Vec::new());
        if let Some(attribute) = attribute {
            value = self.step(value, &mut keys, Term::Text(attribute.to_owned()), false, call);
        }
        let key = self.expr(key, &Ty::String)?;
        value = self.step(value, &mut keys, key, true, call);
        Ok(index(value, keys))
    }

    fn attempt(&mut self, attempt: &Expression, expected: &Ty) -> Result<Term> {
        let guarded = std::mem::replace(&mut self.guarded, true);
        let term = self.in_place(|it| it.expr(attempt, expected));
        self.guarded = guarded;
        term
    }
}

fn select(index: i64, list: Term) -> Term {
    Term::call("select", Term::list([Term::number(index as f64), list]), Kind::Unknown)
}

/// Whether a call is a `notImplemented` that rejects a value, instead of marking a place to edit.
fn rejects_config(call: &FuncCall) -> bool {
    let has_note = matches!(call.args.get(0), Some(Expression::String(note)) if note.starts_with(INVALID_CONFIG));
    has_note && call.name.name.as_str() == "notImplemented"
}
