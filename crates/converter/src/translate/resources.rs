//! Translates resources.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use super::catalog::Target;
use super::lists::without_nulls;
use super::program::Translator;
use super::shape::Shape;
use crate::diagnostic::{error, warning};
use crate::pcl::{Body, Declaration, Operator, Term};
use crate::template::{Condition, Pseudo, Resource};

pub(crate) const CUSTOM_RESOURCE: &str = "aws-native:cloudformation:CustomResourceEmulator";
const STACK: &str = "aws-native:cloudformation:Stack";
const EXTENSION_RESOURCE: &str = "aws-native:index:ExtensionResource";

const PROTECT_NOTE: &str = "The template retains this resource. You can remove `protect` after the first `pulumi up`.";

/// The most dependencies that share a test. Each repeats the test, so the cost is quadratic.
const MAX_GROUP: usize = 16;

impl<'a> Translator<'a> {
    pub(super) fn resource(&mut self, resource: &'a Resource) {
        let Some(variable) = self.resources.get(resource.name.as_str()) else { return };
        let (name, (_, target)) = (variable.name.clone(), variable.source);
        self.begin(resource.condition.as_ref());
        self.notes.extend(resource.comments.iter().cloned());
        if resource.is_guard {
            return self.guard(name);
        }

        let (keyword, token, mut inputs) = match target {
            Target::Native(native) => {
                let inputs = self.properties(&resource.properties, native.properties(), &resource.at);
                ("resource", native.token().to_owned(), inputs)
            }
            Target::Custom => ("resource", CUSTOM_RESOURCE.to_owned(), self.custom_inputs(resource)),
            Target::Extension => ("resource", EXTENSION_RESOURCE.to_owned(), self.extension_inputs(resource)),
            Target::Wrapped => ("resource", STACK.to_owned(), self.wrapper_inputs(resource)),
            Target::Component(interface) => {
                let path = format!("{}/{}", if self.is_component { ".." } else { "." }, interface.directory);
                ("component", path, self.component_inputs(resource, interface))
            }
            // An unknown type has its error already.
            Target::Unsupported(_) if self.diagnostics.has_errors() => return,
            Target::Unsupported(aws_token) => return self.unsupported(resource, name, aws_token),
        };
        if name != resource.name {
            inputs.insert(0, ("__logicalName".to_owned(), Term::string(&resource.name)));
        }

        self.note_attributes(resource, target);
        let retains = self.retention(resource);
        // The first `up` would otherwise lift the import's protection before the state has `retainOnDelete`.
        let protects = retains.clone().filter(|_| self.running.is_some());
        self.notes.extend(protects.is_some().then(|| PROTECT_NOTE.to_owned()));

        let ignored = resource.ignored.iter().map(|path| Term::Name(path.to_string())).collect();
        let options = [
            ("range", self.range(resource)),
            ("dependsOn", self.depends_on(resource)),
            ("protect", protects.or(resource.is_protected.then_some(Term::Boolean(true)))),
            ("retainOnDelete", retains),
            ("ignoreChanges", (!resource.ignored.is_empty()).then_some(Term::List(ignored))),
            ("customTimeouts", custom_timeouts(resource)),
        ];
        let options = options.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect();
        self.block(keyword, vec![name, token], inputs, options);
    }

    fn note_attributes(&mut self, resource: &Resource, target: Target) {
        for (attribute, at) in &resource.unsupported {
            let help = match *attribute {
                "CreationPolicy" => "Pulumi waits for no signal, so remove `cfn-signal` from the user data",
                "UpdatePolicy" => "updates follow the service's defaults, so roll out changes to instances yourself",
                _ => "`cfn-init` needs a CloudFormation stack, so move this setup into the user data",
            };
            let message = format!("{attribute} has no equivalent");
            match *attribute {
                "AWS::CloudFormation::Init" => self.lost_setting("cfn init", at, message, help),
                _ => self.note(at, message, help),
            }
        }
        if resource.is_nested_stack() && !matches!(target, Target::Component(_)) {
            let message =
                format!("`{}` stays a CloudFormation stack, because its template is not a local file", resource.name);
            let help = "to get a component, set TemplateURL to the path of a copy, or convert the running stack";
            self.diagnostics.report(warning(&resource.at, message, help));
        }
    }

    fn unsupported(&mut self, resource: &'a Resource, name: String, aws_token: &str) {
        let help = match aws_token {
            "" => "manage it with another provider, or remove it".to_owned(),
            token => format!("declare it as `{token}` of the `aws` package"),
        };
        let message = format!("`{}` is an {}, which Cloud Control does not manage", resource.name, resource.type_name);
        let mut value = self.placeholder(&resource.at, message, &help);
        if let Some(condition) = &resource.condition {
            value = Term::choice(self.plain_condition(condition), value, Term::Null);
        }
        self.body.push(Declaration { comments: vec![format!("TODO: {help}.")], body: Body::Local(name, value) });
    }

    fn custom_inputs(&mut self, resource: &'a Resource) -> Vec<(String, Term)> {
        let Some(service_token) = resource.property("ServiceToken") else {
            let message = format!("the custom resource `{}` has no `ServiceToken`", resource.name);
            self.diagnostics.report(error(&resource.at, message, "add the ARN of its function"));
            return Vec::new();
        };

        let is_topic = service_token
            .resources()
            .iter()
            .filter_map(|name| self.resources.get(name))
            .any(|it| it.source.0.type_name == "AWS::SNS::Topic");
        let service_token = if is_topic || service_token.to_string().contains(":sns:") {
            let message = format!("the custom resource `{}` is backed by an SNS topic", resource.name);
            self.placeholder(&service_token.at, message, "use the ARN of the function that handles its events")
        } else {
            self.string(service_token)
        };

        let mut inputs = vec![
            ("resourceType", Term::string(&resource.type_name)),
            ("serviceToken", service_token),
            ("bucketName", self.response_bucket(&resource.at)),
            ("bucketKeyPrefix", Term::string("custom-resources")),
            // Handlers also get `ServiceToken` here, and some fail without it.
            ("customResourceProperties", self.map(&resource.properties, &Shape::Any)),
        ];
        if self.stack.id.is_some() {
            inputs.push(("stackId", self.pseudo(Pseudo::StackId, &resource.at)));
        }
        inputs.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
    }

    fn extension_inputs(&mut self, resource: &'a Resource) -> Vec<(String, Term)> {
        let message = format!("the schema of {} is not known, so values keep their written types", resource.type_name);
        self.note(
            &resource.at,
            message,
            "list its create-only and write-only properties in `createOnly` and `writeOnly`",
        );
        let properties = self.map(&resource.properties, &Shape::Any);
        vec![("type".to_owned(), Term::string(&resource.type_name)), ("properties".to_owned(), properties)]
    }

    fn range(&mut self, resource: &'a Resource) -> Option<Term> {
        let condition = resource.condition.as_ref().map(|condition| self.plain_condition(condition));
        let items = resource.for_each.as_ref().map(|list| {
            // By position, removing the first item would move the others to resources that are then deleted.
            self.exact_list(list, &Shape::String).in_branches(&|list| Term::Keyed(Box::new(list)))
        });
        match (condition, items) {
            (Some(condition), Some(items)) => Some(Term::choice(condition, items, Term::Object(Vec::new()))),
            (condition, items) => condition.or(items),
        }
    }

    /// Lists `DependsOn`, the placeholders of unknown properties, and references that the translated inputs have lost.
    fn depends_on(&mut self, resource: &'a Resource) -> Option<Term> {
        let explicit: HashSet<_> = resource.depends_on.iter().map(String::as_str).collect();
        let (mut terms, mut listed) = (std::mem::take(&mut self.blockers), HashSet::new());

        // A repeated resource is a map, whose values PCL can list but cannot add to other dependencies.
        let unread: BTreeSet<_> =
            resource.dependencies().into_iter().filter(|name| !self.read.contains(name)).collect();
        let mut unread = unread.into_iter().filter_map(|name| self.resources.get(name));
        if let (Some(only), None, true) = (unread.next(), unread.next(), terms.is_empty())
            && only.source.0.for_each.is_some()
        {
            return Some(Term::Values(Box::new(Term::name(&only.name))));
        }

        // Resources with the same condition share a test, because each further test doubles the list.
        let mut conditional: BTreeMap<&str, Vec<Term>> = BTreeMap::new();
        for name in resource.dependencies() {
            let Some(variable) = self.resources.get(name) else { continue };
            let (dependency, _) = variable.source;
            let is_implied = self.read.contains(name) && !explicit.contains(name);
            if is_implied || !listed.insert(name) {
                continue;
            }
            let term = Term::name(&variable.name);
            match dependency.condition.as_ref().filter(|_| dependency.for_each.is_none()) {
                None => terms.push(term),
                Some(Condition::Named(condition)) => conditional.entry(condition).or_default().push(term),
                Some(_) => conditional.entry(&variable.name).or_default().push(term),
            }
        }

        for group in conditional.values().flat_map(|group| group.chunks(MAX_GROUP)) {
            // TypeScript narrows the type of a variable only after a test of that variable.
            let tests = group.iter().map(|it| Term::Operation(Operator::NotEqual, vec![it.clone(), Term::Null]));
            let exists = Term::joined_by(Operator::And, tests.collect());
            terms.extend(group.iter().map(|it| Term::choice(exists.clone(), it.clone(), Term::Null)));
        }
        (!terms.is_empty()).then(|| if conditional.is_empty() { Term::List(terms) } else { without_nulls(terms) })
    }
}

fn custom_timeouts(resource: &Resource) -> Option<Term> {
    let seconds: u32 =
        resource.property("ServiceTimeout").filter(|_| resource.is_custom())?.constant()?.parse().ok()?;
    let limits =
        ["create", "update", "delete"].map(|operation| (operation.to_owned(), Term::String(format!("{seconds}s"))));
    Some(Term::Object(limits.into()))
}
