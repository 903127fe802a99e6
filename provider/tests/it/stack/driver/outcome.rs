//! Assertions on a finished run.

/// What a run has shown to the user and sent to the cloud.
#[derive(Debug, Default)]
pub struct Outcome {
    /// The engine's step for each registered resource: `same`, `update`, `create`, `replace`, `import` or `skip`.
    pub(super) steps: Vec<&'static str>,
    /// The ids of the entries for which a refresh has reported a change.
    pub(super) drifted: Vec<String>,
    /// The changes of outputs that it has reported, such as `+policies[0]`.
    pub(super) shown: std::collections::BTreeSet<String>,
    pub(super) errors: Vec<String>,
    pub(super) warnings: Vec<String>,
    pub(super) writes: Vec<String>,
}

impl Outcome {
    /// No call has failed.
    #[track_caller]
    pub fn succeeds(&self) -> &Self {
        assert!(self.errors.is_empty(), "expected no error: {self:#?}");
        self
    }

    /// One error contains all of `parts`.
    #[track_caller]
    pub fn fails_with(&self, parts: &[&str]) -> &Self {
        assert!(count(&self.errors, parts) > 0, "expected an error with {parts:?}: {self:#?}");
        self
    }

    /// Exactly one warning contains all of `parts`.
    #[track_caller]
    pub fn warns(&self, parts: &[&str]) -> &Self {
        assert!(count(&self.warnings, parts) == 1, "expected one warning with {parts:?}: {self:#?}");
        self
    }

    #[track_caller]
    pub fn never_mentions(&self, part: &str) -> &Self {
        let mentions = count(&self.errors, &[part]) + count(&self.warnings, &[part]);
        assert!(mentions == 0, "expected no message with {part:?}: {self:#?}");
        self
    }

    #[track_caller]
    pub fn plans(&self, steps: &[&str]) -> &Self {
        assert_eq!(self.steps, steps, "{self:#?}");
        self
    }

    #[track_caller]
    pub fn reports_drift(&self, ids: &[&str]) -> &Self {
        assert_eq!(self.drifted, ids, "{self:#?}");
        self
    }

    #[track_caller]
    pub fn shows(&self, changes: &[&str]) -> &Self {
        assert_eq!(Vec::from_iter(&self.shown), changes, "{self:#?}");
        self
    }

    /// The cloud has received exactly these writes, such as `delete orders`, whether or not they succeeded. Outside the
    /// default account and region, the location follows: `delete orders in eu-west-2`.
    #[track_caller]
    pub fn writes(&self, writes: &[&str]) -> &Self {
        assert_eq!(self.writes, writes, "{self:#?}");
        self
    }

    /// The run succeeds, as it would with `--expect-no-changes`.
    #[track_caller]
    pub fn changes_nothing(&self) -> &Self {
        assert!(self.steps.iter().all(|step| *step == "same"), "expected no change: {self:#?}");
        self.succeeds().writes(&[])
    }

    /// Those that the provider has logged, then those of the calls.
    pub fn errors(&self) -> &[String] {
        &self.errors
    }

    /// The rest of each word of the errors that has this prefix.
    pub fn words_after(&self, prefix: &str) -> Vec<String> {
        let words = self.errors.iter().flat_map(|error| error.split([' ', '\'']));
        words.filter_map(|word| word.strip_prefix(prefix)).map(str::to_owned).collect()
    }

    /// Bounds the step before each pointer to the manual, so that both have about 400 characters beside the identifiers.
    pub(super) fn assert_advice_is_short(&self) {
        for message in self.errors.iter().chain(&self.warnings) {
            let Some((text, _)) = message.split_once("\n  more: run `") else { continue };
            let advice = text.split_once("\n  next step: ").map_or(text, |(_, advice)| advice);
            let words = advice.split_whitespace().filter(|word| !word.contains([':', '/']));
            assert!(words.map(|word| word.len() + 1).sum::<usize>() <= 340, "{advice}");
        }
    }
}

fn count(messages: &[String], parts: &[&str]) -> usize {
    messages.iter().filter(|message| parts.iter().all(|part| message.contains(part))).count()
}
