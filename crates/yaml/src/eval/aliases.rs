//! The option `aliases`.

use value::Urn;

use super::Evaluator;
use super::effects::{Alias, Options};
use super::operand::Operand;
use super::repetition::Instance;
use crate::ast::{Component, OptionName, Target};
use crate::diagnostic::{Result, error, warning};
use crate::packages::types::ResourceType;

impl Evaluator<'_> {
    /// Resolves names and types as those of the declaration are, because an alias that matches nothing deletes.
    ///
    /// An object also keeps its literal meaning. For example, `{name: old}` on the instance `a` of a loop in the
    /// component `app` stands for `old`, `app-old` and `app-old-a`.
    pub(super) fn resolve_aliases(
        &self,
        options: &mut Options,
        target: &Target,
        ty: &ResourceType,
        instance: &Instance,
    ) {
        let root = self.ctx.root;
        let mut resolved = Vec::new();
        for alias in options.aliases.iter().filter(|alias| alias.urn.is_empty()) {
            let token = self.former_token(&alias.token, ty);
            if !self.registry.is_extended {
                if let Some((token, expr)) = token.zip(target.options.get(&OptionName::Aliases)) {
                    let literal = warning(
                        expr.span,
                        format!("the reference host needs the whole type in an alias, not `{}`", alias.token),
                    );
                    self.ctx.diagnostics.report(literal.help(format!("write `{token}`")));
                    resolved.push(Alias { token, ..alias.clone() });
                }
                continue;
            }

            let mut names = vec![alias.name.clone()];
            // The name of another declaration is that one's, and the engine rejects a second claim to it.
            let is_free = |name: &String| !alias.name.is_empty() && !self.logical_names.contains(name.as_str());
            for name in [alias.name.clone(), instance.name(&alias.name)].into_iter().filter(is_free) {
                names.push(if alias.no_parent { name } else { root.child_name(&name) });
            }
            // The former parent may be an instance whose component declared the resource.
            let owner = Urn::parse(&alias.parent).ok().filter(|parent| {
                !alias.name.is_empty() && self.ctx.components.iter().any(|it| it.local_token() == parent.type_token())
            });
            names.extend(owner.map(|parent| format!("{}-{}", parent.name(), alias.name)));
            names.dedup();

            let tokens = [alias.token.clone()].into_iter().chain(token);
            let pairs = tokens.flat_map(|token| names.iter().map(move |name| (token.clone(), name.clone())));
            resolved.extend(pairs.skip(1).map(|(token, name)| Alias { name, token, ..alias.clone() }));
        }
        options.aliases.extend(resolved);

        for name in std::mem::take(&mut options.former_names) {
            options.aliases.push(Alias { name: root.child_name(&instance.name(&name)), ..Alias::default() });
        }
    }

    /// Returns the type in the state of a resource that was declared with `written`, if that is another.
    fn former_token(&self, written: &str, current: &ResourceType) -> Option<String> {
        let (package, name) = written.split_once(':')?;
        let local = Component::short_token(written, Some(&self.ctx.deployment.project));
        let token = local
            .filter(|_| !self.ctx.components.is_empty())
            .or_else(|| current.inputs.package.resource_token(written))
            .or_else(|| (!name.contains(':')).then(|| format!("{package}:index:{name}")));
        token.filter(|token| token != written)
    }
}

/// Accepts a URN, a former name, or an object.
pub(super) fn add_alias(options: &mut Options, operand: Operand<'_>, is_secret: bool) -> Result<()> {
    match operand.value.as_str() {
        Some(urn) if urn.is_empty() || urn.starts_with("urn:") => {
            options.aliases.push(Alias { urn: urn.to_owned(), ..Alias::default() });
        }
        Some(name) => options.former_names.push(name.to_owned()),
        None => options.aliases.push(alias_object(operand, is_secret)?),
    }
    Ok(())
}

fn alias_object(operand: Operand<'_>, is_secret: bool) -> Result<Alias> {
    let mut alias = Alias::default();
    for (key, field) in operand.fields()? {
        let text = || field.string().map(str::to_owned);
        match key {
            "urn" => alias.urn = text()?,
            "name" => alias.name = text()?,
            "type" => alias.token = text()?,
            "stack" => alias.stack = text()?,
            "project" => alias.project = text()?,
            "parent" => alias.parent = field.resource().map(|parent| parent.urn.clone()).or_else(|_| text())?,
            "noParent" => alias.no_parent = field.boolean()?,
            _ if is_secret => return Err(error(operand.span, "a secret key is not a field of an alias")),
            _ => {
                let fields = ["urn", "name", "type", "stack", "project", "parent", "noParent"];
                return Err(error(operand.span, format!("unknown alias field `{key}`")).suggest(key, fields));
            }
        }
    }
    Ok(alias)
}
