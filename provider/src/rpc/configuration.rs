//! CheckConfig, DiffConfig and Configure.

use std::sync::atomic::Ordering;
use std::sync::{Arc, LazyLock};

use aws::config::{self, Configuration, Connection, Credentials, Frontend, lock, protection, redaction, region};
use aws::identity;
use aws::journal::shared::Caller;
use aws::journal::{self, Place};
use lifecycle::CheckFailure;
use lifecycle::diagnostics::{ProviderFlags, Pulumi, Secrets};
use protocol::codec::{DecodeOptions, EncodeOptions, encode};
use tokio::sync::OnceCell;
use tonic::Status;
use value::{Map, Urn};

use super::configured::Configured;
use super::run::Run;
use super::{Provider, decode, diff, pb, status};
use crate::claims::Claims;
use crate::stack::{RunRecords, plan_check};

impl Provider {
    pub(super) async fn check_config(&self, request: &pb::CheckRequest) -> Result<pb::CheckResponse, Status> {
        let inputs = self.with_inherited_settings(&request.urn, &request.news)?;
        let news = decode::field(&inputs, decode::CONFIGURATION, "checkConfig failed because of malformed inputs")?;
        // The engine checks only the providers of the program, so this URN names the stack that runs.
        let urn = Urn::parse(&request.urn).ok();
        let pulumi = Pulumi::for_stack(urn.as_ref().map(Urn::stack));
        let with_stack = |failure: CheckFailure| CheckFailure { reason: pulumi.fill_in(&failure.reason), ..failure };
        let failures: Vec<_> = redaction::failures(&news).into_iter().map(with_stack).map(check_failure).collect();
        let (_, mut warnings) = redaction::warnings(&news);
        warnings.extend(region::fallback_warning(&news, &|inputs| self.fallback_region(inputs)));
        warnings.extend(region::implicit_warning(&news, || self.implicit_region(&news)));
        let warnings: Vec<_> = warnings.iter().map(|warning| pulumi.fill_in(warning)).collect();
        self.warn(&request.urn, &warnings).await;
        // Return the raw inputs, not the parsed ones, to preserve settings that this version does not know.
        let mut inputs = inputs.unwrap_or_default();
        let stack_json = (self.variables)(config::inherit::VARIABLE).unwrap_or_default();
        let unstored = Vec::from_iter(protection::unstored(urn.as_ref(), &stack_json));
        if unstored.iter().any(|key| news.contains_key(*key)) {
            let mut others = decode::field(&Some(inputs), DecodeOptions::KEEP, "malformed provider configuration")?;
            others.retain(|key, _| !unstored.contains(&key.as_str()));
            inputs = encode(&others, EncodeOptions::KEEP);
        }
        let olds = decode::field(&request.olds, decode::RECORDED, "malformed old inputs").unwrap_or_default();
        if let Some(engine) = self.engine.address() {
            let folder = journal::location::folder(&self.variables);
            self.run().refreshed.get_or_init(|| Claims::refreshed_so_far(folder.as_deref(), &engine));
        }
        let mut added = redaction::credentials(&news);
        added.extend(olds.get(config::FORMER_REGION).map(|former| (config::FORMER_REGION.to_owned(), former.clone())));
        let copy = urn.as_ref().and_then(|urn| protection::to_store(urn, &olds, &stack_json));
        added.extend(copy.map(|copy| (protection::KEY.to_owned(), copy)));
        if lock::is_missing(&request.urn, &news, &stack_json) {
            added.insert(lock::KEY.to_owned(), lock::VALUE.into());
        }
        if !added.is_empty() {
            // Concatenated protobuf messages decode as their union.
            inputs = [inputs, encode(&added, EncodeOptions::KEEP)].concat().into();
        }
        let inputs = failures.is_empty().then_some(inputs);
        Ok(pb::CheckResponse { inputs, failures })
    }

    pub(super) async fn diff_config(&self, request: &pb::DiffRequest) -> Result<pb::DiffResponse, Status> {
        let olds = decode::field(&request.olds, decode::CONFIGURATION, "diffConfig failed because of malformed state")?;
        let news = decode::field(
            &request.news,
            decode::NEW_CONFIGURATION,
            "diffConfig failed because of malformed resource inputs",
        )?;
        let warning = region::change_warning(&olds, &news, &|inputs| self.fallback_region(inputs));
        self.warn(&request.urn, warning.as_slice()).await;
        self.run().memory.former_regions.add(&olds, false);
        Ok(diff::configuration(&config::diff(&olds, &news)))
    }

    async fn warn_about_settings(&self, urn: &str, warnings: Vec<String>, secrets: &Secrets) {
        self.warn(urn, &Vec::from_iter(warnings.into_iter().map(|warning| secrets.hide(warning)))).await;
    }

    /// Warns once per run. Without a journal, each process of the run warns.
    async fn warn_about_old_sdk(&self, args: &Map) {
        let Some(warning) = config::old_sdk::version(args).as_ref().and_then(config::old_sdk::of_version) else {
            return;
        };
        // A parameterized package has versions of its own.
        if !self.run().packages.is_empty() {
            return;
        }

        let record = journal::location::folder(&self.variables).zip(self.engine.address());
        let is_first =
            move || record.is_none_or(|(folder, engine)| journal::warned::is_first_with_old_sdk(&folder, &engine));
        if tokio::task::spawn_blocking(is_first).await.unwrap_or(true) {
            self.warn("", &[warning]).await;
        }
    }

    fn implicit_region(&self, inputs: &Map) -> Option<String> {
        let connection = Connection::read(inputs).ok()?;
        identity::Resolver::load(&connection, &self.variables).implicit_region()
    }

    fn fallback_region(&self, inputs: &Map) -> Option<(String, String)> {
        let connection = Connection::read(inputs).ok()?;
        identity::Resolver::load(&connection, &self.variables).fallback_region()
    }

    pub(super) async fn set_configuration(
        &self,
        request: pb::ConfigureRequest,
    ) -> Result<pb::ConfigureResponse, Status> {
        // `pulumi import` discards the result of CheckConfig.
        let args = self.with_inherited_settings(request.urn.as_deref().unwrap_or_default(), &request.args)?;
        let args = decode::field(&args, decode::ARGUMENTS, "malformed provider configuration")?;
        let secrets = redaction::secrets(&args);
        if self.run().configured.get().is_none() {
            let urn = request.urn.as_deref().unwrap_or_default();
            self.warn_about_settings(urn, redaction::warnings(&args).0, &secrets).await;
            self.warn_about_old_sdk(&args).await;
        }
        self.apply_settings(request, &args, &secrets).await.map_err(|error| status::redacted(error, &secrets))
    }

    async fn apply_settings(
        &self,
        request: pb::ConfigureRequest,
        args: &Map,
        secrets: &Secrets,
    ) -> Result<pb::ConfigureResponse, Status> {
        #[allow(deprecated)] // older engines send nothing else
        let variables = request.variables.iter().map(|(key, text)| (key.clone(), text.clone())).collect();
        let urn = request.urn.as_deref().and_then(|urn| Urn::parse(urn).ok());
        let configuration = config::read(args, &variables, urn.as_ref(), &self.variables);
        let configuration = configuration.map_err(|error| status::configuration(&error))?;

        // A new provider's ID is unknown in a preview. The empty ID matches no journal entry.
        let unknown = value::Unknown::String.sentinel();
        let provider_id =
            request.id.filter(|id| !id.is_empty()).map(|id| if id == unknown { String::new() } else { id });
        let run = self.run();
        run.has_newer_sdk.fetch_or(config::old_sdk::version(args) > super::VERSION.parse().ok(), Ordering::Relaxed);
        run.memory.former_regions.add(args, true);
        run.memory.new_resources.configure(urn.as_ref(), args);
        let _configuring = run.configured.configuring.lock().await;
        match run.configured.get() {
            None => {
                run.configured.set_secrets(redaction::connection_secrets(args));
                let configured = self.configure_with(&run, configuration, secrets, urn.as_ref(), provider_id.clone());
                run.configured.set(Box::pin(configured).await?);
            }
            Some(current) if current.configuration == configuration => {
                current.records.client.journal.reopen(provider_id.clone())
            }
            Some(_) => {
                return Err(Status::failed_precondition(
                    "the provider is already configured with different settings; start another provider process \
                     for these",
                ));
            }
        }
        if let Some(configured) = run.configured.get() {
            let engine = self.engine.address();
            configured.records.begin(provider_id.as_deref(), engine.as_deref(), self.caller(&configured));
            for fact in run.refreshed.get().into_iter().flatten() {
                configured.records.claims.announce(fact.clone());
            }
            configured.records.client.journal.infer_stack(request.urn.as_deref().unwrap_or_default());
        }
        Ok(pb::ConfigureResponse {
            accept_secrets: true,
            supports_preview: true,
            accept_resources: true,
            accept_outputs: false,
            supports_autonaming_configuration: true,
        })
    }

    async fn configure_with(
        &self,
        run: &Run,
        configuration: Configuration,
        secrets: &Secrets,
        urn: Option<&Urn>,
        provider: Option<String>,
    ) -> Result<Configured, Status> {
        let mut warnings = Vec::new();
        let session = identity::connect(&configuration, &self.variables, &mut warnings);
        let session = session.map_err(|error| status::identity(&error))?;
        warnings.extend(configuration.stack.ignored_rules.warnings(|| self.rules.names().collect()));
        self.warn_about_settings("", warnings, secrets).await;
        session.send_warnings_to(self.notices(run));

        // Account restrictions apply even when validation is skipped, which is the SDKs' default.
        if configuration.guard.is_active() || !configuration.skip_credentials_validation {
            let account = tokio::select! {
                () = run.operations.cancelled() => return Err(Status::cancelled("Configure was canceled")),
                account = session.validate_account() => account.map_err(|error| status::identity(&error))?,
            };
            configuration.guard.admit(account).map_err(|error| status::configuration(&error))?;
        }

        // The leak is small, because a run is configured once.
        let settings = Box::leak(Box::new(configuration.settings.clone()));
        let flags = configuration.stack.flags(urn, &session.region, configuration.connection.profile.as_deref());
        let records = Arc::new(self.open_records(&configuration, &session.region, provider, flags).await);
        self.inflight.set_records(records.clone());
        let session = Arc::new(session);
        let home = self.new_clients(run, &configuration, session.clone(), records.client.clone());
        Ok(Configured {
            configuration,
            frontend: Frontend::detect(&self.variables),
            command: LazyLock::new(self.parent.command),
            is_plan_check_requested: (self.variables)(plan_check::VARIABLE).is_some(),
            account: OnceCell::new_with(session.known_account().map(|account| Some(account.to_owned()))),
            session,
            home,
            other_regions: Default::default(),
            settings,
            records,
        })
    }

    /// Opens the records of a run for this program, backend, region and endpoint.
    async fn open_records(
        &self,
        configuration: &Configuration,
        region: &str,
        provider: Option<String>,
        flags: ProviderFlags,
    ) -> RunRecords {
        let folder = journal::location::folder(&self.variables).filter(|_| !self.is_lumi);
        let place = Place {
            // The engine starts plugins in the program's directory. Handshake reports the plugin's own directory.
            program: std::env::current_dir().map(|path| path.to_string_lossy().into_owned()).unwrap_or_default(),
            backend: (self.variables)("PULUMI_BACKEND_URL").unwrap_or_default(),
            region: region.to_owned(),
            endpoint: self.endpoint(configuration),
            provider,
        };
        let lasting = place.lasting(&self.variables);
        let ignored_rules = configuration.stack.ignored_rules.clone();
        let open = move || RunRecords::open(folder, [&lasting, &place], flags, ignored_rules);
        tokio::task::spawn_blocking(open).await.unwrap_or_default()
    }

    /// The custom Cloud Control endpoint, or an empty string.
    fn endpoint(&self, configuration: &Configuration) -> String {
        (configuration.endpoints.get("cloudcontrol").map(str::to_owned))
            .or_else(|| (self.variables)("AWS_ENDPOINT_URL_CLOUDCONTROL"))
            .or_else(|| (self.variables)("AWS_ENDPOINT_URL"))
            .unwrap_or_default()
    }

    fn caller(&self, Configured { configuration, session, .. }: &Configured) -> Caller {
        let Configuration { credentials, assume_roles, shared_credentials_file, .. } = configuration;
        // `Debug` hides keys.
        let key = if let Credentials::Static { access_key, .. } = credentials { access_key.expose() } else { "" };
        let environment = ["AWS_PROFILE", "AWS_ACCESS_KEY_ID", "AWS_ROLE_ARN"].map(self.variables);
        let source = format!("{:?}{key}", (credentials, assume_roles, shared_credentials_file, environment));
        Caller::new(&self.endpoint(configuration), session.known_account(), &source)
    }
}

pub(super) fn check_failure(failure: CheckFailure) -> pb::CheckFailure {
    pb::CheckFailure { property: failure.property, reason: failure.reason }
}
