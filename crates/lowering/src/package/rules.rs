//! The catalog of naming and typing rules that `explain` cites.

use serde::Serialize;

/// A rule that determines a name or type.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "the table below describes each rule")]
pub enum Rule {
    // Resources and getters.
    Token,
    ModuleName,
    OutputSuffix,
    KeptOutputSuffix,
    GetterName,
    HandWritten,
    // Properties.
    PropertyName,
    AwsId,
    // Types.
    Reference,
    DanglingReference,
    ObjectDefinition,
    KnownDefinition,
    LookedThrough,
    MergedAlternatives,
    MapDefinition,
    DeepMap,
    InlineObject,
    Alternatives,
    RenamedAlternative,
    StringEnum,
    Map,
    List,
    OpenList,
    OneType,
    SeveralTypes,
    FreeForm,
    SharedTag,
    // Names of object types.
    DefinitionException,
    DefinitionHasPrefix,
    DefinitionWithoutPrefix,
    DefinitionPrefixed,
    InlineName,
    ObjectNameTaken,
    NameLocked,
    // Names of enum types and members.
    EnumException,
    EnumHasPrefix,
    EnumPrefixed,
    EnumOfModule,
    EnumNameTaken,
    MemberWords,
    MemberEmpty,
    MemberStar,
    MemberCodePoints,
    MemberWrapper,
    MemberNumbered,
}

/// The description of a rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Described {
    /// Its name.
    pub rule: &'static str,
    /// A one-line explanation.
    pub sentence: &'static str,
    /// The source file that implements it.
    pub module: &'static str,
}

const TOKENS: &str = "crates/lowering/src/package/tokens.rs";
const TYPES: &str = "crates/lowering/src/lower/types/mod.rs";
const OBJECTS: &str = "crates/lowering/src/lower/types/objects.rs";
const NAMES: &str = "crates/lowering/src/compat/names/resolve.rs";
const ENUMS: &str = "crates/lowering/src/lower/types/enums/mod.rs";
const MEMBERS: &str = "crates/lowering/src/lower/types/enums/members.rs";
const UNIONS: &str = "crates/lowering/src/lower/types/unions.rs";
const NAMING: &str = "crates/cfn/src/naming.rs";

impl Rule {
    /// Whether the rule names a nested type.
    pub fn is_about_names(self) -> bool {
        matches!(
            self,
            Rule::DefinitionException
                | Rule::DefinitionHasPrefix
                | Rule::DefinitionWithoutPrefix
                | Rule::DefinitionPrefixed
                | Rule::InlineName
                | Rule::ObjectNameTaken
                | Rule::NameLocked
                | Rule::EnumException
                | Rule::EnumHasPrefix
                | Rule::EnumPrefixed
                | Rule::EnumOfModule
                | Rule::EnumNameTaken
        )
    }

    /// Returns the rule's description.
    pub fn describe(self) -> Described {
        let (rule, sentence, module) = self.row();
        Described { rule, sentence, module }
    }

    #[rustfmt::skip] // One rule per line.
    fn row(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Rule::Token => ("token", "the module is the lowercase service, after the vendor of a third-party type; the resource is the last part of the type name, with acronyms lowered", TOKENS),
            Rule::ModuleName => ("module-name", "the table MODULES renames this service, whose name Pulumi reserves", TOKENS),
            Rule::OutputSuffix => ("output-suffix", "a resource whose name ends in Output gets the suffix Resource, to avoid colliding with SDK wrapper types", TOKENS),
            Rule::KeptOutputSuffix => ("kept-output-suffix", "the table KEEPS_OUTPUT_SUFFIX lets this resource keep its published name", TOKENS),
            Rule::GetterName => ("getter-name", "a getter is named `get` plus the resource; it takes the identifier and returns the readable, mutable properties", "crates/lowering/src/lower/getter.rs"),
            Rule::HandWritten => ("hand-written", "no schema describes this; it is part of the package itself", "crates/lowering/src/package/header/mod.rs"),
            Rule::PropertyName => ("property-name", "acronyms are lowered, then the first letter", NAMING),
            Rule::AwsId => ("aws-id", "a top-level Id is awsId and Urn is awsUrn, because every Pulumi resource has its own", "crates/cfn/src/path.rs"),
            Rule::Reference => ("reference", "$ref has the type of the definition that it names; its siblings do not matter", TYPES),
            Rule::DanglingReference => ("dangling-reference", "$ref names no definition of this schema, so any value is allowed", TYPES),
            Rule::ObjectDefinition => ("object-definition", "a definition that is an object with properties, or that forbids every key, becomes a type of its own", OBJECTS),
            Rule::KnownDefinition => ("known-definition", "this schema already registered a type of this name", OBJECTS),
            Rule::LookedThrough => ("looked-through", "a definition that is not an object is inlined", TYPES),
            Rule::MergedAlternatives => ("merged-alternatives", "compatible object alternatives are merged into one object", "crates/lowering/src/lower/combine.rs"),
            Rule::MapDefinition => ("map-definition", "a definition with key patterns or additionalProperties is a map with string keys", TYPES),
            Rule::DeepMap => ("deep-map", "a referenced map of deeper or mixed collections has values of any type, since an SDK generator mishandled them", TYPES),
            Rule::InlineObject => ("inline-object", "an inline object becomes a type of its own", OBJECTS),
            Rule::Alternatives => ("alternatives", "anyOf and oneOf become a union of the distinct types of all alternatives, each derived under a numbered name", UNIONS),
            Rule::RenamedAlternative => ("renamed-alternative", "the only alternative with a type of its own is derived again under the plain name", UNIONS),
            Rule::StringEnum => ("string-enum", "a string with listed values becomes an enum type", ENUMS),
            Rule::Map => ("map", "one pattern or additionalProperties as a schema make a map with string keys", TYPES),
            Rule::List => ("list", "an array is a list of its item type", TYPES),
            Rule::OpenList => ("open-list", "an array without items is a list of anything", TYPES),
            Rule::OneType => ("one-type", "the only type that the schema names", TYPES),
            Rule::SeveralTypes => ("several-types", "several type names make a union of them", TYPES),
            Rule::FreeForm => ("free-form", "a node without type, or an object without properties, may have any value", TYPES),
            Rule::SharedTag => ("shared-tag", "the tags property has the tag type that all resources share", "crates/lowering/src/package/tags.rs"),
            Rule::DefinitionException => ("definition-exception", "the table DEFINITION_NAMES names the type of this definition", TYPES),
            Rule::DefinitionHasPrefix => ("definition-has-prefix", "the definition's name starts with the resource's already", TYPES),
            Rule::DefinitionWithoutPrefix => ("definition-without-prefix", "another definition has the prefixed name, so this one keeps its own", TYPES),
            Rule::DefinitionPrefixed => ("definition-prefixed", "the definition's name is prefixed with the resource's", TYPES),
            Rule::InlineName => ("inline-name", "an inline type is named after its path, with the suffix Properties", OBJECTS),
            Rule::ObjectNameTaken => ("object-name-taken", "an enum has the name, so the object's ends in Object", OBJECTS),
            Rule::NameLocked => ("name-locked", "cf-schemas/names.lock and the inventory preserve a released name or type, or reserve the name for another type", NAMES),
            Rule::EnumException => ("enum-exception", "the table TYPE_NAMES_BY_TYPE names this enum", ENUMS),
            Rule::EnumHasPrefix => ("enum-has-prefix", "the enum's path already starts with the resource's name", ENUMS),
            Rule::EnumPrefixed => ("enum-prefixed", "the enum's path is prefixed with the resource's name", ENUMS),
            Rule::EnumOfModule => ("enum-of-module", "the table TYPE_NAMES renames this enum of the module", ENUMS),
            Rule::EnumNameTaken => ("enum-name-taken", "another type has the name with other members, so the enum's ends in Enum", ENUMS),
            Rule::MemberWords => ("member-words", "the value in PascalCase, with acronyms lowered", NAMING),
            Rule::MemberEmpty => ("member-empty", "the empty string is named Empty", MEMBERS),
            Rule::MemberStar => ("member-star", "the value * has no name here; SDK generators call it Asterisk", MEMBERS),
            Rule::MemberCodePoints => ("member-code-points", "the value has no identifier characters, so its code points are used", MEMBERS),
            Rule::MemberWrapper => ("member-wrapper", "Input and Output get the suffix Type, since Go has wrappers of these names", MEMBERS),
            Rule::MemberNumbered => ("member-numbered", "an earlier value has the name, so a number is appended", MEMBERS),
        }
    }
}
