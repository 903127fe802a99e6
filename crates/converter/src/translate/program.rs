//! Translates one template to one PCL file, and holds the state of that translation.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use super::catalog::{self, Target};
use super::checks::Checks;
use super::components::{Interface, Interfaces};
use super::eventual::{Arguments, Conditions};
use super::keys::Keys;
use super::names::{Names, without_hash};
use super::numbers::Uses;
use super::settings::{Purpose, Setting};
use super::shape::Shape;
use super::wrappers::Wrappers;
use super::{Options, RunningStack, shadowing};
use crate::diagnostic::{Diagnostics, Location, warning};
use crate::document::Budget;
use crate::pcl::{self, Body, Declaration, Term};
use crate::template::{Condition, Expr, Output, Parameter, Resource, Stack};

pub(super) struct Translator<'a> {
    pub stack: &'a Stack,
    pub running: Option<&'a RunningStack>,
    pub is_component: bool,
    pub arguments: &'a Arguments<'a>,
    pub eventual_conditions: Conditions<'a>,
    pub diagnostics: &'a mut Diagnostics,
    /// Limits the size of the program, because a value of a mapping is copied for each use with constant keys.
    pub budget: Budget,
    pub names: Names,
    pub parameters: HashMap<&'a str, Variable<&'a Parameter>>,
    pub mappings: HashMap<&'a str, Variable<&'a Expr>>,
    /// The values of all mappings, by the mapping and both keys.
    pub mapping_values: HashMap<[&'a str; 3], &'a Expr>,
    /// `True` and `TRUE`, if some mapping spells true that way.
    pub true_spellings: BTreeSet<&'a str>,
    pub conditions: HashMap<&'a str, Variable<()>>,
    pub resources: HashMap<&'a str, Variable<(&'a Resource, Target<'a>)>>,
    /// The uses of each parameter so far, and all of them as an earlier pass found them.
    pub uses: HashMap<&'a str, Uses>,
    pub known_uses: HashMap<&'a str, Uses>,
    /// Parameters that a condition compares, each with the constants on the other side.
    pub compared: HashMap<&'a str, BTreeSet<&'a str>>,
    pub checks: Checks<'a>,
    /// Config that the template has no parameter for, with its name in the program.
    pub settings: BTreeMap<Purpose, (String, Setting)>,
    pub keys: Keys,
    pub project_defaults: Vec<(String, String)>,
    /// The recorded keys that are reserved in `names`, and not yet in use.
    pub reserved_keys: HashSet<&'a str>,
    /// The variables that hold outputs, or resources.
    pub output_variables: HashSet<String>,
    /// The name of each value that has a variable.
    shared: HashMap<Term, String>,
    /// Variables that depend on nothing but config, such as the region.
    pub constants: Vec<Declaration>,
    /// Resources and outputs, each after the variables that it introduced.
    pub body: Vec<Declaration>,
    /// Comments for the declaration that is being translated.
    pub notes: Vec<String>,
    /// The variables with placeholders that this declaration must wait for.
    pub blockers: Vec<Term>,
    /// The resources that this declaration reads.
    pub read: HashSet<&'a str>,
    /// The condition of this declaration.
    pub own_condition: Option<&'a Condition>,
    /// The number of conditions around the current expression. Under one, a call must not move to a variable.
    pub guards: usize,
    /// Whether the current expression is part of a condition's variable or of a resource option, which need plain values.
    pub in_condition: bool,
    /// Set once a resource needs a CloudFormation stack.
    pub wrappers: Option<Wrappers<'a>>,
}

pub(super) struct Variable<T> {
    pub name: String,
    pub source: T,
    pub is_used: bool,
}

/// Returns the PCL of the program, or of the component in `directory`.
pub(super) fn translate(
    stack: &Stack,
    directory: Option<&str>,
    arguments: &Arguments,
    options: &Options,
    interfaces: &Interfaces,
    diagnostics: &mut Diagnostics,
) -> (String, Interface) {
    // A first pass finds how numbers are used, and the names that variables cannot have.
    let mut ignored = Diagnostics::default();
    let mut first_pass = Translator::new(stack, options, arguments, directory.is_some(), &mut ignored);
    let hidden = shadowing::hidden(&first_pass.declarations(interfaces).0, &first_pass.output_variables);
    let mut translator = Translator::new(stack, options, arguments, directory.is_some(), diagnostics);
    translator.known_uses = first_pass.uses;
    hidden.iter().for_each(|name| _ = translator.names.add(name, "Value"));
    let (declarations, outputs) = translator.declarations(interfaces);

    let mut parameters = HashMap::new();
    for (name, variable) in translator.parameters.iter().filter(|(_, variable)| variable.is_used) {
        parameters.insert((*name).to_owned(), (variable.name.clone(), translator.config_shape(variable.source)));
    }
    let settings = translator.settings.into_values().collect();
    let directory = directory.unwrap_or_default().to_owned();
    let Translator { keys, project_defaults, .. } = translator;
    let interface = Interface { directory, parameters, settings, outputs, keys, project_defaults };
    (pcl::print(stack.template.description.as_deref(), &declarations), interface)
}

impl<'a> Translator<'a> {
    fn new(
        stack: &'a Stack,
        options: &'a Options,
        arguments: &'a Arguments<'a>,
        is_component: bool,
        diagnostics: &'a mut Diagnostics,
    ) -> Self {
        Self {
            stack,
            running: options.running.as_ref(),
            is_component,
            arguments,
            eventual_conditions: Conditions::new(&stack.template, arguments),
            diagnostics,
            budget: Budget::default(),
            names: if is_component { Names::of_component() } else { Names::new() },
            parameters: HashMap::new(),
            mappings: HashMap::new(),
            mapping_values: HashMap::new(),
            true_spellings: BTreeSet::new(),
            conditions: HashMap::new(),
            resources: HashMap::new(),
            uses: HashMap::new(),
            known_uses: HashMap::new(),
            compared: super::conditions::compared_parameters(&stack.template),
            checks: Checks::default(),
            settings: BTreeMap::new(),
            keys: Keys::default(),
            project_defaults: Vec::new(),
            reserved_keys: HashSet::new(),
            output_variables: HashSet::new(),
            shared: HashMap::new(),
            constants: Vec::new(),
            body: Vec::new(),
            notes: Vec::new(),
            blockers: Vec::new(),
            read: HashSet::new(),
            own_condition: None,
            guards: 0,
            in_condition: false,
            wrappers: None,
        }
    }

    /// Translates the template. Also returns the name of each output by its name in the template.
    fn declarations(&mut self, interfaces: &'a Interfaces) -> (Vec<Declaration>, BTreeMap<String, String>) {
        let template = &self.stack.template;
        self.declare(interfaces);
        template.resources.iter().for_each(|resource| self.resource(resource));
        let (mut outputs, mut names) = (BTreeMap::new(), Names::of_component());
        for output in &template.outputs {
            let name = if self.is_component { names.add(&output.name, "Output") } else { output.name.clone() };
            self.output(output, &name);
            outputs.insert(output.name.clone(), name);
        }
        let body = std::mem::take(&mut self.body);
        // The rest precedes the body in the file, so its calls cannot move to variables there.
        self.guards = 1;
        // Each of these steps can use the declarations of the next, so they run in the reverse of the file's order.
        let conditions = self.condition_declarations();
        let mappings = self.mapping_declarations();
        let checks = self.check_declarations();
        let mut declarations = self.parameter_declarations();
        declarations.extend(self.setting_declarations().into_iter().chain(checks));
        declarations.append(&mut self.constants);
        declarations.extend(mappings.into_iter().chain(conditions).chain(body));
        (declarations, outputs)
    }

    /// Names the template's declarations. Parameters choose first, because users type their names.
    fn declare(&mut self, interfaces: &'a Interfaces) {
        let template = &self.stack.template;
        for parameter in &template.parameters {
            let variable = self.variable(&parameter.name, "Parameter", parameter);
            if self.is_secret_config(parameter) {
                self.output_variables.insert(variable.name.clone());
            }
            self.parameters.insert(&parameter.name, variable);
        }

        if let Some(running) = self.running
            && !self.is_component
        {
            let keys = running.recorded_keys.iter().map(String::as_str);
            self.reserved_keys = keys.filter(|key| self.names.reserve(key)).collect();
        }

        for resource in &template.resources {
            if self.diagnostics.is_full() {
                return;
            }
            let target = catalog::target(resource, self.stack, interfaces);
            let target = self.diagnostics.check(target).unwrap_or(Target::Unsupported(""));
            let kind =
                resource.type_name.rsplit("::").next().filter(|it| it.starts_with(|it: char| it.is_ascii_alphabetic()));
            let kind: String = kind.unwrap_or("Resource").chars().filter(char::is_ascii_alphanumeric).collect();
            let variable = self.variable(without_hash(&resource.name), &kind, (resource, target));
            self.output_variables.insert(variable.name.clone());
            self.resources.insert(&resource.name, variable);
        }

        for (name, mapping) in &template.mappings {
            let variable = self.variable(name, "Mapping", mapping);
            self.mappings.insert(name, variable);
            for (first, row) in mapping.entries() {
                let values =
                    row.entries().iter().map(|(second, value)| ([name, first, second].map(String::as_str), value));
                self.mapping_values.extend(values);
            }
        }
        let values = self.mapping_values.values().filter_map(|value| value.constant());
        self.true_spellings = values.filter(|text| matches!(*text, "True" | "TRUE")).collect();

        for (name, _) in &template.conditions {
            let variable = self.variable(name, "Condition", ());
            self.conditions.insert(name, variable);
        }
    }

    fn variable<T>(&mut self, name: &str, kind: &str, source: T) -> Variable<T> {
        Variable { name: self.names.add(name, kind), source, is_used: false }
    }

    fn output(&mut self, output: &'a Output, name: &str) {
        self.notes.extend(output.description.clone());
        if let Some(export) = &output.export_name {
            let help = "keep the exporting stack until its importers read this output with a stack reference";
            self.note(&export.at, format!("`{export}` is a stack output now, not a CloudFormation export"), help);
        }
        let shape = if output.value.constant().is_some() { Shape::String } else { Shape::Union(vec![Shape::Any]) };
        self.begin(output.condition.as_ref());
        let mut value = self.value(&output.value, &shape).unconverted();
        if let Some(condition) = &output.condition {
            value = Term::choice(self.condition(condition), value, Term::Null);
        }
        // In a component, the TypeScript generator needs an output, and the Python generator a bare reference.
        let is_reference = matches!(&value, Term::Attribute(object, _) if matches!(**object, Term::Name(_)));
        if self.is_component && !is_reference {
            value = self.all_outputs(value);
            value = self.share(&format!("{name} value"), value);
        }
        self.block("output", vec![name.to_owned()], vec![("value".to_owned(), value)], Vec::new());
    }

    /// Starts a resource or output.
    pub fn begin(&mut self, condition: Option<&'a Condition>) {
        self.read.clear();
        self.own_condition = condition;
        self.guards = usize::from(condition.is_some());
    }

    /// Makes each branch an output.
    pub fn all_outputs(&self, term: Term) -> Term {
        term.in_branches(&|branch| if self.has_output(&branch) { branch } else { branch.into_output() })
    }

    /// Ends the current declaration.
    pub fn block(
        &mut self,
        keyword: &'static str,
        labels: Vec<String>,
        attributes: Vec<(String, Term)>,
        options: Vec<(String, Term)>,
    ) {
        let comments = std::mem::take(&mut self.notes);
        self.body.push(Declaration { comments, body: Body::Block { keyword, labels, attributes, options } });
    }

    /// Returns a variable for a value, and declares it before the current declaration if it is new.
    pub fn share(&mut self, name: &str, value: Term) -> Term {
        let (variable, declaration) = self.intern(name, value);
        self.body.extend(declaration);
        variable
    }

    /// Shares the result of a provider function, not a property of it: the generators lose the type of such a variable.
    ///
    /// Under a condition the call stays in place, since an export that only production imports may not exist elsewhere.
    pub fn share_call(&mut self, name: &str, call: Term) -> Term {
        if self.in_condition || (self.guards > 0 && !self.shared.contains_key(&call)) {
            call
        } else {
            self.share(name, call)
        }
    }

    /// Whether a term is or contains a Pulumi output.
    pub fn has_output(&self, term: &Term) -> bool {
        term.any(&mut |term| match term {
            Term::Name(name) => self.output_variables.contains(name),
            _ => matches!(term, Term::Call("invoke" | "secret", _)),
        })
    }

    /// Returns a variable at the top of the file for a value that needs only config, and that any stack may evaluate.
    pub fn share_constant(&mut self, name: &str, value: Term) -> Term {
        let (variable, declaration) = self.intern(name, value);
        self.constants.extend(declaration);
        variable
    }

    fn intern(&mut self, name: &str, value: Term) -> (Term, Option<Declaration>) {
        if let Some(known) = self.shared.get(&value) {
            return (Term::name(known), None);
        }
        let name = self.names.add(name, "Value");
        if self.has_output(&value) {
            self.output_variables.insert(name.clone());
        }
        self.shared.insert(value.clone(), name.clone());
        (Term::name(&name), Some(Declaration { comments: Vec::new(), body: Body::Local(name, value) }))
    }

    /// Warns about something that the program lacks, and marks the current declaration.
    pub fn note(&mut self, at: &Location, message: String, help: &str) {
        self.notes.push(format!("TODO: {message} (line {}); {help}.", at.line));
        self.diagnostics.report(warning(at, message, help));
    }

    /// Stops the program at a setting without which the current resource would differ from the template's.
    /// In a running stack the setting has taken effect already, so there it is only noted.
    pub fn lost_setting(&mut self, name: &str, at: &Location, message: String, help: &str) {
        if self.running.is_some() {
            return self.note(at, message, help);
        }
        let placeholder = self.placeholder(at, message, help);
        self.wait_for(name, placeholder);
    }

    /// Declares a variable with `placeholder`, on which the current resource depends.
    pub fn wait_for(&mut self, name: &str, placeholder: Term) {
        let name = self.names.add(name, "Property");
        self.blockers.push(Term::name(&name));
        self.body.push(Declaration { comments: Vec::new(), body: Body::Local(name, placeholder) });
    }

    /// Warns about a value without an equivalent, and returns a placeholder that stops the program.
    pub fn placeholder(&mut self, at: &Location, message: String, help: &str) -> Term {
        let placeholder = Term::placeholder(&format!("{message} (line {})", at.line));
        let help = format!(
            "{help}{} program stops at its placeholder until then",
            if help.ends_with('?') { " The" } else { "; the" }
        );
        self.diagnostics.report(warning(at, message, help));
        placeholder
    }
}
