//! Resources, reads and component instances, with their options and repetition.

use hcl_edit::expr::{Expression, TraversalOperator};
use hcl_edit::structure::{Attribute, Block};

use super::module::LOGICAL_NAME;
use super::names::camel_case;
use super::term::{Kind, Term, accessor};
use super::{Entries, Translator, comments};
use crate::ast::OptionName;
use crate::diagnostic::Result;
use crate::packages::types::Ty;
use crate::syntax::writer::Yaml;

/// The options whose items are property paths, although they look like references.
const PATH_OPTIONS: [&str; 4] = ["additionalSecretOutputs", "hideDiffs", "ignoreChanges", "replaceOnChanges"];

impl Translator<'_> {
    pub(super) fn resource(&mut self, block: &Block, name: &str, key: &str) -> Result<Yaml> {
        let mut options = Vec::new();
        for child in block.body.blocks() {
            if !child.has_ident("options") {
                return Err(self.unsupported(child, &format!("a `{}` block", child.ident.as_str())));
            }
            if let Some(nested) = child.body.blocks().next() {
                return Err(self.unsupported(nested, "a block inside `options`"));
            }
            options.extend(child.body.attributes());
        }

        let Some(range) = options.iter().find(|option| option.has_key("range") && option.value.as_bool() != Some(true))
        else {
            return self.single_resource(block, name, key, &options);
        };

        let collection = self.expr(&range.value, &Ty::Any)?;
        self.push_local("range.key", "key");
        self.push_local("range.value", "item");
        let resource = Term::Other(self.in_place(|it| it.single_resource(block, name, key, &options))?, Kind::Unknown);
        let repeated = if collection.kind() == Kind::Boolean && !self.locals.iter().any(|local| local.used) {
            Term::call("pulumi:if", Term::list([collection, resource]), Kind::Unknown)
        } else {
            let header = [("in", collection), ("as", self.pop_locals(true)), ("resource", resource)];
            Term::call("pulumi:for", Term::mapping(header), Kind::Unknown)
        };
        Ok(repeated.into_yaml())
    }

    fn single_resource(&mut self, block: &Block, name: &str, key: &str, options: &[&Attribute]) -> Result<Yaml> {
        let (token, ty, reserved_field) = match (block.ident.as_str(), block.labels.get(1)) {
            ("component", Some(path)) => (self.component(path)?, Ty::Any, ""),
            (kind, Some(token)) => {
                let version = options.iter().find(|option| option.has_key("version")).map(|option| &option.value);
                let ty = self.resource_inputs(token.as_str(), version);
                (token.as_str().to_owned(), ty, if kind == "read" { "id" } else { "" })
            }
            (_, None) => (self.component_without_source(block)?, Ty::Any, "token"),
        };

        let mut fields = vec![("type", Term::Text(token.clone()).into_yaml())];
        let logical_name = self.constant_attribute(block, LOGICAL_NAME)?.unwrap_or_else(|| name.to_owned());
        if logical_name != key {
            fields.push(("name", Term::Text(logical_name).into_yaml()));
        }

        let mut properties = Entries::new();
        for attribute in block.body.attributes().filter(|it| !it.has_key(LOGICAL_NAME) && !it.has_key(reserved_field)) {
            let property = attribute.key.as_str();
            self.name_hint = camel_case(name, property);
            let input_type = self.components.borrow().input_type(&token, property);
            let expected = input_type.unwrap_or_else(|| self.field_type(&ty, property));
            let value = self.expr(&attribute.value, &expected)?.into_yaml();
            properties.push((property.to_owned(), self.item(attribute, value, comments::around(attribute))));
        }
        let properties = (!properties.is_empty()).then_some(Yaml::Mapping(properties));

        if block.has_ident("read") {
            let id = self.expr(&self.required(block, "id")?.value, &Ty::String)?.into_yaml();
            fields.push(("get", Yaml::mapping([("id", id)].into_iter().chain(properties.map(|it| ("state", it))))));
        } else {
            fields.extend(properties.map(|properties| ("properties", properties)));
        }

        let mut translated = Entries::new();
        for option in options.iter().filter(|option| !option.has_key("range") && !option.value.is_null()) {
            self.name_hint = camel_case(name, option.key.as_str());
            let value = self.option(option)?.into_yaml();
            translated.push((option.key.as_str().to_owned(), self.item(*option, value, comments::around(*option))));
        }
        fields.extend((!translated.is_empty()).then_some(("options", Yaml::Mapping(translated))));
        Ok(Yaml::mapping(fields))
    }

    fn option(&mut self, option: &Attribute) -> Result<Term> {
        match (option.key.as_str(), &option.value) {
            (name, Expression::Array(items)) if PATH_OPTIONS.contains(&name) => {
                let paths = items.iter().map(|item| self.property_path(item).map(Term::Text));
                Ok(Term::list(paths.collect::<Result<Vec<_>>>()?))
            }
            // A provider knows its package, and the reference host accepts only a list.
            ("providers", Expression::Object(providers)) => {
                let providers = providers.iter().map(|(_, provider)| self.expr(provider.expr(), &Ty::Any));
                Ok(Term::list(providers.collect::<Result<Vec<_>>>()?))
            }
            ("version" | "pluginDownloadURL", value) => self.constant(value).map(Term::Text),
            (name, value) if OptionName::FOR_RESOURCES.iter().any(|(known, _)| *known == name) => {
                self.expr(value, &Ty::Any)
            }
            (name, _) => Err(self.unsupported(option, &format!("the option `{name}`"))),
        }
    }

    fn property_path(&mut self, expr: &Expression) -> Result<String> {
        let traversal = match expr {
            Expression::Variable(name) => return Ok(name.as_str().to_owned()),
            Expression::Traversal(traversal) => traversal,
            _ => return self.constant(expr),
        };
        let mut path = self.property_path(&traversal.expr)?;
        for operator in &traversal.operators {
            let step = match operator.value() {
                TraversalOperator::GetAttr(name) => accessor(name.as_str()),
                TraversalOperator::Index(Expression::String(key)) => accessor(key),
                TraversalOperator::Index(Expression::Number(index)) => Some(format!("[{}]", index.value())),
                TraversalOperator::LegacyIndex(index) => Some(format!("[{}]", index.value())),
                TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_) => Some("[*]".to_owned()),
                TraversalOperator::Index(_) => None,
            };
            path += &step.ok_or_else(|| self.unsupported(expr, "this property path"))?;
        }
        Ok(path)
    }
}
