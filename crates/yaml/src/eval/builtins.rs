//! Built-in functions. A result has the marks of everything in the arguments, and is unknown if any part is.
//! `fn::secret` and `fn::unsecret` add or remove a mark, and `fn::stackReference` adds those of the output it reads.
//!
//! That is the reference host's rule. With loops it would tie each instance to all others, as in a selection from the
//! IDs of all subnets. So in a program with extensions, a function that does not read the items passes on only their
//! secrecy.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use unicode_segmentation::UnicodeSegmentation as _;
use value::{Archive, ArchiveMember, Asset, Value};

use super::effects::{Failure, FilePath, Outcome};
use super::operand::Operand;
use super::shared::{Kind, Shared};
use super::size::Size;
use super::{Evaluator, budget, collections, format};
use crate::ast::{Builtin, Expr, ExprKind};
use crate::check::signatures;
use crate::diagnostic::{Result, error};
use crate::marks::{Marks, UNKNOWN};

impl Evaluator<'_> {
    pub(super) async fn call(&self, builtin: Builtin, arguments: &[Expr]) -> Outcome<Shared> {
        let mut marks = Marks::default();
        let mut shared = self.list(arguments).await?;
        // The parser guarantees the number of arguments.
        let skips_items = matches!(builtin, Builtin::Secret | Builtin::Select | Builtin::Unsecret)
            || (builtin == Builtin::Length && shared[0].unmarked().leaf().is_none());
        if !(skips_items && self.registry.is_extended) {
            shared = shared.iter().map(|value| value.flatten(&mut marks)).collect();
        }
        marks.secret |= builtin == Builtin::Secret || shared.iter().any(|value| value.contents().secret);
        marks.secret &= builtin != Builtin::Unsecret;
        marks.typed |= shared.iter().any(|value| value.contents().typed);
        if marks.unknown {
            return Ok(Shared::unknown().marked(marks));
        }

        let mut values = Vec::new();
        for ((value, ty), expr) in shared.iter().zip(signatures::builtin(builtin).0).zip(arguments) {
            values.push(if skips_items { Value::Null } else { self.read_as(value, &ty, expr.span) });
        }
        let operand = |index: usize| Operand::new(&values[index], arguments[index].span);
        let first = operand(0);
        let file = || {
            let constant = matches!(arguments[0].kind, ExprKind::Literal(_));
            let path = FilePath { text: first.string()?, span: first.span, constant, secret: marks.secret };
            self.ctx.files.read(&path).inspect(|bytes| budget::spend(0, bytes.len())).map_err(Failure::Fatal)
        };

        let result = match builtin {
            Builtin::AssetArchive => asset_archive(first)?,
            Builtin::FileArchive => Archive::path(first.string()?).into(),
            Builtin::FileAsset => Asset::path(first.string()?).into(),
            Builtin::FileBase64 => BASE64_STANDARD.encode(file()?).into(),
            Builtin::FileBase64Sha256 => BASE64_STANDARD.encode(<sha2::Sha256 as sha2::Digest>::digest(file()?)).into(),
            Builtin::FromBase64 => from_base64(first)?,
            Builtin::Join => join(first, operand(1))?,
            Builtin::Length if skips_items => count(&shared[0], &mut marks),
            Builtin::Length => Value::Number(length(first)? as f64),
            Builtin::Max => extremum(first, f64::max)?,
            Builtin::Min => extremum(first, f64::min)?,
            Builtin::ReadFile => utf8(file()?, first, "use `fn::filebase64` for binary files")?,
            Builtin::RemoteArchive => Archive::uri(first.string()?).into(),
            Builtin::RemoteAsset => Asset::uri(first.string()?).into(),
            Builtin::ResourceName => first.urn()?.name().into(),
            Builtin::ResourceType => first.urn()?.type_token().into(),
            Builtin::Secret | Builtin::Unsecret => return Ok(shared[0].revealed().marked(marks)),
            Builtin::Select => {
                let item = collections::select(&shared[0], &shared[1], [first.span, arguments[1].span])?;
                return Ok(item.revealed().marked(marks));
            }
            Builtin::Sha1 => hex::encode(<sha1::Sha1 as sha1::Digest>::digest(first.bytes()?)).into(),
            Builtin::SingleOrNone => single_or_none(first)?,
            Builtin::Split => split(first.string()?, operand(1))?,
            Builtin::StackReference => Box::pin(self.stack_output(first, operand(1).string()?)).await?,
            Builtin::StringAsset => Asset::text(first.string()?).into(),
            Builtin::ToBase64 => BASE64_STANDARD.encode(first.bytes()?).into(),
            Builtin::ToJson => format::json(first)?.into(),
        };
        Ok(Shared::from(result).marked(marks))
    }
}

fn asset_archive(members: Operand<'_>) -> Result<Value> {
    let members = members.fields()?.map(|(name, member)| match member.value {
        Value::Asset(asset) => Ok((name.to_owned(), ArchiveMember::Asset((**asset).clone()))),
        Value::Archive(archive) => Ok((name.to_owned(), ArchiveMember::Archive((**archive).clone()))),
        _ => Err(member.expected("an asset or archive")),
    });
    Ok(Archive::members(members.collect::<Result<Vec<_>>>()?).into())
}

fn from_base64(encoded: Operand<'_>) -> Result<Value> {
    let invalid = |_| error(encoded.span, "invalid base64").help("use the standard alphabet, with `=` padding");
    let bytes = BASE64_STANDARD.decode(encoded.string()?.replace(['\r', '\n'], "")).map_err(invalid)?;
    utf8(bytes, encoded, "keep binary data in base64")
}

fn utf8(bytes: Vec<u8>, origin: Operand<'_>, help: &str) -> Result<Value> {
    String::from_utf8(bytes).map(Value::from).map_err(|_| error(origin.span, "the content is not UTF-8").help(help))
}

fn join(delimiter: Operand<'_>, list: Operand<'_>) -> Outcome<Value> {
    let delimiter = if delimiter.value.is_null() { "" } else { delimiter.string()? };
    let items =
        list.strings().map_err(|cause| cause.help("`fn::join` takes a list of strings; put numbers in quotes"))?;
    Size::default().check_limits(0, delimiter.len().saturating_mul(items.len()), list.span)?;
    Ok(items.join(delimiter).into())
}

/// An empty delimiter splits into characters.
fn split(delimiter: &str, text: Operand<'_>) -> Outcome<Value> {
    let parts = text.string()?.split(delimiter).filter(|part| !(delimiter.is_empty() && part.is_empty()));
    Size::default().check_limits(parts.clone().count(), 0, text.span)?;
    Ok(parts.map(Value::from).collect())
}

/// Counts the items of a list or object.
fn count(value: &Shared, marks: &mut Marks) -> Value {
    let value = value.peel(marks);
    let count = match value.kind() {
        Kind::List(items) => items.len(),
        // A provider's preview of an object may lack properties that the real object will have.
        Kind::Object(fields) if !value.contents().unknown || marks.dependencies.is_empty() => fields.len(),
        _ => return UNKNOWN,
    };
    Value::Number(count as f64)
}

fn length(text: Operand<'_>) -> Result<usize> {
    let length = text.value.as_str().map(|text| text.graphemes(true).count());
    length.ok_or_else(|| text.expected("a list, object or string"))
}

fn extremum(list: Operand<'_>, pick: fn(f64, f64) -> f64) -> Result<Value> {
    let numbers = list.items()?.map(Operand::number);
    let picked = numbers.collect::<Result<Vec<_>>>()?.into_iter().reduce(pick);
    picked.map(Value::Number).ok_or_else(|| error(list.span, "expected at least one number, found an empty list"))
}

fn single_or_none(list: Operand<'_>) -> Result<Value> {
    match list.list()? {
        [] => Ok(Value::Null),
        [single] => Ok(single.clone()),
        items => {
            let too_many = error(list.span, format!("expected at most one item, found {}", items.len()));
            Err(too_many.help("use `fn::select` to pick one"))
        }
    }
}
