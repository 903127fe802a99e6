//! Turns metadata that is built at run time into the same views as generated metadata.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use metadata::model;
use metadata::view::{Properties, Record, Resource, Type};

/// Encoded metadata: the string pool and the words.
type Content = (&'static str, &'static [u32]);

/// Views need `'static` records. Each distinct record is leaked once, so repeated calls use no more memory.
static RECORDS: Mutex<BTreeMap<Content, &'static Record>> = Mutex::new(BTreeMap::new());

/// Returns the view of a model whose properties are sorted by name.
pub fn intern(model: &model::Resource) -> Result<Resource, metadata::EncodeError> {
    let encoded = metadata::encode(model)?;
    let mut records = RECORDS.lock().unwrap_or_else(PoisonError::into_inner);
    let known: &BTreeMap<(&str, &[u32]), _> = &records;
    if let Some(record) = known.get(&(encoded.strings.as_str(), encoded.words.as_slice())) {
        return Ok(Resource::from(*record));
    }
    let record = encoded.leak();
    records.insert((record.strings(), record.words()), record);
    Ok(record.into())
}

/// Returns the type with CloudFormation's names in place of the SDK's, for comparing two reads.
pub(crate) fn with_cfn_names(resource: Resource) -> Result<Resource, metadata::EncodeError> {
    let mut model = resource.to_model();
    for properties in model.types.iter_mut().map(|ty| &mut ty.properties).chain([&mut model.properties]) {
        properties.iter_mut().for_each(|property| property.name.clone_from(&property.cfn_name));
        properties.sort_by(|one, other| one.name.cmp(&other.name));
        properties.dedup_by(|one, other| one.name == other.name);
    }
    let lists = [
        &mut model.create_only,
        &mut model.conditional_create_only,
        &mut model.read_only,
        &mut model.write_only,
        &mut model.unordered,
        &mut model.primary_identifier,
    ];
    let hinted = model.equality.iter_mut().map(|(path, _)| path);
    for path in lists.into_iter().flatten().chain(hinted).chain(model.tags.iter_mut().map(|tags| &mut tags.property)) {
        *path = cfn_path(resource.properties(), path);
    }
    model.equality.sort_by(|one, other| one.0.cmp(&other.0));
    intern(&model::Resource { auto_name: None, property_transforms: Vec::new(), getter: None, ..model })
}

/// A segment that no type declares keeps its spelling.
fn cfn_path(root: Properties, path: &str) -> String {
    /// The objects that a value of the type is or contains.
    fn objects(ty: Type) -> Vec<Properties> {
        match ty {
            Type::Object(object) => vec![object.properties()],
            Type::Array(element) | Type::Map(element) => objects(element.get()),
            Type::Union(arms) => arms.iter().flat_map(objects).collect(),
            _ => Vec::new(),
        }
    }

    let mut scope = vec![root];
    let names = path.split('/').map(|segment| {
        let Some(property) = scope.iter().find_map(|properties| properties.get(segment)) else { return segment };
        scope = objects(property.ty());
        property.cfn_name()
    });
    Vec::from_iter(names).join("/")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_type_can_take_cloudformations_names() {
        for resource in generated::resources() {
            let renamed = with_cfn_names(resource).unwrap();
            assert!(renamed.properties().iter().all(|it| it.name() == it.cfn_name()), "{}", resource.cfn_type());
        }
        let function = with_cfn_names(generated::resource("aws-native:lambda:Function").unwrap()).unwrap();
        assert!(function.write_only().contains("Code/ZipFile") && function.create_only().contains("FunctionName"));
    }
}
