//! Translates intrinsic functions.

use std::collections::BTreeSet;

use super::config::truth;
use super::names::config_key;
use super::program::Translator;
use super::shape::Shape;
use crate::diagnostic::{error, suggest};
use crate::pcl::{self, Operator, Term};
use crate::template::{DynamicReference, Expr, ExprKind, Pseudo};

/// The most letters and digits that `last_words` takes, unless the last word alone is longer.
const MAX_DERIVED_NAME: usize = 40;

impl<'a> Translator<'a> {
    /// Translates a reference or a function. Pulumi converts scalars to the type of a property.
    pub(super) fn computed(&mut self, expr: &'a Expr, shape: &Shape) -> Term {
        match &expr.kind {
            ExprKind::Parameter(name) => self.parameter(name, shape),
            ExprKind::Pseudo(pseudo) => self.pseudo(*pseudo, &expr.at),
            ExprKind::Ref(name) => self.physical_id(name, &expr.at),
            ExprKind::Attribute(name, attribute) => self.attribute(name, attribute, shape, &expr.at),
            ExprKind::ComputedAttribute(name, attribute) => self.computed_attribute(name, attribute),
            ExprKind::Item => Term::name("range").attribute("key"),
            ExprKind::Concat(parts) => self.concat(parts),
            ExprKind::Join(separator, list) => {
                let list = self.exact_list(list, &Shape::String);
                list.in_branches(&|list| Term::Call("join", vec![pcl::text(vec![Term::string(separator)]), list]))
            }
            ExprKind::Split(separator, text) => match text.constant().filter(|_| !separator.is_empty()) {
                Some(text) => Term::List(text.split(separator).map(|it| pcl::text(vec![Term::string(it)])).collect()),
                None => self.split(separator, text),
            },
            ExprKind::Select { index, list } => {
                let item = if matches!(list.kind, ExprKind::List(_)) { shape } else { &Shape::String };
                let (configured, is_first) = (configured_list(list), index.constant() == Some("0"));
                let (list, mut index) = (self.exact_list(list, item), self.value(index, &Shape::Integer));
                if let Some(name) = configured.filter(|_| !is_first) {
                    let length = list.clone().in_branches(&|list| Term::Call("length", vec![list]));
                    let has_item = Term::Operation(Operator::Less, vec![index.clone(), length]);
                    let note = format!("{} has too few items", config_key(name));
                    index = self.checked_key(name, index, has_item, &note);
                }
                if index.any(&mut |it| matches!(it, Term::Choice(_))) {
                    return list.index(index);
                }
                list.in_branches(&|list| list.index(index.clone()))
            }
            ExprKind::FindInMap { mapping, keys, default } => {
                self.find_in_map(mapping, keys, default.as_deref(), shape)
            }
            ExprKind::Base64(text) => self.string(text).in_branches(&|text| Term::Call("toBase64", vec![text])),
            ExprKind::Length(list) => Term::Call("length", vec![self.value(list, &Shape::Any)]),
            ExprKind::ToJsonString(value) => Term::Call("toJSON", vec![self.value(value, &Shape::Any)]),
            ExprKind::Cidr(arguments) => {
                let [block, count, bits] = &**arguments;
                let arguments = vec![
                    ("ipBlock", self.string(block)),
                    ("count", self.value(count, &Shape::Integer)),
                    ("cidrBits", self.value(bits, &Shape::Integer)),
                ];
                self.share_call("cidrBlocks", Term::invoke("cidr", arguments)).attribute("subnets")
            }
            ExprKind::GetAzs(region) => self.availability_zones(region),
            ExprKind::ImportValue(name) => {
                let call = Term::invoke("importValue", vec![("name", self.string(name))]);
                let value = self.share_call(&format!("imported {}", last_words(name)), call).attribute("value");
                // The result is declared as optional and untyped.
                if matches!(shape, Shape::Any) { value } else { value.into_string() }
            }
            ExprKind::Dynamic(reference) => match &**reference {
                DynamicReference::Parameter { name, is_secure } => {
                    let call = Term::invoke("getSsmParameterString", vec![("name", self.string(name))]);
                    let value = self.share_call(&last_words(name), call).attribute("value");
                    if *is_secure { Term::Call("secret", vec![value]) } else { value }
                }
                DynamicReference::Secret { id, selector, .. } if self.stack.id.is_some() => {
                    self.secret(id, selector, &expr.at)
                }
                DynamicReference::Secret { id, fields, .. } => {
                    let mut arguments = vec![("secretId", self.secret_id(id))];
                    for (name, field) in ["jsonKey", "versionStage", "versionId"].into_iter().zip(fields) {
                        if field.constant() != Some("") {
                            arguments.push((name, self.string(field)));
                        }
                    }
                    let call = Term::invoke("secretsmanager:getSecretVersion", arguments);
                    let value = self.share_call(&super::secret_name(reference), call).attribute("secretString");
                    Term::Call("secret", vec![value])
                }
            },
            ExprKind::Supplied(supplied) => self.supplied(supplied, shape, &expr.at),
            ExprKind::Invalid => Term::Null,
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

    /// A secret that the template creates is named by its ID, so that the lookup waits for it.
    fn secret_id(&mut self, id: &'a Expr) -> Term {
        let has_name = |name: &Expr| is_plain(name) && name.to_string() == id.to_string();
        let resources = &self.stack.template.resources;
        let created = resources.iter().find(|resource| {
            resource.type_name == "AWS::SecretsManager::Secret"
                && resource.condition.is_none()
                && resource.property("Name").is_some_and(has_name)
        });
        match created {
            Some(secret) => self.physical_id(&secret.name, &id.at),
            None => self.string(id),
        }
    }

    pub(super) fn string(&mut self, expr: &'a Expr) -> Term {
        self.value(expr, &Shape::String)
    }

    /// Translates a string that another function uses.
    fn operand(&mut self, expr: &'a Expr) -> Term {
        match self.string(expr).in_branches(&Term::unconverted) {
            // Python before 3.12 cannot read `args["name"]` inside an f-string.
            Term::Name(name) if self.is_component && !self.output_variables.contains(&name) && !self.in_condition => {
                self.share_constant(&format!("{name} value"), Term::Name(name))
            }
            term => term,
        }
    }

    /// A constant stays whole, because `pcl::text` splits the finished string.
    fn part(&mut self, part: &'a Expr) -> Term {
        match part.constant() {
            Some(text) => self.rejected(part).unwrap_or_else(|| Term::string(text)),
            None => self.operand(part),
        }
    }

    fn concat(&mut self, parts: &'a [Expr]) -> Term {
        let mut terms = Vec::new();
        for part in parts {
            terms.push(match self.part(part) {
                // The generators call `apply` on the result, which a plain branch does not have.
                choice @ Term::Choice(_) if self.has_output(&choice) => self.all_outputs(choice),
                term => term,
            });
        }
        pcl::text(terms)
    }

    pub(super) fn split(&mut self, separator: &str, text: &'a Expr) -> Term {
        self.operand(text)
            .in_branches(&|text| Term::Call("split", vec![pcl::text(vec![Term::string(separator)]), text]))
    }

    fn availability_zones(&mut self, region: &'a Expr) -> Term {
        let zones = if region.constant() == Some("") || matches!(region.kind, ExprKind::Pseudo(Pseudo::Region)) {
            self.share_constant("zones", Term::invoke("getAzs", Vec::new()))
        } else {
            let call = Term::invoke("getAzs", vec![("region", self.string(region))]);
            self.share_call(&format!("{} zones", last_words(region)), call)
        };
        zones.attribute("azs")
    }

    fn find_in_map(&mut self, mapping: &'a str, keys: &'a [Expr; 2], default: Option<&'a Expr>, shape: &Shape) -> Term {
        let Some(variable) = self.mappings.get_mut(mapping) else { return Term::Null };
        if let [Some(first), Some(second)] = keys.each_ref().map(Expr::constant) {
            if let Some(value) = self.mapping_values.get(&[mapping, first, second]).copied().or(default) {
                return self.value(value, shape);
            }
            let row = variable.source.entries().iter().find(|(key, _)| key == first).map(|(_, row)| row);
            let (key, searched) = row.map_or((first, variable.source), |row| (second, row));
            let help =
                suggest(key, searched.entries().iter().map(|(key, _)| key.as_str()), "add it, or correct the key");
            self.diagnostics.report(error(&keys[0].at, format!("the mapping `{mapping}` has no key `{key}`"), help));
            return Term::Null;
        }
        variable.is_used = true;
        let table = Term::name(&variable.name);
        keys.iter().for_each(|key| self.checks.add_selectors(key));
        let [first, mut second] = keys.each_ref().map(|key| self.string(key));
        if let Some(default) = default {
            self.guards += 1;
            let default = self.value(default, shape);
            self.guards -= 1;
            return Term::Call("try", vec![table.index(first).index(second), default]);
        }

        if self.may_lack_value(mapping, keys) {
            // A second translation counts toward the size limit, which nested lookups could otherwise evade.
            let [first, key] = keys.each_ref().map(|key| self.string(key));
            let exists = Term::Operation(Operator::NotEqual, vec![table.clone().index(first).index(key), Term::Null]);
            let note =
                format!("the mapping {mapping} has no value for {} and {}", subject(&keys[0]), subject(&keys[1]));
            second = self.checked_key(&format!("{mapping} key"), second, exists, &note);
        }
        let value = table.index(first).index(second);
        if matches!(shape, Shape::Boolean) { truth(value, self.true_spellings.iter().copied()) } else { value }
    }

    /// Whether a row may lack the second key. A missing row fails in every language.
    fn may_lack_value(&self, mapping: &'a str, [first, second]: &'a [Expr; 2]) -> bool {
        let rows = self.mappings.get(mapping).map_or(&[][..], |it| it.source.entries());
        let mut rows =
            rows.iter().map(|(row, _)| row.as_str()).filter(|row| first.constant().is_none_or(|it| it == *row));
        let Some(columns) = self.possible_values(second) else { return !self.diagnostics.has_errors() };
        let columns = BTreeSet::from_iter(columns);
        !self.diagnostics.has_errors()
            && rows.any(|row| columns.iter().any(|column| !self.mapping_values.contains_key(&[mapping, row, column])))
    }
}

/// Returns the parameter whose value decides the length of a list.
fn configured_list(list: &Expr) -> Option<&str> {
    match &list.kind {
        ExprKind::Parameter(name) => Some(name),
        ExprKind::Split(_, text) => configured_list(text),
        _ => None,
    }
}

/// Names a key of a mapping in a message.
fn subject(key: &Expr) -> String {
    match (&key.kind, key.constant()) {
        (ExprKind::Parameter(name), _) => format!("the config {}", config_key(name)),
        (ExprKind::Pseudo(pseudo), _) => pseudo.name().to_owned(),
        (_, Some(text)) => text.to_owned(),
        _ => format!("the key at line {}", key.at.line),
    }
}

/// Whether the expression's description has all of it, which that of another function does not.
fn is_plain(expr: &Expr) -> bool {
    match &expr.kind {
        ExprKind::Concat(parts) => parts.iter().all(is_plain),
        kind => matches!(kind, ExprKind::String(_) | ExprKind::Parameter(_) | ExprKind::Pseudo(_)),
    }
}

/// Derives the name of a variable from the end of a name: `/app/db/password` gives `app db password`.
pub(super) fn last_words(name: &Expr) -> String {
    let mut text = String::new();
    name.walk(&mut |part| match &part.kind {
        ExprKind::String(word) | ExprKind::Parameter(word) | ExprKind::Ref(word) => text.extend([" ", word]),
        ExprKind::Attribute(resource, attribute) => text.extend([" ", resource, " ", attribute]),
        _ => {}
    });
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
