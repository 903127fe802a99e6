//! Selects the advice for an update that AWS has refused. The first row that applies decides:
//!
//! | fact | first step | replacement |
//! |---|---|---|
//! | every update lacks a required input | make the edit in AWS | second |
//! | a read-only value is invalid | wait | second |
//! | the error concerns no value, as a denial does | that of [`super::service_errors`] | no |
//! | a row lists the change as impossible | the row's, or make the edit in AWS | the row's, or second |
//! | AWS reports a changed input as not updatable | revert | second |
//! | the message names a live value that the program lacks | make the edit in AWS | no |
//! | a changed input may explain the refusal | check the value or wait, then revert | last, and worded as a guess |
//!
//! A replacement destroys data, so a step that loses nothing always precedes it.

use metadata::view::Resource;
use value::Urn;

use super::beyond_update::cannot_be_changed;
use super::replacement::{self, Order};
use super::service_errors::may_need_replacement;
use super::{class, mentions, unpatchable_properties, unwritten};
use crate::change::obstacles;
use crate::change::plan::Plan;
use crate::cloud::CloudError;
use crate::cloud::classify::ErrorClass;
use crate::cloud::message_patterns::{INVALID_MODEL, LISTS_UPDATABLE, NOT_UPDATABLE, contains_any, may_pass};
use crate::diagnostics::manual::{Advice, Topic};
use crate::model::marks::{Cursor, Mark};
use crate::state::stored::Write;

/// An update that has failed.
#[derive(Clone, Copy)]
pub(in crate::operations) struct Attempt<'a> {
    pub(in crate::operations) resource: Resource,
    pub(in crate::operations) urn: &'a Urn,
    pub(in crate::operations) plan: &'a Plan,
    pub(in crate::operations) order: Order,
    /// `None` for a caller without the inputs.
    pub(in crate::operations) write: Option<Write<'a>>,
}

/// The reason to blame changed inputs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Evidence {
    /// The message names them.
    Named,
    /// The schema says that they cannot always be updated.
    Schema,
    /// Nothing else has changed.
    None,
}

impl<'a> Attempt<'a> {
    /// Returns `None` if the general advice applies.
    pub(super) fn advice(self, error: &CloudError) -> Option<Advice> {
        let Self { resource, urn, plan, order, .. } = self;
        let (class, message) = (class(error)?, error.aws_message());
        let is_not_updatable = class == ErrorClass::NotUpdatable;
        let or_replace = |first: String| {
            Some(Topic::REPLACEMENT.step(format!("{first}\n  {}", replacement::step(resource, urn, order))))
        };

        let unpatchable = self.unpatchable(error);
        if !unpatchable.is_empty() && (is_not_updatable || error.message.contains("required key")) {
            return or_replace(format!(
                "make the edit in AWS too, then retry. Cloud Control requires {} in every update, but accepts such \
                 a value only at creation.",
                unpatchable.join(", ")
            ));
        }

        if !is_not_updatable && !may_need_replacement(class, error) {
            let read_only = self.invalid_read_only(error);
            if !read_only.is_empty() {
                return or_replace(format!(
                    "wait until {} changes in AWS. AWS sets that value itself but rejects it as invalid, which blocks \
                     every update.",
                    read_only.join(", ")
                ));
            }
            let is_about_model = class == ErrorClass::Validation && mentions::request_field(message).is_none();
            return is_about_model.then(|| self.edit_in_aws(&self.unwritten(message)))?;
        }

        let remedy = obstacles::unchangeable_rows(resource, plan)
            .find_map(|(row, path)| row.advice.map(|advice| format!("AWS cannot change {path} in place; {advice}")));
        if let Some(remedy) = remedy {
            return Some(Topic::REPLACEMENT.step(remedy));
        }
        let unchangeable = obstacles::unchangeable(resource, plan);
        if !unchangeable.is_empty() {
            return or_replace(cannot_be_changed(&unchangeable));
        }

        let (causes, evidence) = self.causes(message, is_not_updatable);
        let causes = causes.join(", ");
        if is_not_updatable && !causes.is_empty() && evidence != Evidence::None {
            return or_replace(format!(
                "AWS cannot change {causes} in place, so revert the change or replace the resource."
            ));
        }

        // A single word, as in "cannot be modified in this state", is too little to outweigh a changed input.
        let mut unwritten = self.unwritten(message);
        unwritten.retain(|path| causes.is_empty() || unwritten::has_compound_name(path));
        if causes.is_empty() || !unwritten.is_empty() {
            return self.edit_in_aws(&unwritten);
        }

        let first = match evidence {
            Evidence::Named => "check the value, or wait and retry",
            Evidence::Schema | Evidence::None => "if the resource is busy, wait and run again",
        };
        or_replace(format!("{first}. Revert or replace only if AWS means that {causes} can never change."))
    }

    fn edit_in_aws(self, unwritten: &[String]) -> Option<Advice> {
        let paths = unwritten.iter().map(|path| mentions::as_input(self.resource, path));
        (!unwritten.is_empty()).then(|| {
            Topic::SERVICE_ERROR.step(format!(
                "the message names {}, which AWS has but the program does not set.\n  \
                 If your edit conflicts with that value, set both. If AWS rejects the value itself, make your edit in \
                 AWS too, then retry; see \"A refused update\" in updates.md.",
                Vec::from_iter(paths).join(", ")
            ))
        })
    }

    fn unwritten(self, message: &str) -> Vec<String> {
        let write = self.write.filter(|_| !contains_any(message, LISTS_UPDATABLE) && !may_pass(message));
        write.map(|write| unwritten::named(self.resource, write, message)).unwrap_or_default()
    }

    fn unpatchable(self, error: &CloudError) -> Vec<String> {
        match unpatchable_properties(self.resource).as_slice() {
            // Only the error shows that a nested property, or one of several alternatives, is required.
            [] => self.mentioned(error, |marks| marks.covered(Mark::WriteOnly) && marks.covered(Mark::CreateOnly)),
            names => names.iter().map(|name| (*name).to_owned()).collect(),
        }
    }

    /// The changed inputs that may explain a rejection.
    fn causes(self, message: &str, is_not_updatable: bool) -> (Vec<&'a str>, Evidence) {
        let Self { resource, plan, .. } = self;
        let mut suspects: Vec<&str> = plan.conditional.iter().map(String::as_str).collect();
        suspects.extend(plan.tags.as_deref().filter(|_| resource.tags().is_some_and(|tags| !tags.updatable)));
        if !is_not_updatable && !contains_any(message, NOT_UPDATABLE) {
            return (mentions::among(suspects, message, resource.cfn_type()), Evidence::Named);
        }
        let changed: Vec<&str> = plan.detailed.keys().map(String::as_str).collect();
        let named = mentions::among(changed.clone(), message, resource.cfn_type());
        if !named.is_empty() || !mentions::properties(resource, message).is_empty() {
            return (named, Evidence::Named);
        }

        // A schema that lists conditional properties specifies when its handler rejects a change. Other schemas may be
        // incomplete: that of an EC2 volume lists nothing, and the handler reports that "properties other than … cannot be
        // updated".
        let is_incomplete =
            resource.conditional_create_only().is_empty() && (!is_not_updatable || resource.create_only().is_empty());
        if suspects.is_empty() && is_incomplete { (changed, Evidence::None) } else { (suspects, Evidence::Schema) }
    }

    /// The read-only values that failed validation, and that the update does not change.
    fn invalid_read_only(self, error: &CloudError) -> Vec<String> {
        let mut paths = self.mentioned(error, |marks| marks.covered(Mark::ReadOnly));
        let is_changed =
            |path: &String| self.plan.detailed.keys().any(|it| path.starts_with(it) || it.starts_with(path));
        paths.retain(|path| !is_changed(path) && contains_any(&error.message, INVALID_MODEL));
        paths
    }

    /// Of the first few paths in the error message, those whose marks satisfy `is_selected`.
    fn mentioned(self, error: &CloudError, is_selected: impl Fn(Cursor) -> bool) -> Vec<String> {
        let mut paths = mentions::properties(self.resource, &error.message);
        paths.retain(|path| is_selected(path.split('.').fold(Cursor::root(self.resource), Cursor::enter)));
        paths
    }
}
