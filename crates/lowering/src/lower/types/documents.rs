//! Lowers free-form documents: definitions of an object without declared properties, such as a policy.
//!
//! Such a definition is an untyped value, or a map if it has key patterns, because a class without fields could hold
//! nothing. It remains a class if it forbids every key, or if its position was released with a class.
//!
//! Where such a released input has content, as a table bucket's policy does, its type is a union of an untyped value
//! and that class, even if the schema gains properties. `RELEASED_CLASSES` lists those classes. The untyped arm must
//! not be a map, or the Python that an import prints respells the document's keys.

use super::{TypeBuilder, Typed};
use crate::package::tokens::PACKAGE;
use crate::package::{Token, TypeSpec};
use crate::source::error::LowerError;
use cfn::Node;
use cfn::schema::{AdditionalProperties, JsonType};

/// The released classes without fields whose inputs have content. Programs name them, so each stays as an arm beside an
/// untyped value. The other such inputs are markers that are empty on purpose, such as a web ACL's `ip`.
///
/// The list is closed, because no new class of this kind arises.
const RELEASED_CLASSES: [&str; 10] = [
    "bedrock:AgentAdditionalModelRequestFields",
    "bedrock:FlowAdditionalModelRequestFields",
    "bedrock:PromptAdditionalModelRequestFields",
    "lex:ResourcePolicyPolicy",
    "s3tables:TableBucketPolicyResourcePolicy",
    "s3tables:TablePolicyResourcePolicy",
    "s3vectors:VectorBucketPolicyPolicy",
    "sagemaker:ModelPackageCustomerMetadataProperties",
    "sagemaker:ModelPackageEnvironment",
    "stepfunctions:StateMachineDefinition",
];

impl TypeBuilder<'_> {
    /// Whether an object definition is lowered as a document, and not as a class.
    pub(super) fn is_document(&self, definition: &Node) -> bool {
        let is_closed = definition.additional_properties == AdditionalProperties::None;
        let has_keys = !is_closed || !definition.pattern_properties.is_empty();
        let was_class = || self.released.as_ref().is_some_and(|released| released.token().is_some());
        definition.properties.is_empty() && has_keys && !self.keeps_empty_classes && !was_class()
    }

    /// Lowers a position that was released with one of [`RELEASED_CLASSES`]. Returns `None` for any other.
    ///
    /// Programs write the keys as AWS spells them, so the value stays untyped even if its schema gains properties.
    pub(super) fn released_document(&mut self, node: &Node) -> Result<Option<Typed>, LowerError> {
        let may_be_object = || {
            let types = self.schema.resolve(node).map(|node| node.completed_types()).unwrap_or_default();
            types.is_empty() || types.contains(JsonType::Object)
        };
        let Some(class) = self.released.as_ref().and_then(released_class).filter(|_| may_be_object()) else {
            return Ok(None);
        };
        let class = TypeSpec::Ref(class.clone());
        // The provider treats an object without properties as free-form, so its metadata needs no union.
        let view = self.restore(&class)?.view;
        // Java and .NET decode the first arm that fits, and a class without fields fits every object.
        Ok(Some(Typed::new(TypeSpec::Union(vec![TypeSpec::Any, class]), view)))
    }
}

/// Finds one of [`RELEASED_CLASSES`], alone or in the union that it became.
fn released_class(released: &TypeSpec) -> Option<&Token> {
    let token = match released {
        TypeSpec::Union(arms) => match arms.as_slice() {
            [TypeSpec::Any, class] => class.token()?,
            _ => return None,
        },
        other => other.token()?,
    };
    RELEASED_CLASSES.contains(&token.strip_prefix(PACKAGE)?.strip_prefix(':')?).then_some(token)
}
