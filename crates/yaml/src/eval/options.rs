//! Resource and invoke options, and the choice of provider.

use value::{ProviderReference, Value};

use super::Evaluator;
use super::aliases::add_alias;
use super::effects::{Options, Outcome, Route, Timeouts};
use super::inputs::{Tracking, lower};
use super::operand::Operand;
use crate::ast::{OptionName, Target};
use crate::check::signatures;
use crate::diagnostic::{Result, Span, error, warning};
use crate::marks::Marks;
use crate::packages::types::ObjectType;

impl Evaluator<'_> {
    /// Providers have the precedence that the reference host gives them. For the resource itself, that is `provider`
    /// or the default provider, then `providers`, then the parent's. For its children, `providers` comes first.
    pub(super) async fn options(&self, target: &Target) -> Outcome<Options> {
        let root = self.ctx.root;
        let mut options = Options { parent: root.urn.to_string(), ..Options::default() };
        let mut has_provider = false;

        for (name, expr) in &target.options {
            let value = self.share(expr).await?;
            // A field or resource that is missing must not select another provider, or drop an import or a protection.
            if value.is_null() && !value.is_missing() && *name != OptionName::ReplacementTrigger {
                continue;
            }
            has_provider |= *name == OptionName::Provider;
            let copy = self.read_as(&value, &signatures::option(*name), expr.span);
            if self.scope.is_deployed {
                self.reject_wrong_value(&copy)?;
            }
            self.set_option(&mut options, *name, &copy, expr.span).map_err(|cause| match value.is_missing() {
                true => cause.help("this value does not exist; to omit the option then, select `null` with `fn::pulumi:lookup` or `fn::pulumi:if`"),
                false => cause,
            })?;
        }

        // An invoke that the default provider itself depends on runs before it, and so cannot use it.
        if let Some(provider) = self.ctx.graph.body.fallback_provider(target).filter(|_| !has_provider)
            && let Some(value) = self.values[provider.declaration].get()
        {
            options.provider = Some(provider_entry(Operand::new(&value.to_value(), target.token.span))?);
        }
        if target.component.is_some() {
            self.pass_default_providers(&mut options, target.token.span)?;
        }

        let parent = self.stored(&options.parent);
        let inherited = parent.as_ref().map_or(&root.providers, |parent| &parent.providers);
        for (package, provider) in options.provider.iter().map(|(package, it)| (package, it)).chain(inherited) {
            options.providers.entry(package.clone()).or_insert_with(|| provider.clone());
        }
        Ok(options)
    }

    /// Selects the provider for the resource or function that has the given inputs.
    pub(super) fn route(&self, target: &Target, inputs: &ObjectType, options: &Options) -> Route {
        let package = inputs.token.split(':').next().unwrap_or_default();
        let own = options.provider.as_ref().filter(|(provided, _)| provided == package).map(|(_, provider)| provider);
        Route {
            token: inputs.token.clone(),
            provider: own.or(options.providers.get(package)).cloned(),
            // A pin that overrides the package declaration changes the descriptor, so no reference is found.
            package_ref: self.registry.package_refs.get(&inputs.package.descriptor).cloned(),
            pin: self.ctx.graph.body.pin(target),
        }
    }

    fn set_option(&self, options: &mut Options, name: OptionName, value: &Value, span: Span) -> Result<()> {
        let mut marks = Marks::default();
        let plain = marks.flatten(value);
        let operand = Operand::new(&plain, span);

        match name {
            OptionName::ReplacementTrigger => {
                let mut found = Marks::default();
                options.replacement_trigger = Some(lower(value, Tracking::PerProperty, &mut found));
                options.depends_on.extend(found.resources().cloned());
            }
            _ if marks.secret && plain.any(&|part| part.as_str().is_some()) => {
                let secret = error(span, "this option cannot be secret, because the state stores it unencrypted");
                return Err(secret.help("wrap the value in `fn::unsecret` if that is acceptable"));
            }
            _ if marks.unknown && self.ctx.deployment.preview => {
                self.ctx.diagnostics.report(warning(span, "this option is not known yet, so the preview ignores it"));
            }
            OptionName::AdditionalSecretOutputs => options.additional_secret_outputs = operand.strings()?,
            OptionName::Aliases => operand.items()?.try_for_each(|item| add_alias(options, item, marks.secret))?,
            OptionName::CustomTimeouts => options.custom_timeouts = timeouts(operand)?,
            OptionName::DeleteBeforeReplace => options.delete_before_replace = Some(operand.boolean()?),
            OptionName::DeletedWith => options.deleted_with = operand.urn()?.to_string(),
            OptionName::DependsOn => options.depends_on.extend(urns(operand)?),
            OptionName::EnvVarMappings => {
                let mappings = operand.fields()?.map(|(key, field)| Ok((key.to_owned(), field.string()?.to_owned())));
                options.env_var_mappings = mappings.collect::<Result<_>>()?;
            }
            OptionName::HideDiffs => options.hide_diffs = operand.strings()?,
            OptionName::IgnoreChanges => options.ignore_changes = operand.strings()?,
            OptionName::Import => options.import = operand.string()?.to_owned(),
            OptionName::Parent => options.parent = operand.urn()?.to_string(),
            OptionName::Protect => options.protect = Some(operand.boolean()?),
            OptionName::Provider => options.provider = Some(provider_entry(operand)?),
            OptionName::Providers => add_providers(options, operand, marks.secret)?,
            OptionName::ReplaceOnChanges => options.replace_on_changes = operand.strings()?,
            OptionName::ReplaceWith => options.replace_with = urns(operand)?,
            OptionName::RetainOnDelete => options.retain_on_delete = Some(operand.boolean()?),
        }
        Ok(())
    }
}

fn timeouts(operand: Operand<'_>) -> Result<Timeouts> {
    let mut timeouts = Timeouts::default();
    for (key, field) in operand.fields()? {
        let duration = field.string()?.to_owned();
        match key.to_ascii_lowercase().as_str() {
            "create" => timeouts.create = duration,
            "read" => timeouts.read = duration,
            "update" => timeouts.update = duration,
            "delete" => timeouts.delete = duration,
            _ => {
                let unknown = error(operand.span, format!("unknown timeout `{key}`"));
                return Err(unknown.suggest(key, ["create", "read", "update", "delete"]));
            }
        }
    }
    Ok(timeouts)
}

/// Accepts resources in lists and objects, as a repeated resource has them, and null for an absent one.
fn urns(operand: Operand<'_>) -> Result<Vec<String>> {
    let parts: Vec<_> = match operand.value {
        Value::Null => Vec::new(),
        Value::Array(_) => operand.items()?.collect(),
        Value::Object(_) => operand.fields()?.map(|(_, field)| field).collect(),
        _ => return Ok(vec![operand.resource()?.urn.clone()]),
    };
    Ok(parts.into_iter().map(urns).collect::<Result<Vec<_>>>()?.concat())
}

/// Returns the package of a provider and the reference to it.
pub(super) fn provider_entry(operand: Operand<'_>) -> Result<(String, String)> {
    let urn = operand.urn()?;
    let package = urn.type_token().strip_prefix("pulumi:providers:").ok_or_else(|| operand.expected("a provider"))?;
    let id = operand.resource()?.id.as_ref().and_then(Value::as_str).map(str::to_owned);
    Ok((package.to_owned(), ProviderReference { urn: urn.clone(), id }.to_string()))
}

/// Accepts a list, in which the last provider of a package wins, or a map by package.
fn add_providers(options: &mut Options, operand: Operand<'_>, is_secret: bool) -> Result<()> {
    if let Ok(items) = operand.items() {
        options.providers = items.map(provider_entry).collect::<Result<_>>()?;
        return Ok(());
    }
    for (key, provider) in operand.fields()? {
        let (package, provider) = provider_entry(provider)?;
        if package != key {
            let key = if is_secret { "a secret key".to_owned() } else { format!("`{key}`") };
            let mismatch = error(operand.span, format!("{key} maps to a provider of package `{package}`"));
            return Err(mismatch.help("use the package name as the key"));
        }
        options.providers.insert(package, provider);
    }
    Ok(())
}
