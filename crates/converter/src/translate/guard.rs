//! The import guard of a discovered or adopted program: a resource that only `pulumi import` can add to a stack.
//!
//! Every other resource depends on it, so `pulumi up` before the import creates none of them. It is a custom resource,
//! because the provider rejects the `import` option of one and never reads one from AWS. The provider knows its id, and sends it no event.

use super::program::Translator;
use super::resources::CUSTOM_RESOURCE;
use crate::pcl::Term;

pub(crate) const TYPE: &str = "Custom::ImportGuard";
pub(crate) const ID: &str = "import-guard";
/// The input that is an empty map.
pub(crate) const PROPERTIES: &str = "customResourceProperties";
/// The other inputs. No account has this id, and no bucket this name.
pub(crate) const INPUTS: [(&str, &str); 5] = [
    ("resourceType", TYPE),
    ("serviceToken", "arn:aws:lambda:us-east-1:000000000000:function:unused"),
    ("bucketName", "xn--unused"),
    ("bucketKeyPrefix", "unused"),
    ("stackId", "unused"),
];

impl Translator<'_> {
    pub(super) fn guard(&mut self, name: String) {
        let mut inputs = Vec::from(INPUTS.map(|(name, value)| (name.to_owned(), Term::string(value))));
        inputs.push((PROPERTIES.to_owned(), Term::Object(Vec::new())));
        let options = [("import", Term::string(ID)), ("retainOnDelete", Term::Boolean(true))];
        let options = options.map(|(name, value)| (name.to_owned(), value)).into();
        self.block("resource", vec![name, CUSTOM_RESOURCE.to_owned()], inputs, options);
    }
}
