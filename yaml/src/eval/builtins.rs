//! Built-in functions. A result has the marks of everything in the arguments, and is unknown if any part is.
//! `fn::secret` and `fn::unsecret` add or remove a mark, and `fn::stackReference` adds those of the output it reads.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use unicode_segmentation::UnicodeSegmentation as _;
use value::{Archive, ArchiveMember, Asset, Value};

use super::effects::{Failure, FilePath, Outcome};
use super::operand::Operand;
use super::shared::{Kind, Shared};
use super::size::Size;
use super::{Evaluator, access, format};
use crate::ast::{Builtin, Expr, ExprKind};
use crate::check::signatures;
use crate::diagnostic::{Result, Span, error};
use crate::marks::Marks;

impl Evaluator<'_> {
    pub(super) async fn call(&self, builtin: Builtin, arguments: &[Expr]) -> Outcome<Shared> {
        let mut marks = Marks::default();
        let shared: Vec<_> = self.list(arguments).await?.iter().map(|value| value.flatten(&mut marks)).collect();
        marks.secret = builtin == Builtin::Secret || (marks.secret && builtin != Builtin::Unsecret);
        if marks.unknown {
            return Ok(Shared::unknown().marked(marks));
        }
        // The parser guarantees the number of arguments. Functions that only pass them on or count them need no copy.
        let needs_no_copy = matches!(builtin, Builtin::Secret | Builtin::Select | Builtin::Unsecret)
            || (builtin == Builtin::Length && shared[0].leaf().is_none());
        let mut values = Vec::new();
        for ((value, ty), expr) in shared.iter().zip(signatures::builtin(builtin).0).zip(arguments) {
            values.push(if needs_no_copy { Value::Null } else { self.read_as(value, &ty, expr.span) });
        }
        let operand = |index: usize| Operand::new(&values[index], arguments[index].span);
        let first = operand(0);
        let file = || {
            let constant = matches!(arguments[0].kind, ExprKind::Literal(_));
            let path = FilePath { text: first.string()?, span: first.span, constant, secret: marks.secret };
            self.ctx.files.read(&path).map_err(Failure::Fatal)
        };
        let result = match builtin {
            Builtin::AssetArchive => asset_archive(first)?,
            Builtin::FileArchive => Archive::path(first.string()?).into(),
            Builtin::FileAsset => Asset::path(first.string()?).into(),
            Builtin::FileBase64 => BASE64_STANDARD.encode(file()?).into(),
            Builtin::FileBase64Sha256 => BASE64_STANDARD.encode(<sha2::Sha256 as sha2::Digest>::digest(file()?)).into(),
            Builtin::FromBase64 => from_base64(first)?,
            Builtin::Join => join(first, operand(1))?,
            Builtin::Length => Value::Number(length(&shared[0], first.span)? as f64),
            Builtin::Max => extremum(first, f64::max)?,
            Builtin::Min => extremum(first, f64::min)?,
            Builtin::ReadFile => utf8(file()?, first, "use `fn::filebase64` for binary files")?,
            Builtin::RemoteArchive => Archive::uri(first.string()?).into(),
            Builtin::RemoteAsset => Asset::uri(first.string()?).into(),
            Builtin::ResourceName => first.urn()?.name().into(),
            Builtin::ResourceType => first.urn()?.type_token().into(),
            Builtin::Secret | Builtin::Unsecret => return Ok(shared[0].marked(marks)),
            Builtin::Select => return Ok(select(&shared, arguments)?.marked(marks)),
            Builtin::Sha1 => format!("{:x}", <sha1::Sha1 as sha1::Digest>::digest(first.bytes()?)).into(),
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

fn select<'v>(values: &'v [Shared], arguments: &[Expr]) -> Result<&'v Shared> {
    let (index, list, span) = (values[0].structured(), values[1].structured(), arguments[0].span);
    let index = index.leaf().and_then(Value::as_number).filter(|number| *number >= 0.0 && number.fract() == 0.0);
    let index = index.ok_or_else(|| error(span, "the index must be a non-negative integer"))?;
    let Kind::List(items) = list.kind() else { return Err(list.expected("a list", arguments[1].span)) };
    items.get(index as usize).ok_or_else(|| access::missing(list, span, None))
}

fn length(value: &Shared, span: Span) -> Result<usize> {
    match value.kind() {
        Kind::List(items) => Ok(items.len()),
        Kind::Object(fields) => Ok(fields.len()),
        Kind::Leaf(Value::String(text)) => Ok(text.graphemes(true).count()),
        _ => Err(value.expected("a list, object or string", span)),
    }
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
