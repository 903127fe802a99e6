//! Builds the AWS clients of a configured provider, one set per region.

use std::sync::{Arc, PoisonError};

use aws::Clients;
use aws::cloud_control::failure::Location;
use aws::cloud_control::sdk::SdkApi;
use aws::cloud_control::tap::Tapped;
use aws::config::{Configuration, region};
use aws::identity::Session;
use aws::records::ClientRecords;
use aws::services::Services;

use super::configured::Configured;
use super::notices::EngineNotices;
use super::run::Run;
use super::{Cloud, Provider};

impl Provider {
    /// The clients for a resource in `region`. Those of another region than the provider's create nothing, so they need
    /// no journal.
    pub(super) fn clients(&self, configured: &Configured, region: &str) -> Arc<Clients> {
        let Configured { configuration, session, .. } = configured;
        if region::is_same(region, &session.region) {
            return configured.home.clone();
        }
        let mut others = configured.other_regions.lock().unwrap_or_else(PoisonError::into_inner);
        let connect = || {
            let session = Arc::new(session.in_region(region, configuration));
            self.new_clients(&self.run(), configuration, session, Arc::default())
        };
        others.entry(region.to_owned()).or_insert_with(connect).clone()
    }

    pub(super) fn new_clients(
        &self,
        run: &Run,
        configuration: &Configuration,
        session: Arc<Session>,
        records: Arc<ClientRecords>,
    ) -> Arc<Clients> {
        let location = Location {
            region: Some(session.region.clone()),
            account: session.known_account().map(str::to_owned),
            caller: session.known_caller().map(str::to_owned),
        };
        let api = Tapped(SdkApi::new(session.cloud_control.clone(), configuration.role_arn.clone()));
        let services = Services::new(&session, configuration);
        let cloud = Cloud::new(api, location, self.notices(run), run.operations.clone(), configuration.attempts())
            .with_explicit_attempts(configuration.max_attempts.is_some())
            .with_handler_role(configuration.role_arn.as_deref())
            .with_records(records)
            .with_warning_filter(run.once.clone())
            .verifying_deletes(configuration.settings.verify_deletes)
            .with_types(self.cfn_type_index())
            .with_rate_limiter(session.rate_limiter.clone())
            .with_shutdown(self.shutdown.clone())
            .with_rollbacks(self.is_lumi)
            .with_session(session);
        Arc::new(Clients { cloud, services })
    }

    /// The receiver of the clients' messages.
    pub(super) fn notices(&self, run: &Run) -> Arc<EngineNotices> {
        Arc::new(EngineNotices {
            engine: self.engine.clone(),
            inflight: self.inflight.clone(),
            secrets: run.configured.secrets(),
            logs_warnings: self.logs_warnings(),
        })
    }
}
