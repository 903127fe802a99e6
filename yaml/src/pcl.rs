//! Translates the PCL that `pulumi import` generates into YAML: resources with constants, references and assets.

use hcl_edit::expr::{Expression, FuncCall, ObjectKey, TraversalOperator, UnaryOperator};
use hcl_edit::structure::{Attribute, Block, Structure};
use hcl_edit::template::{Element, Template};

use crate::ast::Builtin;
use crate::diagnostic::{Diagnostic, Result, Source, error};
use crate::syntax::writer::Yaml;

/// Returns the entries of the `resources` section for one PCL file.
pub(crate) fn translate(source: &Source) -> Result<Vec<(String, Yaml)>> {
    let body = hcl_edit::parser::parse_body(&source.text).map_err(|cause| {
        let offset = cause.location().offset();
        error(source.span(offset, offset), format!("invalid PCL: {}", cause.message()))
    })?;
    // A `package` block repeats what the project's package declarations contain.
    let is_package = |structure: &&Structure| structure.as_block().is_some_and(|block| block.has_ident("package"));
    body.iter()
        .filter(|structure| !is_package(structure))
        .map(|structure| Translator { source }.resource(structure))
        .collect()
}

struct Translator<'a> {
    source: &'a Source,
}

impl Translator<'_> {
    fn resource(&self, structure: &Structure) -> Result<(String, Yaml)> {
        let block = structure.as_block().filter(|block| block.has_ident("resource"));
        let Some((block, [name, token])) = block.map(|block| (block, block.labels.as_slice())) else {
            return Err(self.unsupported(structure));
        };
        let mut fields = vec![("type".to_owned(), string(token.as_str()))];
        let mut properties = Vec::new();
        for attribute in block.body.attributes() {
            match self.attribute(attribute)? {
                (key, value) if key == "__logicalName" => fields.push(("name".to_owned(), value)),
                property => properties.push(property),
            }
        }
        fields.extend((!properties.is_empty()).then(|| ("properties".to_owned(), Yaml::Mapping(properties))));
        for options in block.body.blocks() {
            fields.push(("options".to_owned(), self.options(options)?));
        }
        Ok((name.as_str().to_owned(), Yaml::Mapping(fields)))
    }

    fn options(&self, block: &Block) -> Result<Yaml> {
        if !block.has_ident("options") || block.body.has_attribute("range") {
            return Err(self.unsupported(block));
        }
        let path =
            |item: &Expression| item.as_str().map_or_else(|| self.path(item).map(Yaml::String), |it| Ok(string(it)));
        let option = |attribute: &Attribute| match (attribute.key.as_str(), &attribute.value) {
            // These are property paths, although they look like references.
            (
                key @ ("ignoreChanges" | "replaceOnChanges" | "hideDiffs" | "additionalSecretOutputs"),
                Expression::Array(items),
            ) => Ok((key.to_owned(), Yaml::List(items.iter().map(path).collect::<Result<_>>()?))),
            _ => self.attribute(attribute),
        };
        block.body.attributes().map(option).collect::<Result<_>>().map(Yaml::Mapping)
    }

    fn attribute(&self, attribute: &Attribute) -> Result<(String, Yaml)> {
        Ok((attribute.key.as_str().to_owned(), self.expr(&attribute.value)?))
    }

    fn expr(&self, expr: &Expression) -> Result<Yaml> {
        Ok(match expr {
            Expression::Null(_) => Yaml::Plain("null".to_owned()),
            Expression::Bool(value) => Yaml::Plain(value.value().to_string()),
            Expression::Number(value) => Yaml::Plain(value.value().to_string()),
            Expression::UnaryOp(operation) => match (operation.operator.value(), operation.expr.as_number()) {
                (UnaryOperator::Neg, Some(number)) => Yaml::Plain(format!("-{number}")),
                _ => return Err(self.unsupported(expr)),
            },
            Expression::String(text) => string(text),
            Expression::StringTemplate(template) => self.template(template)?,
            Expression::HeredocTemplate(heredoc) => self.template(&heredoc.template)?,
            Expression::Array(items) => Yaml::List(items.iter().map(|item| self.expr(item)).collect::<Result<_>>()?),
            Expression::Object(object) => {
                let entries = object.iter().map(|(key, value)| Ok((self.key(key)?, self.expr(value.expr())?)));
                Yaml::Mapping(entries.collect::<Result<_>>()?)
            }
            Expression::Parenthesis(inner) => self.expr(inner.inner())?,
            Expression::FuncCall(call) => self.call(call)?,
            _ => Yaml::String(format!("${{{}}}", self.path(expr)?)),
        })
    }

    fn key(&self, key: &ObjectKey) -> Result<String> {
        match key {
            ObjectKey::Ident(name) => Ok(name.as_str().to_owned()),
            ObjectKey::Expression(expr) => match self.expr(expr)? {
                Yaml::String(text) | Yaml::Plain(text) => Ok(text),
                Yaml::List(_) | Yaml::Mapping(_) => Err(self.unsupported(expr)),
            },
        }
    }

    fn call(&self, call: &FuncCall) -> Result<Yaml> {
        match (Builtin::find(call.name.name.as_str()), call.args.get(0)) {
            (Some((name, _)), Some(argument)) if call.args.len() == 1 => {
                Ok(Yaml::Mapping(vec![(format!("fn::{name}"), self.expr(argument)?)]))
            }
            _ => Err(self.unsupported(call)),
        }
    }

    fn template(&self, template: &Template) -> Result<Yaml> {
        let parts = template.iter().map(|element| match element {
            Element::Literal(text) => Ok(escape(text)),
            Element::Interpolation(inner) => Ok(format!("${{{}}}", self.path(&inner.expr)?)),
            Element::Directive(_) => Err(self.unsupported(element)),
        });
        parts.collect::<Result<_>>().map(Yaml::String)
    }

    fn path(&self, expr: &Expression) -> Result<String> {
        let traversal = match expr {
            Expression::Variable(name) => return Ok(name.as_str().to_owned()),
            Expression::Traversal(traversal) => traversal,
            _ => return Err(self.unsupported(expr)),
        };
        let steps = traversal.operators.iter().map(|operator| match operator.value() {
            TraversalOperator::GetAttr(name) => Ok(format!(".{}", name.as_str())),
            TraversalOperator::Index(Expression::Number(index)) => Ok(format!("[{}]", index.value())),
            TraversalOperator::Index(Expression::String(key)) => Ok(format!("[\"{}\"]", key.replace('"', "\\\""))),
            _ => Err(self.unsupported(expr)),
        });
        [self.path(&traversal.expr)].into_iter().chain(steps).collect()
    }

    fn unsupported(&self, syntax: &impl hcl_edit::Span) -> Diagnostic {
        error(
            syntax.span().map(|range| self.source.span(range.start, range.end)),
            "this PCL cannot be translated to YAML",
        )
        .help(
            "this host only generates the resources of `pulumi import`; use Pulumi's own YAML host to convert programs",
        )
    }
}

fn string(text: &str) -> Yaml {
    Yaml::String(escape(text))
}

fn escape(text: &str) -> String {
    text.replace('$', "$$")
}
