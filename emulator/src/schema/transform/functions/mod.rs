//! The JSONata built-in functions that published schemas use.

mod strings;

use serde_json::{Value, json};

use super::evaluate::Evaluation;
use super::operand::{Evaluated, Operand, from_number, number};
use super::regex::Regex;

/// Each function, and when the context value becomes its first argument.
const BUILT_INS: [(&str, Input); 22] = [
    ("contains", Input::String(1)),
    ("count", Input::Never),
    ("exists", Input::Never),
    ("floor", Input::Any),
    ("formatBase", Input::Never),
    ("join", Input::Never),
    ("lookup", Input::Never),
    ("lowercase", Input::Any),
    ("map", Input::Never),
    ("match", Input::String(1)),
    ("number", Input::Any),
    ("pad", Input::String(1)),
    ("power", Input::Never),
    ("replace", Input::String(2)),
    ("split", Input::String(1)),
    ("string", Input::Any),
    ("substring", Input::String(1)),
    ("substringAfter", Input::String(1)),
    ("substringBefore", Input::String(1)),
    ("sum", Input::Never),
    ("trim", Input::Any),
    ("uppercase", Input::Any),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Input {
    Never,
    /// When there is no argument.
    Any,
    /// When the first argument is data other than a string, or there are at most this many arguments.
    String(usize),
}

pub(super) fn is_known(name: &str) -> bool {
    BUILT_INS.iter().any(|(known, _)| *known == name)
}

/// Calls a built-in function. `pattern` is the index and value of a regular expression argument.
pub(super) fn call<'e>(
    evaluation: &Evaluation<'e>,
    name: &str,
    mut given: Vec<Operand<'e>>,
    pattern: Option<(usize, &Regex)>,
    input: &Operand<'e>,
) -> Evaluated<'e> {
    let takes = BUILT_INS.iter().find(|(known, _)| *known == name).map_or(Input::Never, |(_, takes)| *takes);
    let is_text = |argument: &Operand<'e>| argument.data().is_none_or(Value::is_string);
    let mut pattern = pattern;
    let uses_context = match takes {
        Input::Never => false,
        Input::Any => given.is_empty(),
        Input::String(others) => {
            given.len() <= others && pattern.is_none_or(|(at, _)| at < others)
                || given.first().is_some_and(|first| !is_text(first))
        }
    };
    if uses_context {
        given.insert(0, input.clone());
        pattern = pattern.map(|(at, regex)| (at + 1, regex));
    }

    let regex = |at: usize| pattern.filter(|(position, _)| *position == at).map(|(_, regex)| regex);
    let arguments = Arguments { evaluation, name, given };
    match name {
        "exists" => Ok(Value::Bool(!matches!(arguments.get(0), Operand::Undefined)).into()),
        "count" => Ok(json!(arguments.get(0).items().len()).into()),
        "sum" => {
            let Operand::Data(_) = arguments.get(0) else { return Ok(Operand::Undefined) };
            let mut sum = 0.0;
            for item in arguments.get(0).items() {
                sum += number(&item)?.unwrap_or_default();
            }
            from_number(sum)
        }
        "lookup" => {
            let Some(key) = arguments.text(1)? else { return Ok(Operand::Undefined) };
            evaluation.field(&key, &arguments.get(0))
        }
        "map" => {
            let (values, function) = (arguments.get(0), arguments.get(1));
            let mut results = Vec::new();
            for (index, item) in values.items().into_iter().enumerate() {
                results.push(evaluation.apply(&function, &[item, json!(index).into(), values.clone()], input)?);
            }
            evaluation.sequence(results)
        }
        "number" => to_number(&arguments.get(0)),
        "string" => match arguments.get(0) {
            Operand::Undefined => Ok(Operand::Undefined),
            value => arguments.allocate(stringify(&value)),
        },
        "floor" => match number(&arguments.get(0))? {
            Some(number) => from_number(number.floor()),
            None => Ok(Operand::Undefined),
        },
        "power" => match (number(&arguments.get(0))?, number(&arguments.get(1))?) {
            (Some(base), Some(exponent)) => from_number(base.powf(exponent)),
            _ => Ok(Operand::Undefined),
        },
        "formatBase" => match number(&arguments.get(0))? {
            Some(value) => arguments.allocate(in_base(value, number(&arguments.get(1))?.unwrap_or(10.0))?),
            None => Ok(Operand::Undefined),
        },
        "join" => strings::join(&arguments),
        _ => match arguments.text(0)? {
            None => Ok(Operand::Undefined),
            Some(text) => strings::call(&arguments, &text, regex(1)),
        },
    }
}

struct Arguments<'v, 'e> {
    evaluation: &'v Evaluation<'e>,
    name: &'v str,
    given: Vec<Operand<'e>>,
}

impl<'e> Arguments<'_, 'e> {
    fn get(&self, index: usize) -> Operand<'e> {
        self.given.get(index).cloned().unwrap_or(Operand::Undefined)
    }

    /// Returns a string argument, or `None` if it is undefined.
    fn text(&self, index: usize) -> Result<Option<String>, String> {
        match self.get(index) {
            Operand::Undefined => Ok(None),
            Operand::Data(value) => match &*value {
                Value::String(text) => Ok(Some(text.clone())),
                _ => Err(format!("${} expects a string", self.name)),
            },
            Operand::Function(_) => Err(format!("${} expects a string", self.name)),
        }
    }

    fn count(&self, index: usize) -> Result<Option<usize>, String> {
        match number(&self.get(index))? {
            None => Ok(None),
            Some(count) if count >= 0.0 => Ok(Some(count as usize)),
            Some(_) => Err(format!("${} expects a non-negative number", self.name)),
        }
    }

    fn allocate(&self, text: String) -> Evaluated<'e> {
        self.evaluation.charge(text.len() + 1)?;
        Ok(Value::String(text).into())
    }
}

/// Converts a value to a string. Undefined becomes empty.
pub(super) fn stringify(value: &Operand<'_>) -> String {
    match value.data() {
        None => String::new(),
        Some(Value::String(text)) => text.clone(),
        Some(value) => value.to_string(),
    }
}

fn to_number<'e>(value: &Operand<'e>) -> Evaluated<'e> {
    match value {
        Operand::Undefined => Ok(Operand::Undefined),
        Operand::Data(data) => match &**data {
            Value::Number(_) => Ok(value.clone()),
            Value::Bool(boolean) => from_number(f64::from(u8::from(*boolean))),
            Value::String(text) => {
                let is_plain = text.bytes().all(|byte| byte.is_ascii_digit() || b"+-.eE".contains(&byte));
                let parsed = text.parse::<f64>().ok().filter(|_| is_plain);
                from_number(parsed.ok_or("$number expects a numeric string")?)
            }
            _ => Err("$number expects a number or a string".to_owned()),
        },
        Operand::Function(_) => Err("$number expects a number or a string".to_owned()),
    }
}

/// Rounds a number and formats it in a base from 2 to 36.
fn in_base(number: f64, base: f64) -> Result<String, String> {
    if !(2.0..=36.0).contains(&base) || number.abs() >= 9e15 {
        return Err("$formatBase expects a number below 9e15 and a base from 2 to 36".to_owned());
    }
    let (base, mut rest) = (base as u64, number.round().abs() as u64);
    let mut digits = Vec::new();
    loop {
        digits.push(char::from_digit((rest % base) as u32, base as u32).unwrap_or('0'));
        rest /= base;
        if rest == 0 {
            break;
        }
    }
    if number.round() < 0.0 {
        digits.push('-');
    }
    Ok(digits.iter().rev().collect())
}
