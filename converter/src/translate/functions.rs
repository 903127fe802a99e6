//! Translates intrinsic functions.

use super::program::Translator;
use super::shape::Shape;
use crate::diagnostic::{error, suggest};
use crate::pcl::{self, Term};
use crate::template::{DynamicReference, Expr, ExprKind};

/// The longest name of a variable that is derived from a value.
const MAX_DERIVED_NAME: usize = 40;

impl<'a> Translator<'a> {
    /// Translates a value that is not known before the deployment. Pulumi converts scalars to the type of a property.
    pub(super) fn computed(&mut self, expr: &'a Expr, shape: &Shape) -> Term {
        match &expr.kind {
            ExprKind::Parameter(name) => self.parameter(name, shape),
            ExprKind::Pseudo(pseudo) => self.pseudo(*pseudo, &expr.at),
            ExprKind::Ref(name) => self.physical_id(name, &expr.at),
            ExprKind::Attribute(name, attribute) => self.attribute(name, attribute, shape, &expr.at),
            ExprKind::Item => Term::name("range").attribute("value"),
            ExprKind::Concat(parts) => {
                let mut terms = Vec::new();
                for part in parts {
                    terms.push(part.constant().map_or_else(|| self.string(part), Term::string));
                }
                pcl::text(terms)
            }
            ExprKind::Join(separator, list) => {
                Term::Call("join", vec![pcl::text(vec![Term::string(separator)]), self.value(list, &Shape::strings())])
            }
            ExprKind::Split(separator, text) => match text.constant().filter(|_| !separator.is_empty()) {
                Some(text) => Term::List(text.split(separator).map(|it| pcl::text(vec![Term::string(it)])).collect()),
                None => Term::Call("split", vec![pcl::text(vec![Term::string(separator)]), self.string(text)]),
            },
            ExprKind::Select { index, list } => {
                let item = if matches!(list.kind, ExprKind::List(_)) { shape.clone() } else { Shape::String };
                self.value(list, &Shape::List(Box::new(item))).index(self.value(index, &Shape::Integer))
            }
            ExprKind::FindInMap { mapping, keys, default } => {
                self.find_in_map(mapping, keys, default.as_deref(), shape)
            }
            ExprKind::Base64(text) => Term::Call("toBase64", vec![self.string(text)]),
            ExprKind::Length(list) => Term::Call("length", vec![self.value(list, &Shape::Any)]),
            ExprKind::ToJsonString(value) => Term::Call("toJSON", vec![self.value(value, &Shape::Any)]),
            ExprKind::Cidr(arguments) => {
                let [block, count, bits] = &**arguments;
                let arguments = vec![
                    ("ipBlock", self.string(block)),
                    ("count", self.value(count, &Shape::Integer)),
                    ("cidrBits", self.value(bits, &Shape::Integer)),
                ];
                self.share("subnetBlocks", Term::invoke("cidr", arguments, "subnets"))
            }
            ExprKind::GetAzs(region) => self.availability_zones(region),
            ExprKind::ImportValue(name) => {
                let call = Term::invoke("importValue", vec![("name", self.string(name))], "value");
                self.share(&format!("imported {}", last_words(name)), call)
            }
            ExprKind::Dynamic(reference) => match &**reference {
                DynamicReference::Parameter { name, is_secure } => {
                    let value = Term::invoke("getSsmParameterString", vec![("name", self.string(name))], "value");
                    self.share(&last_words(name), if *is_secure { Term::Call("secret", vec![value]) } else { value })
                }
                DynamicReference::Secret { id, selector } => self.secret(id, selector, &expr.at),
            },
            ExprKind::Placeholder(note) => Term::placeholder(note),
            ExprKind::NoValue
            | ExprKind::Null
            | ExprKind::Boolean(_)
            | ExprKind::Number(_)
            | ExprKind::String(_)
            | ExprKind::List(_)
            | ExprKind::Object(_)
            | ExprKind::If { .. } => self.value(expr, shape),
        }
    }

    pub(super) fn string(&mut self, expr: &'a Expr) -> Term {
        self.value(expr, &Shape::String)
    }

    fn availability_zones(&mut self, region: &'a Expr) -> Term {
        if region.constant() == Some("") || matches!(region.kind, ExprKind::Pseudo(crate::template::Pseudo::Region)) {
            return self.share_constant("availabilityZones", Term::invoke("getAzs", Vec::new(), "azs"));
        }
        let call = Term::invoke("getAzs", vec![("region", self.string(region))], "azs");
        self.share(&format!("{} zones", last_words(region)), call)
    }

    fn find_in_map(&mut self, mapping: &'a str, keys: &'a [Expr; 2], default: Option<&'a Expr>, shape: &Shape) -> Term {
        let Some(variable) = self.mappings.get_mut(mapping) else { return Term::Null };
        if let [Some(first), Some(second)] = keys.each_ref().map(Expr::constant) {
            let row = entry(variable.source, first);
            if let Some(value) = row.and_then(|row| entry(row, second)).or(default) {
                return self.value(value, shape);
            }
            let (key, searched) = row.map_or((first, variable.source), |row| (second, row));
            let help =
                suggest(key, entries(searched).iter().map(|(key, _)| key.as_str()), "add it, or correct the key");
            self.diagnostics.report(error(&keys[0].at, format!("the mapping `{mapping}` has no key `{key}`"), help));
            return Term::Null;
        }
        variable.is_used = true;
        let table = Term::name(&variable.name);
        let [first, second] = keys.each_ref().map(|key| self.string(key));
        let value = table.index(first).index(second);
        match default {
            Some(default) => Term::Call("try", vec![value, self.value(default, shape)]),
            None => value,
        }
    }
}

pub(super) fn entries(object: &Expr) -> &[(String, Expr)] {
    if let ExprKind::Object(entries) = &object.kind { entries } else { &[] }
}

fn entry<'e>(object: &'e Expr, key: &str) -> Option<&'e Expr> {
    entries(object).iter().find(|(name, _)| name == key).map(|(_, value)| value)
}

/// Derives the name of a variable from the end of a name: `/app/db/password` gives `app db password`.
pub(super) fn last_words(name: &Expr) -> String {
    let text = name.to_string().replace("AWS::", "");
    let mut length = 0;
    let words = text.rsplit(|it: char| !it.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let mut words: Vec<_> = words
        .map(super::names::without_hash)
        .take_while(|word| {
            let is_first = length == 0;
            length += word.len();
            is_first || length <= MAX_DERIVED_NAME
        })
        .collect();
    words.reverse();
    words.join(" ")
}
