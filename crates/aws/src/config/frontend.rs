//! The program through which the user runs the engine. It decides where a setting has to be written.

use super::Environment;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Frontend {
    Cli,
    /// It runs the CLI, but often in a temporary folder.
    AutomationApi,
    /// It has no stack config. A deployment passes the settings of `sst.config.ts`, and a removal passes none.
    Sst,
    /// The UbxPlugin server, whose IR has only the arguments of explicit providers.
    Ubx,
}

impl Frontend {
    /// Each sets a variable for the engine, which its plugins inherit.
    pub fn detect(environment: Environment<'_>) -> Self {
        let signs =
            [("UBX_ENGINE", Self::Ubx), ("SST_SERVER", Self::Sst), ("PULUMI_AUTOMATION_API", Self::AutomationApi)];
        signs.into_iter().find(|(name, _)| environment(name).is_some()).map_or(Self::Cli, |(_, frontend)| frontend)
    }
}
