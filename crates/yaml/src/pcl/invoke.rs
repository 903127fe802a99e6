//! Calls of provider functions and of resource methods.

use hcl_edit::expr::{Expression, FuncCall, ObjectKey};

use super::Translator;
use super::term::{Kind, Term};
use crate::ast::OptionName;
use crate::diagnostic::Result;
use crate::packages::types::{FunctionType, Ty};

type Fields = Vec<(&'static str, Term)>;

/// The functions of Pulumi's `std` package that an extension replaces exactly, with their parameters and result.
/// Its `flatten` is not among them, because it removes every level.
const STANDARD: &[(&str, &str, &[&str], Kind)] = &[
    ("concat", "pulumi:concat", &["input"], Kind::Unknown),
    ("contains", "pulumi:contains", &["input", "element"], Kind::Boolean),
    ("jsondecode", "pulumi:fromJSON", &["input"], Kind::Unknown),
    ("lower", "pulumi:lower", &["input"], Kind::String),
    ("merge", "pulumi:merge", &["input"], Kind::Unknown),
    ("upper", "pulumi:upper", &["input"], Kind::String),
];

impl Translator<'_> {
    /// Translates `invoke("std:index:NAME", {…}).result` to an extension, which needs no plugin and tracks each item.
    pub(super) fn standard_call(&mut self, call: &FuncCall) -> Result<Option<Term>> {
        let arguments: Vec<_> = call.args.iter().collect();
        let ("invoke", [token, object]) = (call.name.name.as_str(), arguments.as_slice()) else { return Ok(None) };
        let name = token.as_str().and_then(|token| token.strip_prefix("std:index:").or(token.strip_prefix("std::")));
        let Some((_, extension, parameters, result)) = STANDARD.iter().find(|(known, ..)| Some(*known) == name) else {
            return Ok(None);
        };
        let values = parameters.iter().map(|name| field(object, name)).collect::<Option<Vec<_>>>();
        let Some(values) = values else { return Ok(None) };
        let mut terms = values.into_iter().map(|value| self.expr(value, &Ty::Any)).collect::<Result<Vec<_>>>()?;
        let argument = if terms.len() == 1 { terms.swap_remove(0) } else { Term::list(terms) };
        Ok(Some(Term::call(extension, argument, *result)))
    }

    /// Translates `invoke(…)` or `call(…)`, or its property `selected`. Returns `None` for other functions, and if the
    /// result of an invoke may lack `selected`.
    pub(super) fn remote_call(&mut self, call: &FuncCall, selected: Option<&str>) -> Result<Option<Term>> {
        let arguments: Vec<_> = call.args.iter().collect();
        let (name, mut fields) = match (call.name.name.as_str(), arguments.as_slice()) {
            _ if call.name.is_namespaced() || call.args.expand_final() => return Ok(None),
            ("invoke", [token, rest @ ..]) => {
                let token = self.constant(token)?;
                let version = rest.last().and_then(|options| field(options, "version")).filter(|_| rest.len() > 1);
                let function = self.function_type(&token, version);
                // `return` fails if the property is absent, whereas PCL gives null.
                if selected.is_some_and(|name| function.as_ref().is_some_and(|it| may_omit(it, name))) {
                    return Ok(None);
                }
                ("invoke", self.invoke(call, token, function, rest)?)
            }
            ("call", [resource, method, arguments]) => {
                let mut fields =
                    vec![("self", self.expr(resource, &Ty::Any)?), ("function", Term::Text(self.constant(method)?))];
                if !is_empty(arguments) {
                    fields.push(("arguments", self.expr(arguments, &Ty::Any)?));
                }
                ("pulumi:call", fields)
            }
            _ => return Ok(None),
        };

        fields.extend(selected.map(|name| ("return", Term::Text(name.to_owned()))));
        Ok(Some(Term::call(name, Term::mapping(fields), Kind::Remote)))
    }

    fn invoke(
        &mut self,
        call: &FuncCall,
        token: String,
        function: Option<FunctionType>,
        rest: &[&Expression],
    ) -> Result<Fields> {
        let parameters = function.as_ref().and_then(|function| self.positional_parameters(function));
        let ty = function.map_or(Ty::Any, |function| Ty::Object(function.arguments));
        let (arguments, options) = rest.split_at(rest.len().min(parameters.as_ref().map_or(1, Vec::len)));
        let is_scalar = |argument: &&Expression| argument.is_str() || argument.is_number() || argument.is_bool();
        if options.len() > 1 || (parameters.is_none() && arguments.iter().any(is_scalar)) {
            return Err(self
                .error(call, format!("cannot match the arguments to the parameters of `{token}`"))
                .help("pass one object, or install the provider if the function has positional parameters"));
        }

        let mut fields = vec![("function", Term::Text(token))];
        if let Some(parameters) = parameters {
            let mut named = Vec::new();
            for (name, argument) in parameters.iter().zip(arguments).filter(|(_, argument)| !argument.is_null()) {
                named.push((name.as_str(), self.expr(argument, &self.field_type(&ty, name))?));
            }
            fields.push(("arguments", Term::mapping(named)));
        } else if let Some(arguments) = arguments.first().filter(|arguments| !is_empty(arguments)) {
            fields.push(("arguments", self.expr(arguments, &ty)?));
        }

        if let Some(options) = options.first().filter(|options| !is_empty(options)) {
            fields.push(("options", self.invoke_options(options)?));
        }
        Ok(fields)
    }

    fn invoke_options(&mut self, options: &Expression) -> Result<Term> {
        let object = options.as_object().ok_or_else(|| self.unsupported(options, "a computed object of options"))?;
        let mut fields = Vec::new();
        for (key, value) in object {
            let value = value.expr();
            fields.push(match key_name(key).unwrap_or_default() {
                "version" => ("version", Term::Text(self.constant(value)?)),
                "pluginDownloadUrl" | "pluginDownloadURL" => ("pluginDownloadURL", Term::Text(self.constant(value)?)),
                name if OptionName::FOR_INVOKES.iter().any(|(known, _)| *known == name) => {
                    (name, self.expr(value, &Ty::Any)?)
                }
                name => return Err(self.unsupported(value, &format!("the option `{name}`"))),
            });
        }
        Ok(Term::mapping(fields))
    }
}

fn may_omit(function: &FunctionType, name: &str) -> bool {
    match &function.result {
        Some(Ty::Object(result)) => result.schema.properties.get(name).is_some_and(|property| !property.required),
        // `return` would look for the property in the wrapper of a scalar, list or map.
        Some(_) => true,
        None => false,
    }
}

fn is_empty(expr: &Expression) -> bool {
    expr.is_null() || expr.as_object().is_some_and(|object| object.is_empty())
}

fn field<'e>(object: &'e Expression, name: &str) -> Option<&'e Expression> {
    object.as_object()?.iter().find(|(key, _)| key_name(key) == Some(name)).map(|(_, value)| value.expr())
}

fn key_name(key: &ObjectKey) -> Option<&str> {
    match key {
        ObjectKey::Ident(name) => Some(name.as_str()),
        ObjectKey::Expression(expr) => expr.as_str(),
    }
}
