//! Generates names for resources that the program does not name.
//!
//! Names derive from the engine's seed, so that preview and update agree. For a given seed, names that AWS accepts are
//! identical to the Go provider's, so that a migrated program gets the names that it would have had. As there, lengths
//! are in bytes. Schemas count characters, so a non-ASCII name may be shorter than allowed.
//!
//! A name that `pulumi:autonaming` dictates, with `mode: verbatim` or `enforce`, is never adjusted. It is validated as
//! if the program had set it.

mod affixes;
mod fit;
pub(crate) mod former;
pub(crate) mod nested;
pub(crate) mod origin;
mod random;
mod stems;

use metadata::model::{NameForm, Separator};
use metadata::view::{AutoName, SuffixRule};
use value::{Map, Urn, Value};

use crate::inputs::validate::NamePattern;
use crate::model::names::NameRule;
use crate::model::requests::FailureKind;
use crate::model::requests::{AutoNamingSettings, CheckFailure, EngineNaming, EngineNamingMode};

use fit::Fit;
use stems::variants;

/// The default number of random characters.
const RANDOM_LENGTH: usize = 7;

/// Caps `randomSuffixMinLength`.
const MAX_RANDOM_LENGTH: usize = 256;

/// A failure to generate a name.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum NamingError {
    /// Both the engine and the provider configure autonaming.
    #[error("both `pulumi:autonaming` and `aws-native:autoNaming` are set; remove one of them")]
    Conflict,
    /// The engine's proposal is too long.
    #[error("`pulumi:autonaming` yields {name:?}, but the name may have at most {max} characters; shorten the pattern")]
    ProposalTooLong {
        /// The proposal, suffix included.
        name: String,
        /// The maximum length.
        max: usize,
    },
    /// The engine's proposal is too short.
    #[error("`pulumi:autonaming` yields {name:?}, but the name needs at least {min} characters; extend the pattern")]
    ProposalTooShort {
        /// The proposal, suffix included.
        name: String,
        /// The minimum length.
        min: usize,
    },
    /// The logical name leaves no room for random characters.
    #[error(
        "a name with the prefix {prefix:?}{cause} would exceed {max} characters; shorten the resource's name, or set \
         {property:?}"
    )]
    NoRoom {
        /// The property to set instead.
        property: &'static str,
        /// The required prefix.
        prefix: String,
        /// The maximum length.
        max: usize,
        /// A clause that describes the required suffix or random characters, if any.
        cause: String,
    },
}

/// The name for a resource that has none yet.
enum NewName {
    Chosen(Value),
    /// Autonaming is disabled, or another input rules out a name.
    NotWanted,
    /// The service accepts only names with a meaning, such as domain names.
    Impossible,
}

/// The naming parameters of one resource.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Naming<'a> {
    /// The type's naming constraints.
    pub(crate) spec: AutoName,
    /// The resource's name in the program.
    pub(crate) logical_name: &'a str,
    /// The engine's options.
    pub(crate) engine: Option<&'a EngineNaming>,
    /// The provider's configuration.
    pub(crate) settings: Option<AutoNamingSettings>,
    /// The seed for the random characters.
    pub(crate) seed: &'a [u8],
    /// The schema's pattern for names.
    pub(crate) characters: Option<NamePattern<'a>>,
}

impl Naming<'_> {
    /// Adds a name to `news` if it has none: the one in `olds`, or else a new one, unless autonaming is disabled or the
    /// pattern rejects every generated name.
    ///
    /// If the service would reject every generated name, returns the failure to report in case the name is required.
    pub(crate) fn apply(
        self,
        rule: Option<&NameRule>,
        olds: &Map,
        news: &mut Map,
    ) -> Result<Option<CheckFailure>, NamingError> {
        let property = self.spec.property;
        if news.contains_key(property) {
            return Ok(None);
        }
        let old = olds.get(property).filter(|old| matches!(old.unsecret(), Value::String(_)));
        let name = match old {
            // Preserve secretness, but collapse nested wrappers.
            Some(old) if old.is_secret() => Value::secret(old.unsecret().clone()),
            Some(old) => old.clone(),
            None => match self.name(rule, news)? {
                NewName::Chosen(name) => name,
                NewName::NotWanted => return Ok(None),
                NewName::Impossible => return Ok(Some(self.missing_name(rule))),
            },
        };
        news.insert(property.to_owned(), name);
        Ok(None)
    }

    fn name(self, rule: Option<&NameRule>, news: &Map) -> Result<NewName, NamingError> {
        if self.engine.is_some() && self.settings.is_some() {
            return Err(NamingError::Conflict);
        }
        let mode = self.engine.map(|engine| engine.mode);
        if mode == Some(EngineNamingMode::Disable) || rule.is_some_and(|rule| rule.is_excluded(news)) {
            return Ok(NewName::NotWanted);
        }
        if let Some(name) = rule.and_then(|rule| news.get(rule.copy_of?)) {
            return Ok(NewName::Chosen(name.clone()));
        }

        let fit = Fit { naming: self, rule };
        let zonal = fit.zonal_suffix(news);
        let suffix = match &zonal {
            Some(suffix) => suffix.unsecret().as_str(),
            None => Some(self.spec.suffix_rule.filter(|rule| applies(*rule, news)).map_or("", |rule| rule.suffix)),
        };

        let name = match (self.engine, suffix) {
            (Some(engine), _) if engine.mode == EngineNamingMode::Enforce => Some(engine.proposed.clone()),
            (_, None) => return Ok(zonal.map_or(NewName::NotWanted, NewName::Chosen)),
            (Some(engine), Some(suffix)) => fit.first_valid((&engine.proposed, suffix), &|naming, stem, suffix| {
                naming.check_proposal(with_suffix(normalize(naming.spec.form, stem.to_owned()), suffix))
            })?,
            (None, Some(suffix)) => {
                fit.first_valid((self.logical_name, suffix), &|naming, stem, suffix| naming.generate(stem, suffix))?
            }
        };
        let Some(name) = name else { return Ok(NewName::Impossible) };

        let is_secret = zonal.is_some_and(|suffix| suffix.is_secret());
        Ok(NewName::Chosen(if is_secret { Value::secret(name) } else { name.into() }))
    }

    fn missing_name(self, rule: Option<&NameRule>) -> CheckFailure {
        let property = self.spec.property;
        let of_schema = self.characters.map(NamePattern::text);
        let patterns: Vec<_> = of_schema.into_iter().chain(rule.into_iter().flat_map(NameRule::patterns)).collect();
        let reason = format!(
            "missing required property {property}: no generated name matches {}; set it in the program",
            patterns.join(" and ")
        );
        CheckFailure { property: property.to_owned(), reason, kind: FailureKind::Missing }
    }

    fn check_proposal(self, name: String) -> Result<String, NamingError> {
        let (min, max) = (self.spec.min_length as usize, self.spec.max_length as usize);
        if max > 0 && name.len() > max {
            return Err(NamingError::ProposalTooLong { name, max });
        }
        if name.len() < min {
            return Err(NamingError::ProposalTooShort { name, min });
        }
        Ok(name)
    }

    fn generate(self, stem: &str, suffix: &str) -> Result<String, NamingError> {
        let settings = self.settings.unwrap_or_default();
        let (min, max) = (self.spec.min_length as usize, self.spec.max_length as usize);
        let min_random = settings.random_suffix_min_length.clamp(1, MAX_RANDOM_LENGTH);
        let mut prefix = normalize(self.spec.form, format!("{stem}-"));
        let mut random_length = RANDOM_LENGTH.max(min_random).max(min.saturating_sub(prefix.len() + suffix.len()));

        if max > 0 {
            let mut room = max.saturating_sub(prefix.len() + suffix.len());
            if room < min_random && settings.auto_trim {
                match max.saturating_sub(suffix.len() + min_random) {
                    0 if room == 0 => {
                        return Err(self.no_room(prefix, format!(" and {min_random} random characters")));
                    }
                    // The requested suffix can never fit; use the remaining room.
                    0 => {}
                    budget => {
                        prefix = trim_middle(&prefix, budget);
                        room = min_random;
                        random_length = min_random;
                    }
                }
            }
            if room == 0 {
                let cause = match suffix {
                    "" => String::new(),
                    suffix => format!(" and the suffix {suffix:?}"),
                };
                return Err(self.no_room(prefix, cause));
            }
            random_length = random_length.min(room);
        }

        let characters = random::hex(self.seed, random_length);
        Ok(with_suffix(prefix + &characters, suffix))
    }

    fn no_room(self, prefix: String, cause: String) -> NamingError {
        NamingError::NoRoom { property: self.spec.property, prefix, max: self.spec.max_length as usize, cause }
    }
}

/// Whether the inputs require the suffix. An unknown counts as a match.
fn applies(rule: SuffixRule, news: &Map) -> bool {
    news.get(rule.field).is_some_and(|value| match value.unsecret() {
        Value::Bool(boolean) => *boolean == rule.equals,
        other => other.is_unknown(),
    })
}

/// Applies the service's case and separator restrictions.
fn normalize(form: NameForm, name: String) -> String {
    let name = if form.lower_case { name.to_lowercase() } else { name };
    match form.separator {
        Separator::Dash => name,
        Separator::Underscore => name.replace('-', "_"),
        Separator::Nothing => name.replace('-', ""),
    }
}

fn with_suffix(name: String, suffix: &str) -> String {
    let has_suffix = name.len() > suffix.len() && name.ends_with(suffix);
    if has_suffix { name } else { name + suffix }
}

/// Shortens `name` to at most `budget` bytes by removing whole characters from the middle.
fn trim_middle(name: &str, budget: usize) -> String {
    let head = name.floor_char_boundary(budget / 2);
    let tail = name.ceil_char_boundary(name.len().saturating_sub(budget - budget / 2));
    format!("{}{}", &name[..head], &name[tail..])
}

/// Whether `name` looks generated from `logical_name`.
///
/// Engine patterns other than `${name}-${hex(n)}` are not recognized, because `bucket-backup` would match
/// `${name}-${alphanum(6)}`.
pub(crate) fn looks_generated(logical_name: &str, name: &str) -> bool {
    let name = name.strip_suffix(".fifo").unwrap_or(name);
    random_parts(NameForm::default(), logical_name, name).any(looks_random)
}

/// Like [`looks_generated`], with the type's case, separator and suffix. Also accepts a random part that a length limit
/// of the name may have shortened or extended.
///
/// The test is conservative: in a replacement, a false positive makes it fail, while a false negative only deletes
/// first unnecessarily.
pub fn looks_generated_by(spec: AutoName, logical_name: &str, name: &str) -> bool {
    let is_limit = |length: u32| length as usize == name.len();
    let without_suffix = spec.suffix_rule.and_then(|rule| name.strip_suffix(rule.suffix)).unwrap_or(name);
    let is_zonal = without_suffix.ends_with("--x-s3") || without_suffix.ends_with("--xa-s3");
    let without_suffix =
        if is_zonal { without_suffix.rsplitn(3, "--").last().unwrap_or(without_suffix) } else { without_suffix };
    // The name may predate the restriction, if the service accepted it anyway.
    let forms = std::iter::once(spec.form).chain((spec.form != NameForm::default()).then(NameForm::default));
    forms.flat_map(|form| random_parts(form, logical_name, without_suffix)).any(|random| match random.len() {
        1..RANDOM_LENGTH => is_limit(spec.max_length),
        _ => looks_random(random) || is_limit(spec.max_length) || is_limit(spec.min_length),
    })
}

/// Whether `inputs` have a name that looks generated for the resource.
pub fn has_generated_name(spec: AutoName, urn: &Urn, inputs: &Map) -> bool {
    let name = inputs.get(spec.property).and_then(|name| name.unsecret().as_str());
    name.is_some_and(|name| looks_generated_by(spec, urn.name(), name))
}

/// Applies [`random_part`] to every possible stem. The first is the logical name, which mostly spares the others.
fn random_parts<'n>(form: NameForm, logical_name: &str, name: &'n str) -> impl Iterator<Item = &'n str> {
    let others = std::iter::once_with(move || variants(form, logical_name).into_iter().skip(1)).flatten();
    // A random part ends the name, so most explicit names need no stems.
    let stems = name.ends_with(is_lowercase_hex).then(|| std::iter::once(logical_name.to_owned()).chain(others));
    stems.into_iter().flatten().filter_map(move |stem| random_part(form, &stem, name))
}

/// Returns the non-empty hexadecimal suffix that follows a generated prefix.
fn random_part<'n>(form: NameForm, logical_name: &str, name: &'n str) -> Option<&'n str> {
    let prefix = normalize(form, format!("{logical_name}-"));
    let random = name.strip_prefix(&prefix).or_else(|| {
        // A trimmed prefix still ends in the separator. Without one, the start of the suffix cannot be found.
        let separator = prefix.chars().last().filter(|_| form.separator != Separator::Nothing)?;
        let start = name.rfind(separator)? + separator.len_utf8();
        let (stem, random) = name.split_at_checked(start)?;
        (stem.len() < prefix.len() && trim_middle(&prefix, stem.len()) == stem).then_some(random)
    })?;
    (random.chars().all(is_lowercase_hex) && !random.is_empty()).then_some(random)
}

fn is_lowercase_hex(character: char) -> bool {
    matches!(character, '0'..='9' | 'a'..='f')
}

/// Whether a hexadecimal suffix looks random: seven characters, or more that mix digits and letters. The mix excludes
/// eight-digit dates, account IDs and long words.
pub(crate) fn looks_random(random: &str) -> bool {
    let digits = random.bytes().filter(u8::is_ascii_digit).count();
    match random.len() {
        RANDOM_LENGTH => true,
        length => length > RANDOM_LENGTH && digits > 0 && digits < length,
    }
}

#[cfg(test)]
mod tests;
