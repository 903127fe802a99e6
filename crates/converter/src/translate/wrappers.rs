//! A resource that Cloud Control cannot provision becomes a CloudFormation stack with that resource alone.
//!
//! The template is a JSON value that holds the program's values, never text that they are pasted into. Anyone who may read
//! the stack can read its template, so a value that may be secret is passed as a `NoEcho` parameter.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use metadata::view::Type;

use super::catalog::Target;
use super::eventual::{Eventual, Sources};
use super::program::Translator;
use super::shape::{Shape, find_property};
use crate::diagnostic::warning;
use crate::pcl::Term;
use crate::template::{Expr, ExprKind, Resource, Template};

pub(super) const REF_OUTPUT: &str = "Ref";
const LOGICAL_ID: &str = "Resource";

/// The only attributes of such types that are lists. An output must be a string.
const LIST_ATTRIBUTES: [(&str, &str); 2] =
    [("AWS::FSx::FileSystem", "OntapInterclusterIpAddresses"), ("AWS::MediaLive::Channel", "Inputs")];

/// What the wrappers of one template need to know about the rest of it.
pub(super) struct Wrappers<'a> {
    sources: Sources<'a>,
    /// The attributes that the template reads, by resource. `None` stands for `Ref`.
    uses: HashMap<&'a str, BTreeSet<Option<&'a str>>>,
    has_secret_mapping: bool,
    /// While the properties of a wrapper are translated, the type and value of each parameter.
    parameters: Option<Vec<(&'static str, Term)>>,
}

pub(super) fn output_name(attribute: &str) -> String {
    "Attribute".chars().chain(attribute.chars().filter(char::is_ascii_alphanumeric)).collect()
}

pub(super) fn is_list(resource: &Resource, attribute: &str) -> bool {
    LIST_ATTRIBUTES.contains(&(&resource.type_name, attribute))
}

impl<'a> Translator<'a> {
    pub(super) fn wrapper_inputs(&mut self, resource: &'a Resource) -> Vec<(String, Term)> {
        let message = format!("Cloud Control does not manage {}", resource.type_name);
        let help =
            "where a change would replace it, the update fails; then run `pulumi up --replace` with this stack's URN";
        self.notes.push(format!("{message}, so a CloudFormation stack does;\n{help}."));
        let message = format!("{message}, so `{}` becomes a CloudFormation stack with one resource", resource.name);
        self.diagnostics.report(warning(&resource.at, message, help));

        self.wrappers().parameters = Some(Vec::new());
        let properties = self.map(&resource.properties, &Shape::Any);
        let parameters = self.wrappers().parameters.take().unwrap_or_default();
        let (mut declarations, mut values) = (Vec::new(), Vec::new());
        for (index, (ty, value)) in parameters.into_iter().enumerate() {
            let declaration =
                [("Type", Term::string(ty)), ("NoEcho", Term::Boolean(true)), ("Default", Term::string(""))];
            declarations.push((parameter_name(index), object(declaration)));
            values.push((parameter_name(index), value));
        }
        let declaration = object([("Type", Term::string(&resource.type_name)), ("Properties", properties)]);
        let uses = self.wrappers().uses.get(resource.name.as_str()).into_iter().flatten();
        let outputs: BTreeMap<_, _> = uses.map(|attribute| output(resource, *attribute)).collect();
        let template = object([
            ("Parameters", Term::Object(declarations)),
            ("Resources", object([(LOGICAL_ID, declaration)])),
            ("Outputs", Term::Object(outputs.into_iter().collect())),
        ]);
        let capabilities = resource.type_name.starts_with("AWS::IAM::").then(|| Term::string("CAPABILITY_NAMED_IAM"));
        entries([
            ("templateBody", template),
            ("parameters", Term::Object(values)),
            ("capabilities", Term::List(Vec::from_iter(capabilities))),
            ("stackPolicyBody", policy()),
        ])
    }

    /// Inside the properties of a wrapper, translates anything but a written list, mapping or `Fn::If`.
    pub(super) fn stack_parameter(&mut self, expr: &'a Expr, shape: &Shape) -> Option<Term> {
        if matches!(expr.kind, ExprKind::List(_) | ExprKind::Object(_) | ExprKind::If { .. }) {
            return None;
        }
        let wrappers = self.wrappers.as_mut()?;
        let mut parameters = wrappers.parameters.take()?;
        let mut may_be_secret = wrappers.sources.classify(expr) == Some(Eventual::MaybeSecret);
        expr.walk(&mut |it| {
            may_be_secret |= wrappers.has_secret_mapping && matches!(it.kind, ExprKind::FindInMap { .. })
        });
        let term = if may_be_secret {
            parameters.push(match self.is_computed_list(expr) {
                true => ("CommaDelimitedList", self.joined(expr)),
                false => ("String", self.required(expr, &Shape::String)),
            });
            object([("Ref", Term::String(parameter_name(parameters.len() - 1)))])
        } else {
            self.value(expr, shape)
        };
        self.wrappers().parameters = Some(parameters);
        Some(term)
    }

    fn is_computed_list(&self, expr: &Expr) -> bool {
        match &expr.kind {
            ExprKind::Split(..) | ExprKind::Cidr(_) | ExprKind::GetAzs(_) => true,
            ExprKind::Parameter(name) => self.parameters.get(name.as_str()).is_some_and(|it| it.source.is_list),
            ExprKind::Attribute(name, attribute) => match self.resources.get(name.as_str()).map(|it| it.source) {
                Some((_, Target::Native(native))) => {
                    find_property(native.properties(), attribute).is_some_and(|it| matches!(it.ty(), Type::Array(_)))
                }
                found => found.is_some_and(|(resource, _)| is_list(resource, attribute)),
            },
            _ => false,
        }
    }

    fn wrappers(&mut self) -> &mut Wrappers<'a> {
        let (stack, arguments) = (self.stack, self.arguments);
        self.wrappers.get_or_insert_with(|| {
            let sources = Sources::new(stack, arguments);
            let mut mappings = stack.template.mappings.iter();
            let has_secret_mapping = mappings.any(|(_, it)| sources.classify(it) == Some(Eventual::MaybeSecret));
            Wrappers { sources, uses: uses(&stack.template), has_secret_mapping, parameters: None }
        })
    }
}

fn uses(template: &Template) -> HashMap<&str, BTreeSet<Option<&str>>> {
    let mut uses: HashMap<_, BTreeSet<_>> = HashMap::new();
    let values = template.resources.iter().flat_map(Resource::values);
    for value in values.chain(template.outputs.iter().map(|output| &output.value)) {
        value.walk(&mut |expr| match &expr.kind {
            ExprKind::Ref(name) => _ = uses.entry(name.as_str()).or_default().insert(None),
            ExprKind::Attribute(name, attribute) => _ = uses.entry(name).or_default().insert(Some(attribute.as_str())),
            _ => {}
        });
    }
    uses
}

fn output(resource: &Resource, attribute: Option<&str>) -> (String, Term) {
    let Some(attribute) = attribute else {
        return (REF_OUTPUT.to_owned(), object([("Value", object([("Ref", Term::string(LOGICAL_ID))]))]));
    };
    let mut value = object([("Fn::GetAtt", Term::List(vec![Term::string(LOGICAL_ID), Term::string(attribute)]))]);
    if is_list(resource, attribute) {
        value = object([("Fn::Join", Term::List(vec![Term::string(","), value]))]);
    }
    (output_name(attribute), object([("Value", value)]))
}

/// Pulumi's plan shows only an update of the stack, so CloudFormation must not replace or delete the resource in it.
fn policy() -> Term {
    let statement = |effect, actions: &[&str]| {
        let actions = Term::List(actions.iter().copied().map(Term::string).collect());
        let all = Term::string("*");
        object([("Effect", Term::string(effect)), ("Action", actions), ("Principal", all.clone()), ("Resource", all)])
    };
    let statements = vec![statement("Allow", &["Update:*"]), statement("Deny", &["Update:Replace", "Update:Delete"])];
    object([("Statement", Term::List(statements))])
}

fn parameter_name(index: usize) -> String {
    format!("Secret{}", index + 1)
}

fn object<const N: usize>(members: [(&str, Term); N]) -> Term {
    Term::Object(entries(members))
}

/// Omits empty lists and objects.
fn entries<const N: usize>(members: [(&str, Term); N]) -> Vec<(String, Term)> {
    let is_empty = |term: &Term| *term == Term::Object(Vec::new()) || *term == Term::List(Vec::new());
    members.into_iter().filter(|(_, term)| !is_empty(term)).map(|(name, term)| (name.to_owned(), term)).collect()
}
