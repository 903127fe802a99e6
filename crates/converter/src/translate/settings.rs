//! Values that CloudFormation supplies: pseudo parameters, deployed secrets and the response bucket of custom resources.
//!
//! They become config if they have no provider function, or if a condition or deletion policy reads them.

use super::config::Config;
use super::functions::last_words;
use super::keys::Naming;
use super::program::Translator;
use super::shape::Shape;
use crate::commands;
use crate::diagnostic::{Location, warning};
use crate::pcl::{self, Declaration, Term};
use crate::template::{Condition, DynamicReference, Expr, ExprKind, Pseudo, Supplied, stack_name};

const EXAMPLE_STACK_ID: &str = "arn:aws:cloudformation:REGION:ACCOUNT:stack/NAME/UUID";

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Purpose {
    Pseudo(Pseudo),
    ResponseBucket,
    /// With a key that identifies the dynamic reference.
    Secret(String),
    /// With a key that identifies the value.
    Value(String),
}

#[derive(Clone)]
pub(super) struct Setting {
    pub purpose: Purpose,
    pub name: String,
    /// The first use.
    pub at: Location,
    /// A noun phrase.
    pub description: String,
    pub default: Option<Term>,
    pub shape: Shape,
}

impl<'a> Translator<'a> {
    pub(super) fn pseudo(&mut self, pseudo: Pseudo, at: &Location) -> Term {
        match function(pseudo).filter(|_| !self.in_condition) {
            Some((function, result)) => {
                self.share_constant(&format!("current {result}"), Term::invoke(function, Vec::new())).attribute(result)
            }
            None => self.setting(self.pseudo_setting(pseudo, at)),
        }
    }

    pub(super) fn pseudo_setting(&self, pseudo: Pseudo, at: &Location) -> Setting {
        let id = self.stack.id.as_deref();
        let field = |position| id.and_then(|id| id.split(':').nth(position)).map(Term::string);

        let (name, description, default) = match pseudo {
            Pseudo::AccountId => ("awsAccountId", "the account of the deployment, for conditions".to_owned(), field(4)),
            Pseudo::Partition => {
                ("awsPartition", "the partition of the deployment, for conditions".to_owned(), field(1))
            }
            Pseudo::Region => {
                ("awsRegion", "the same region as aws-native:region, for conditions".to_owned(), field(3))
            }
            Pseudo::UrlSuffix => ("awsUrlSuffix", "the domain of AWS's endpoints, for conditions".to_owned(), None),
            Pseudo::NotificationArns => {
                let topics = self.running.iter().flat_map(|running| &running.notification_arns);
                let default = Term::List(topics.map(Term::string).collect());
                ("notificationArns", "the topics that AWS::NotificationARNs lists".to_owned(), Some(default))
            }
            Pseudo::StackId => {
                let description = format!("the value of AWS::StackId, which must be unique: {EXAMPLE_STACK_ID}");
                ("stackId", description, id.map(Term::string))
            }
            Pseudo::StackName => {
                let [project, stack] = ["project", "stack"].map(|function| Term::Call(function, Vec::new()));
                let default = id.map_or_else(
                    || pcl::text(vec![project, Term::string("-"), stack]),
                    |id| Term::string(stack_name(id)),
                );
                ("stackName", "the value of AWS::StackName".to_owned(), Some(default))
            }
        };

        let shape = if pseudo == Pseudo::NotificationArns { Shape::strings() } else { Shape::String };
        Setting { purpose: Purpose::Pseudo(pseudo), name: name.to_owned(), at: at.clone(), description, default, shape }
    }

    pub(super) fn response_bucket(&mut self, at: &Location) -> Term {
        self.setting(Setting {
            purpose: Purpose::ResponseBucket,
            name: "customResourceBucket".to_owned(),
            at: at.clone(),
            description: "an existing bucket in this region for the responses of custom resources".to_owned(),
            default: None,
            shape: Shape::String,
        })
    }

    /// The value of a secret in a running stack. After a rotation, a lookup would return another one and cause a write.
    pub(super) fn secret(&mut self, id: &Expr, selector: &str, at: &Location) -> Term {
        let mut fields = selector.split(':').skip(1);
        let key = fields.next().unwrap_or_default();
        let mut description = format!("the Secrets Manager secret {id}");
        description.extend(fields.filter(|version| !version.is_empty()).map(|version| format!(", version {version}")));
        if !key.is_empty() {
            description = format!("the key {key} of {description}");
        }
        // The description of a function has only its location, which the copies of a loop share.
        let mut reference = format!("{id}:{selector}");
        id.walk(&mut |part| match (&part.kind, part.constant()) {
            (ExprKind::Parameter(name) | ExprKind::Ref(name) | ExprKind::FindInMap { mapping: name, .. }, _) => {
                reference.extend([" ", name]);
            }
            (ExprKind::Attribute(name, attribute), _) => reference.extend([" ", name, " ", attribute]),
            (ExprKind::If { condition: Condition::Named(name), .. }, _) => reference.extend([" ", name]),
            (_, text) => reference.extend([" ", text.unwrap_or_default()]),
        });
        let (purpose, name) = (Purpose::Secret(reference), format!("{} {key}", last_words(id)));
        self.secret_setting(Setting { purpose, name, at: at.clone(), description, default: None, shape: Shape::String })
    }

    pub(super) fn supplied(&mut self, supplied: &Supplied, shape: &Shape, at: &Location) -> Term {
        let Supplied { name, description, is_secret, values } = supplied.clone();
        let purpose = if is_secret { Purpose::Secret } else { Purpose::Value }(description.clone());
        // Pulumi converts a string to any scalar.
        let is_structured = matches!(shape, Shape::List(_) | Shape::Map(_) | Shape::Object(_));
        let shape = if is_structured { shape.clone() } else { Shape::String };
        let setting = Setting { purpose, name, at: at.clone(), description, default: None, shape };
        let is_new = !self.settings.contains_key(&setting.purpose);
        let term = if is_secret { self.secret_setting(setting) } else { self.setting(setting) };
        if let (Term::Name(name), true) = (&term, is_new && !values.is_empty()) {
            self.checks.settings.push((name.clone(), values));
        }
        term
    }

    fn secret_setting(&mut self, setting: Setting) -> Term {
        let term = self.setting(setting);
        if self.is_component {
            return Term::Call("secret", vec![term]);
        }
        if let Term::Name(name) = &term {
            self.output_variables.insert(name.clone());
        }
        term
    }

    pub(super) fn setting(&mut self, setting: Setting) -> Term {
        if let Some((name, _)) = self.settings.get(&setting.purpose) {
            return Term::name(name);
        }
        let naming = self.naming(&setting.purpose);
        let name = match naming.and_then(|it| self.reserved_keys.take(it.recorded_key.as_deref()?)) {
            Some(key) => key.to_owned(),
            None => self.names.add(naming.and_then(|it| it.words.as_ref()).unwrap_or(&setting.name), "Value"),
        };
        if let Purpose::Secret(purpose) = &setting.purpose {
            self.keys.secrets.insert(purpose.clone(), name.clone());
        }
        let term = Term::name(&name);
        self.settings.insert(setting.purpose.clone(), (name, setting));
        term
    }

    fn naming(&self, purpose: &Purpose) -> Option<&'a Naming> {
        match purpose {
            Purpose::Secret(purpose) if !self.is_component => self.running?.secrets.get(purpose),
            _ => None,
        }
    }

    pub(super) fn setting_declarations(&mut self) -> Vec<Declaration> {
        let mut declarations = Vec::new();
        let mut stored = Vec::new();
        for (name, setting) in self.settings.values() {
            let is_secret = matches!(setting.purpose, Purpose::Secret(_)) && !self.is_component;
            let naming = self.naming(&setting.purpose);
            let mut description = setting.description.clone();
            description
                .extend(naming.and_then(|it| it.label.as_ref()).map(|label| format!(" ({})", label.escape_debug())));

            let mut comment = format!("Set this to {description}.");
            if naming.is_some_and(|it| it.is_stored) {
                comment = format!("The import with `--config-stack` sets this to {description}.");
                stored.push((format!("`{name}`"), &setting.at));
            } else if setting.default.is_none() && !self.is_component {
                let help = format!("run `{}`", commands::set_config(name, is_secret));
                self.diagnostics.report(warning(&setting.at, format!("the program needs {description}"), help));
            }

            let config = Config {
                name: name.clone(),
                key: None,
                shape: setting.shape.clone(),
                description: comment,
                default: setting.default.clone().filter(|_| !self.is_component),
                is_secret,
            };
            declarations.push(config.declaration());
        }

        // One warning for all, so that those which need a command of their own stand out.
        stored.sort();
        if let Some((_, at)) = stored.first() {
            let keys = Vec::from_iter(stored.iter().map(|(key, _)| key.as_str())).join(", ");
            let message = format!("the program reads values that may be secrets from config: {keys}");
            self.diagnostics.report(warning(*at, message, "import with `--config-stack`, which stores them"));
        }
        declarations
    }
}

/// Returns the words for the config that stands for a reference to a secret.
pub(crate) fn secret_name(reference: &DynamicReference) -> String {
    match reference {
        DynamicReference::Parameter { name, .. } => last_words(name),
        DynamicReference::Secret { id, selector, .. } => {
            format!("{} {}", last_words(id), selector.split(':').nth(1).unwrap_or_default())
        }
    }
}

/// Returns the provider function for a pseudo parameter, and the property of its result.
pub(super) fn function(pseudo: Pseudo) -> Option<(&'static str, &'static str)> {
    match pseudo {
        Pseudo::AccountId => Some(("getAccountId", "accountId")),
        Pseudo::Partition => Some(("getPartition", "partition")),
        Pseudo::Region => Some(("getRegion", "region")),
        Pseudo::UrlSuffix => Some(("getUrlSuffix", "urlSuffix")),
        Pseudo::NotificationArns | Pseudo::StackId | Pseudo::StackName => None,
    }
}
