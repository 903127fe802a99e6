//! Handles Parameterize, and the configuration of the resulting packages.

use aws::config::inherit;
use protocol::codec::{DecodeOptions, EncodeOptions, encode};
use protocol::pulumirpc::parameterize_request::{Parameters, ParametersValue};
use tonic::Status;
use value::Urn;

use super::{Field, Provider, decode, pb};
use crate::packages::sources::Sources;
use crate::packages::{Arguments, Package, PackageError};

impl Provider {
    pub(super) async fn load_package(
        &self,
        request: pb::ParameterizeRequest,
    ) -> Result<pb::ParameterizeResponse, Status> {
        let load = async {
            match request.parameters {
                Some(Parameters::Value(ParametersValue { name, version, value })) => {
                    blocking(move || Package::from_parameter(name, version, value.into())).await
                }
                Some(Parameters::Args(arguments)) => self.build_package(&arguments.args).await,
                None => self.build_package(&[]).await,
            }
        };
        let run = self.run();
        let package = run.operations.run_until_cancelled(Box::pin(load)).await.ok_or_else(canceled)??;
        let response = pb::ParameterizeResponse { name: package.name.clone(), version: package.version.clone() };
        run.packages.insert(package);
        Ok(response)
    }

    async fn build_package(&self, arguments: &[String]) -> Result<Package, Status> {
        let arguments = Arguments::read(arguments).map_err(to_status)?;
        let mut sources = Sources::from_registry(&arguments, self.variables).await.map_err(to_status)?;
        let build = move || {
            sources.add_paths(&arguments.paths)?;
            Ok((Package::from_documents(arguments, sources.contents.documents)?, sources.contents.warnings))
        };
        let (package, warnings) = blocking(build).await?;
        self.warn("", &warnings).await;
        Ok(package)
    }

    /// Returns a provider's inputs, with the stack's `aws-native:*` settings if it is a package's default provider.
    pub(super) fn with_inherited_settings(&self, urn: &str, inputs: &Field) -> Result<Field, Status> {
        let urn = Urn::parse(urn).ok();
        let package = urn.as_ref().and_then(inherit::default_provider_package);
        if package.and_then(|name| self.run().packages.get(name)).is_none() {
            return Ok(inputs.clone());
        }
        let mut inputs = decode::field(inputs, DecodeOptions::KEEP, "malformed provider configuration")?;
        inherit::apply(&mut inputs, &(self.variables)(inherit::VARIABLE).unwrap_or_default());
        Ok(Some(encode(&inputs, EncodeOptions::KEEP)))
    }
}

/// Runs `work` off the server thread, so that Cancel is still served.
async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, PackageError> + Send + 'static,
) -> Result<T, Status> {
    match tokio::task::spawn_blocking(work).await {
        Ok(result) => result.map_err(to_status),
        Err(error) => std::panic::resume_unwind(error.try_into_panic().map_err(|_| canceled())?),
    }
}

fn to_status(error: PackageError) -> Status {
    Status::invalid_argument(error.to_string())
}

fn canceled() -> Status {
    Status::cancelled("the call was canceled")
}
