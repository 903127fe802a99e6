//! Built-in functions. A result has the marks of everything in the arguments, and is unknown if any part is.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use unicode_segmentation::UnicodeSegmentation as _;
use value::{Archive, ArchiveMember, Asset, Value};

use super::effects::{FilePath, Outcome};
use super::operand::Operand;
use super::size::Size;
use super::{Evaluator, access, format};
use crate::ast::{Builtin, Expr, ExprKind};
use crate::diagnostic::{Result, error};
use crate::marks::{Marks, UNKNOWN};

impl Evaluator<'_> {
    pub(super) async fn call(&self, builtin: Builtin, arguments: &[Expr]) -> Outcome<Value> {
        let mut marks = Marks::default();
        let values: Vec<_> = self.list(arguments).await?.iter().map(|value| marks.flatten(value)).collect();
        marks.secret = builtin == Builtin::Secret || (marks.secret && builtin != Builtin::Unsecret);
        if marks.unknown {
            return Ok(marks.apply(UNKNOWN));
        }
        // The parser guarantees the number of arguments.
        let operand = |index: usize| Operand::new(&values[index], arguments[index].span);
        let first = operand(0);
        let file = || {
            let constant = matches!(arguments[0].kind, ExprKind::Literal(_));
            self.ctx.files.read(&FilePath { text: first.string()?, span: first.span, constant, secret: marks.secret })
        };
        let result = match builtin {
            Builtin::AssetArchive => asset_archive(first)?,
            Builtin::FileArchive => Archive::path(first.string()?).into(),
            Builtin::FileAsset => Asset::path(first.string()?).into(),
            Builtin::FileBase64 => BASE64_STANDARD.encode(file()?).into(),
            Builtin::FileBase64Sha256 => BASE64_STANDARD.encode(<sha2::Sha256 as sha2::Digest>::digest(file()?)).into(),
            Builtin::FromBase64 => from_base64(first)?,
            Builtin::Join => join(first, operand(1))?,
            Builtin::Length => Value::Number(length(first)? as f64),
            Builtin::Max => extremum(first, f64::max)?,
            Builtin::Min => extremum(first, f64::min)?,
            Builtin::ReadFile => utf8(file()?, first, "use `fn::filebase64` for binary files")?,
            Builtin::RemoteArchive => Archive::uri(first.string()?).into(),
            Builtin::RemoteAsset => Asset::uri(first.string()?).into(),
            Builtin::ResourceName => first.urn()?.name().into(),
            Builtin::ResourceType => first.urn()?.type_token().into(),
            Builtin::Secret | Builtin::Unsecret => first.value.clone(),
            Builtin::Select => select(first, operand(1))?,
            Builtin::Sha1 => format!("{:x}", <sha1::Sha1 as sha1::Digest>::digest(first.bytes()?)).into(),
            Builtin::SingleOrNone => single_or_none(first)?,
            Builtin::Split => split(first.string()?, operand(1))?,
            Builtin::StackReference => Box::pin(self.stack_output(first, operand(1).string()?)).await?,
            Builtin::StringAsset => Asset::text(first.string()?).into(),
            Builtin::ToBase64 => BASE64_STANDARD.encode(first.bytes()?).into(),
            Builtin::ToJson => format::json(first)?.into(),
        };
        Ok(marks.apply(result))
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

fn join(delimiter: Operand<'_>, list: Operand<'_>) -> Result<Value> {
    let delimiter = if delimiter.value.is_null() { "" } else { delimiter.string()? };
    let items =
        list.strings().map_err(|cause| cause.help("`fn::join` takes a list of strings; put numbers in quotes"))?;
    Size::default().reserve(0, delimiter.len().saturating_mul(items.len()), list.span)?;
    Ok(items.join(delimiter).into())
}

/// An empty delimiter splits into characters.
fn split(delimiter: &str, text: Operand<'_>) -> Result<Value> {
    let parts = text.string()?.split(delimiter).filter(|part| !(delimiter.is_empty() && part.is_empty()));
    Size::default().reserve(parts.clone().count(), 0, text.span)?;
    Ok(parts.map(Value::from).collect())
}

fn select(index: Operand<'_>, list: Operand<'_>) -> Result<Value> {
    let position = index.value.as_number().filter(|number| *number >= 0.0 && number.fract() == 0.0);
    let position = position.ok_or_else(|| error(index.span, "the index must be a non-negative integer"))?;
    access::item(list.list()?, position as usize, index.span).cloned()
}

fn length(operand: Operand<'_>) -> Result<usize> {
    match operand.value {
        Value::Array(items) => Ok(items.len()),
        Value::Object(fields) => Ok(fields.len()),
        Value::String(text) => Ok(text.graphemes(true).count()),
        _ => Err(operand.expected("a list, object or string")),
    }
}

fn extremum(list: Operand<'_>, pick: fn(f64, f64) -> f64) -> Result<Value> {
    let numbers = list.items()?.map(|item| item.value.as_number().ok_or_else(|| item.expected("a number")));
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
