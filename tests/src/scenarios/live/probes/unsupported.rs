//! The probe of a type that Cloud Control is believed to reject although it has a create handler.

use anyhow::{Context, Result, bail};
use aws::cloud_control::api::Mutation;

use super::super::cases::Model;
use super::super::subject::Subject;
use super::Verdict;

/// Claim: CreateResource is not supported. `model` refers to a missing resource, so that no handler can succeed with it.
pub fn create(subject: &Subject<'_>, type_name: &str, model: &Model) -> Result<Verdict> {
    let resource = generated::resource_by_cfn(type_name).with_context(|| format!("the package lacks {type_name}"))?;
    let (aws, ledger) = (&subject.runner.aws, &subject.runner.ledger);
    let response = aws.write(resource, Mutation::Create { desired: &serde_json::to_string(model)? })?;
    match response.failure {
        Some((code, message)) if code == "UnsupportedActionException" => Ok(Verdict::Confirmed(message)),
        // Any other exception, such as a denial, may come before the check of the type.
        Some((code, message)) if !response.was_accepted => bail!("{code}: {message}"),
        Some((code, _)) => Ok(Verdict::Contradicted(format!("the create handler ran and failed with {code}"))),
        None => {
            // It is recorded only now, because the clean-up cannot search for a type that has no list handler.
            let index = ledger.begin(&subject.case.name, resource, model.clone())?;
            ledger.identify(index, &response.identifier.context("the create succeeded without an identifier")?);
            Ok(Verdict::Contradicted("the create succeeded".into()))
        }
    }
}
