//! Parses values, intrinsic functions and conditions, and checks the names that they use.

use std::collections::{BTreeSet, HashMap};

use super::constants::MappingValues;
use super::strings::{concat, string};
use super::{Condition, Expr, ExprKind, Pseudo, Supplied};
use crate::diagnostic::{Diagnostic, Diagnostics, Location, error, suggest};
use crate::document::{BYTES_PER_NODE, Budget, Kind, Node};

pub(super) type Result<T> = std::result::Result<T, Diagnostic>;

/// The functions for values, each with the form of its argument.
const FUNCTIONS: [(&str, &str); 15] = [
    ("Fn::Base64", "STRING"),
    ("Fn::Cidr", "[BLOCK, COUNT, BITS]"),
    ("Fn::FindInMap", "[MAPPING, KEY, KEY]"),
    ("Fn::GetAZs", "REGION"),
    ("Fn::GetAtt", "[RESOURCE, ATTRIBUTE]"),
    ("Fn::GetStackOutput", "{StackName: NAME, OutputName: NAME}"),
    ("Fn::If", "[CONDITION, THEN, ELSE]"),
    ("Fn::ImportValue", "NAME"),
    ("Fn::Join", "[DELIMITER, LIST]"),
    ("Fn::Length", "LIST"),
    ("Fn::Select", "[INDEX, LIST]"),
    ("Fn::Split", "[DELIMITER, STRING]"),
    ("Fn::Sub", "STRING"),
    ("Fn::ToJsonString", "VALUE"),
    ("Ref", "NAME"),
];

/// A mapping with the rows of all others, each under `MAPPING/KEY`. No logical id has a space.
pub(super) const ALL_MAPPINGS: &str = "all mappings";

pub(super) struct Parser<'d> {
    pub diagnostics: &'d mut Diagnostics,
    pub parameters: BTreeSet<String>,
    pub mappings: BTreeSet<String>,
    pub conditions: BTreeSet<String>,
    pub resources: BTreeSet<String>,
    /// The conditions so far that were parsed to a constant.
    pub constant_conditions: HashMap<String, bool>,
    pub needs_all_mappings: bool,
    /// `None` while the mappings themselves are parsed.
    pub mapping_values: Option<MappingValues>,
    /// See [`Self::folding_lookups`].
    pub folds_lookups: bool,
    /// A variable of `Fn::Sub` is copied for each use, so nested uses multiply.
    pub budget: Budget,
}

impl Parser<'_> {
    pub fn expr(&mut self, node: &Node) -> Expr {
        let kind = self.budget.count(if let Kind::String(text) = &node.kind { text } else { "" }, 0, &node.at);
        let kind = kind.and_then(|()| self.kind(node));
        self.recover(kind, &node.at)
    }

    /// Reports an error and continues with a stand-in.
    pub fn recover(&mut self, kind: Result<ExprKind>, at: &Location) -> Expr {
        let kind = self.diagnostics.check(kind).unwrap_or(ExprKind::Invalid);
        Expr { at: at.clone(), kind }
    }

    pub fn kind(&mut self, node: &Node) -> Result<ExprKind> {
        Ok(match &node.kind {
            _ if self.diagnostics.is_full() => ExprKind::Null,
            Kind::Null => ExprKind::Null,
            Kind::Boolean(value) => ExprKind::Boolean(*value),
            Kind::Number(text) => ExprKind::Number(text.clone()),
            Kind::String(text) if text.contains("{{") => concat(&node.at, vec![string(&node.at, text)])?,
            Kind::String(text) => ExprKind::String(text.clone()),
            Kind::List(items) => {
                let items = items.iter().map(|item| self.expr(item));
                ExprKind::List(items.filter(|item| !matches!(item.kind, ExprKind::NoValue)).collect())
            }
            Kind::Mapping(entries) => match entries.as_slice() {
                [(name, argument)] if name == "Ref" || name.starts_with("Fn::") => self.function(name, argument)?,
                _ => ExprKind::Object(self.entries(entries)),
            },
        })
    }

    pub fn entries(&mut self, entries: &[(String, Node)]) -> Vec<(String, Expr)> {
        let mut parsed = Vec::new();
        for (key, node) in entries {
            if let Err(cause) = single_line(key, &node.at) {
                self.diagnostics.report(cause);
            } else if key == "Fn::Transform" {
                self.diagnostics.report(macro_error(&node.at, node));
            } else if key.starts_with("Fn::") {
                let message = format!("`{key}` must be the only key of its mapping");
                self.diagnostics.report(error(&node.at, message, "check the indentation of the keys beside it"));
            } else {
                let value = Expr { at: node.at.clone(), ..self.expr(node) };
                parsed.extend((!matches!(value.kind, ExprKind::NoValue)).then(|| (key.clone(), value)));
            }
        }
        parsed
    }

    fn function(&mut self, name: &str, argument: &Node) -> Result<ExprKind> {
        let at = &argument.at;
        Ok(match (name, argument.items().unwrap_or_default()) {
            ("Ref", _) => {
                let name = self.constant(argument)?;
                self.reference(&name, at)?
            }
            ("Fn::GetAtt", [resource, attribute]) => {
                let resource = self.constant(resource)?;
                let attribute = self.folding_lookups(|parser| parser.boxed(attribute));
                declared("resource", &resource, &self.resources, at)?;
                match attribute.constant() {
                    Some(name) => self.attribute(&resource, name, at)?,
                    None => ExprKind::ComputedAttribute(resource, attribute),
                }
            }
            ("Fn::GetAtt", [resource, path @ ..]) if !path.is_empty() => {
                let path = path.iter().map(|step| self.constant(step)).collect::<Result<Vec<_>>>()?;
                let resource = self.constant(resource)?;
                self.attribute(&resource, &path.join("."), at)?
            }
            ("Fn::GetAtt", written) => {
                let path = self.constant(written.first().unwrap_or(argument))?;
                let (resource, attribute) = path.split_once('.').ok_or_else(|| wrong_call(name, at))?;
                self.attribute(resource, attribute, at)?
            }
            ("Fn::Sub", _) => self.sub(argument)?,
            ("Fn::Join", [separator, list]) => self.join(separator, list)?,
            ("Fn::Split", [separator, text]) => ExprKind::Split(self.constant(separator)?, self.boxed(text)),
            ("Fn::Select", [index, list]) => self.select(index, list)?,
            ("Fn::If", [condition, then, otherwise]) => {
                let condition = self.named_condition(condition)?;
                match (condition, self.boxed(then), self.boxed(otherwise)) {
                    (Condition::Constant(true), taken, _) | (Condition::Constant(false), _, taken) => taken.kind,
                    (condition, then, otherwise) => ExprKind::If { condition, then, otherwise },
                }
            }
            ("Fn::FindInMap", [mapping, first, second, rest @ ..]) if rest.len() <= 1 => {
                let (mapping, first) = self.mapping_and_key(mapping, first)?;
                let default = rest.first().map(|it| it.get("DefaultValue").ok_or_else(|| wrong_call(name, at)));
                let default = default.transpose()?.map(|default| self.boxed(default));
                let keys = Box::new([first, self.expr(second)]);
                self.fold_lookup(ExprKind::FindInMap { mapping, keys, default }, at)?
            }
            ("Fn::Cidr", [block, count, bits]) => {
                ExprKind::Cidr(Box::new([block, count, bits].map(|it| self.expr(it))))
            }
            ("Fn::GetAZs", _) if matches!(argument.kind, Kind::Null) => ExprKind::GetAzs(Box::new(string(at, ""))),
            ("Fn::GetAZs", _) => ExprKind::GetAzs(self.boxed(argument)),
            ("Fn::Base64", _) => ExprKind::Base64(self.boxed(argument)),
            ("Fn::ImportValue", _) => ExprKind::ImportValue(self.boxed(argument)),
            ("Fn::GetStackOutput", _) => self.stack_output(argument)?,
            ("Fn::Length", _) => ExprKind::Length(self.boxed(argument)),
            ("Fn::ToJsonString", _) => ExprKind::ToJsonString(self.boxed(argument)),
            ("Fn::Transform", _) => return Err(macro_error(at, argument)),
            _ => return Err(wrong_call(name, at)),
        })
    }

    /// The output becomes config, because no provider function reads a stack in another region or account.
    fn stack_output(&mut self, arguments: &Node) -> Result<ExprKind> {
        let keys = ["StackName", "OutputName", "Region", "RoleArn"];
        let [Some(stack), Some(output), region, role] = keys.map(|key| arguments.get(key).map(|it| self.expr(it)))
        else {
            return Err(wrong_call("Fn::GetStackOutput", &arguments.at));
        };
        super::sections::reject_unknown_keys(arguments, &keys)?;
        let mut description = format!("the output {output} of the CloudFormation stack {stack}");
        let region = region.filter(|region| !matches!(region.kind, ExprKind::Pseudo(Pseudo::Region)));
        description.extend(region.map(|region| format!(" in {region}")));
        description.extend(role.map(|role| format!(", in the account of {role}")));
        let name = format!("{} {}", stack.constant().unwrap_or("stack"), output.constant().unwrap_or("output"));
        Ok(ExprKind::Supplied(Box::new(Supplied::new(name, description, false))))
    }

    /// Parses the first two arguments of `Fn::FindInMap`. A computed name becomes part of a key in [`ALL_MAPPINGS`].
    fn mapping_and_key(&mut self, mapping: &Node, key: &Node) -> Result<(String, Expr)> {
        let (name, key) = (self.expr(mapping), self.expr(key));
        if let Some(name) = name.constant() {
            declared("mapping", name, &self.mappings, &mapping.at)?;
            return Ok((name.to_owned(), key));
        }
        self.needs_all_mappings = true;
        let kind = concat(&mapping.at, vec![name, string(&mapping.at, "/"), key])?;
        Ok((ALL_MAPPINGS.to_owned(), Expr { at: mapping.at.clone(), kind }))
    }

    fn boxed(&mut self, node: &Node) -> Box<Expr> {
        Box::new(self.expr(node))
    }

    pub fn reference(&self, name: &str, at: &Location) -> Result<ExprKind> {
        if let Some((_, pseudo)) = Pseudo::ALL.iter().find(|(known, _)| *known == name) {
            Ok(ExprKind::Pseudo(*pseudo))
        } else if name == "AWS::NoValue" {
            Ok(ExprKind::NoValue)
        } else if self.parameters.contains(name) {
            Ok(ExprKind::Parameter(name.to_owned()))
        } else if self.resources.contains(name) {
            Ok(ExprKind::Ref(name.to_owned()))
        } else {
            let declared = self.parameters.iter().chain(&self.resources).map(String::as_str);
            let known = Pseudo::ALL.iter().map(|(name, _)| *name).chain(["AWS::NoValue"]).chain(declared);
            let help = suggest(name, known, "declare it, or correct the name");
            Err(error(at, format!("unknown parameter or resource `{name}`"), help))
        }
    }

    pub fn attribute(&self, resource: &str, attribute: &str, at: &Location) -> Result<ExprKind> {
        declared("resource", resource, &self.resources, at)?;
        Ok(ExprKind::Attribute(resource.to_owned(), single_line(attribute, at)?.to_owned()))
    }

    fn join(&mut self, separator: &Node, list: &Node) -> Result<ExprKind> {
        let (separator, list) = (self.constant(separator)?, self.expr(list));
        match list.kind {
            ExprKind::List(items) if separator.is_empty() || !items.iter().any(Expr::may_be_absent) => {
                self.budget.spend(items.len().saturating_mul(separator.len()) / BYTES_PER_NODE, 0, &list.at)?;
                let parts = items.into_iter().flat_map(|item| [string(&list.at, &separator), item]);
                concat(&list.at, parts.skip(1).collect())
            }
            _ => Ok(ExprKind::Join(separator, Box::new(list))),
        }
    }

    fn select(&mut self, index: &Node, list: &Node) -> Result<ExprKind> {
        let (index, list) = (self.boxed(index), self.boxed(list));
        let Some(text) = index.constant() else { return Ok(ExprKind::Select { index, list }) };
        let invalid = || error(&index.at, format!("the list has no item at index `{text}`"), "count the items from 0");
        let position: usize = text.trim().parse().map_err(|_| invalid())?;
        match &list.kind {
            ExprKind::List(items) if !items.iter().any(Expr::may_be_absent) => {
                Ok(items.get(position).ok_or_else(invalid)?.kind.clone())
            }
            _ => Ok(ExprKind::Select { index, list }),
        }
    }

    pub fn named_condition(&mut self, name: &Node) -> Result<Condition> {
        let text = self.constant(name.get("Condition").unwrap_or(name))?;
        declared("condition", &text, &self.conditions, &name.at)?;
        Ok(self.constant_conditions.get(&text).map_or(Condition::Named(text), |value| Condition::Constant(*value)))
    }

    pub fn condition(&mut self, node: &Node) -> Result<Condition> {
        let invalid = || {
            let help =
                "write `Fn::Equals` with two values, `Fn::Not` with one condition, `Fn::And`, `Fn::Or` or `Condition`";
            error(&node.at, "expected a condition", help)
        };

        let Some((name, argument)) = node.single_entry() else {
            return node.text().ok().and_then(|text| text.parse().ok()).map(Condition::Constant).ok_or_else(invalid);
        };
        Ok(match (name, argument.items().unwrap_or_default()) {
            ("Condition", _) => self.named_condition(argument)?,
            ("Fn::Equals", [left, right]) => {
                let values = [self.expr(left), self.expr(right)];
                if let Some(resource) = values.iter().flat_map(Expr::resources).next() {
                    let message = format!("a condition cannot use the resource `{resource}`");
                    return Err(error(&argument.at, message, "compare a parameter instead"));
                }
                match (values[0].constant(), values[1].constant()) {
                    (Some(left), Some(right)) => Condition::Constant(left == right),
                    _ => Condition::Equals(Box::new(values)),
                }
            }
            ("Fn::Not", [operand]) => match self.condition(operand)? {
                Condition::Constant(value) => Condition::Constant(!value),
                operand => Condition::Not(Box::new(operand)),
            },
            ("Fn::And" | "Fn::Or", operands @ [_, ..]) => {
                let operands = operands.iter().map(|operand| self.condition(operand)).collect::<Result<_>>()?;
                if name == "Fn::And" { Condition::And(operands) } else { Condition::Or(operands) }
            }
            _ => return Err(invalid()),
        })
    }
}

/// Checks a key or name. Unlike a value, it cannot be joined from lines, and Pulumi's generators would not escape it.
pub(super) fn single_line<'t>(text: &'t str, at: &Location) -> Result<&'t str> {
    if text.contains('\n') {
        return Err(error(at, format!("`{}` has a line break", text.escape_debug()), "write it on one line"));
    }
    Ok(text)
}

pub(super) fn declared(kind: &str, name: &str, names: &BTreeSet<String>, at: &Location) -> Result<()> {
    if names.contains(name) {
        return Ok(());
    }
    let help = suggest(name, names.iter().map(String::as_str), "declare it, or correct the name");
    Err(error(at, format!("unknown {kind} `{name}`"), help))
}

fn wrong_call(name: &str, at: &Location) -> Diagnostic {
    match FUNCTIONS.iter().find(|(known, _)| *known == name) {
        Some((_, form)) => error(at, format!("`{name}` has the wrong arguments"), format!("write `{name}: {form}`")),
        None if ["Fn::And", "Fn::Equals", "Fn::Not", "Fn::Or"].contains(&name) => {
            error(at, format!("`{name}` is not a value"), "declare it under `Conditions`, and use `Fn::If` here")
        }
        None => {
            let help = suggest(name, FUNCTIONS.map(|(known, _)| known), "replace it with an intrinsic function");
            error(at, format!("unknown function `{name}`"), help)
        }
    }
}

/// Returns the error for a macro, which is a name or a mapping with a `Name`.
pub(super) fn macro_error(at: &Location, transform: &Node) -> Diagnostic {
    let name = transform.get("Name").unwrap_or(transform).text().map(|name| format!(" `{name}`")).unwrap_or_default();
    let help = "convert the running stack with `--stack NAME`, or the output of \
        `aws cloudformation get-template --template-stage Processed --query TemplateBody --stack-name NAME`";
    error(at, format!("the macro{name} runs only inside CloudFormation"), help)
}
