//! Lists whose order matters although their schemas deny it: the exceptions of `sets.yaml`.

use metadata::view::{Resource, Type};
use serde_json::{Value as Json, json};

use super::{json_of, outputs};
use crate::support::deployment::{Deployment, History, NOTHING};

struct List {
    resource: Resource,
    path: String,
}

impl List {
    fn new(cfn_type: &str, path: &str) -> Self {
        Self { resource: generated::resource_by_cfn(cfn_type).unwrap(), path: path.to_owned() }
    }

    fn exceptions() -> Vec<Self> {
        let table: Json =
            serde_saphyr::from_str(include_str!("../../../../../cf-schemas/semantics/sets.yaml")).unwrap();
        let rows = table["exceptions"].as_array().unwrap().iter();
        rows.map(|row| Self::new(row["type"].as_str().unwrap(), row["path"].as_str().unwrap())).collect()
    }

    /// Two different entries.
    fn entries(&self) -> Vec<Json> {
        let mut names = self.path.split('/').chain(["*"]);
        let top = self.resource.properties().get_cfn(names.next().unwrap()).unwrap().ty();
        let element = names.fold(top, |ty, name| match ty {
            Type::Array(element) => element.get(),
            Type::Object(object) => object.properties().get_cfn(name).unwrap().ty(),
            _ => panic!("{} has no {name}", self.path),
        });
        [1, 2].map(|number| example(element, number).unwrap()).into()
    }

    /// A model that has only this list.
    fn model(&self, entries: &[Json]) -> Json {
        let wrap = |value: Json, name: &str| if name == "*" { json!([value]) } else { json!({name: value}) };
        self.path.rsplit('/').fold(json!(entries), wrap)
    }

    fn program(&self, model: &Json) -> Json {
        json_of(outputs(self.resource, model))
    }

    async fn deploy(&self, history: History, model: &Json) -> Deployment {
        let token = self.resource.token().trim_start_matches("aws-native:");
        Deployment::new(history, token, &self.program(model), model).await
    }

    fn is_write_only(&self) -> bool {
        self.resource.write_only().iter().any(|path| self.overlaps(path))
    }

    fn overlaps(&self, sdk_path: &str) -> bool {
        self.path.split('/').zip(sdk_path.split('/')).all(|(one, other)| one.eq_ignore_ascii_case(other))
    }

    async fn assert_order_counts(&self, mut entries: Vec<Json>) {
        let (path, first) = (&self.path, self.model(&entries));
        entries.reverse();
        let reversed = self.model(&entries);
        let program = self.program(&reversed);

        for history in [History::Created, History::Switched] {
            let mut deployment = self.deploy(history, &first).await;
            assert_ne!(deployment.plan(&program), NOTHING, "{path}");
            assert!(deployment.diff(&program).replaces.is_empty(), "{path}");
            assert_eq!(deployment.update(&program).await.unwrap(), reversed, "{path}");
            assert_eq!(deployment.plan(&program), NOTHING, "{path}");
            if self.is_write_only() {
                continue;
            }

            deployment.cloud.with(|script| script.model = Some(first.clone()));
            deployment.refresh().await;
            assert_ne!(deployment.plan(&program), NOTHING, "{path}, by hand");
            assert_eq!(deployment.update(&program).await.unwrap(), reversed, "{path}, by hand");
        }
    }
}

fn example(ty: Type, number: u32) -> Option<Json> {
    match ty {
        Type::String => Some(json!(format!("value{number}"))),
        Type::Integer => Some(json!(number)),
        Type::Object(object) => {
            let mut properties = object.properties().iter();
            properties.find_map(|property| Some(json!({property.cfn_name(): example(property.ty(), number)?})))
        }
        _ => None,
    }
}

#[tokio::test]
async fn reordering_any_exception_is_an_update_and_drift() {
    for list in List::exceptions() {
        list.assert_order_counts(list.entries()).await;
    }
}

#[test]
fn no_exception_has_a_part_that_may_replace() {
    for list in List::exceptions() {
        let mut marked = list.resource.create_only().iter().chain(list.resource.conditional_create_only().iter());
        assert_eq!(marked.find(|path| list.overlaps(path)), None, "{}", list.path);
    }
}

#[tokio::test]
async fn entries_move_whole() {
    for (cfn_type, path, entries) in [
        ("AWS::AppSync::Resolver", "PipelineConfig/Functions", json!(["fetch", "authorize"])),
        ("AWS::SSMContacts::Plan", "Stages", json!([{"DurationInMinutes": 5}, {"DurationInMinutes": 30}])),
        ("AWS::SSMContacts::Rotation", "ContactIds", json!(["first", "second", "third"])),
        (
            "AWS::Logs::Transformer",
            "TransformerConfig",
            json!([{"ParseJSON": {}}, {"TrimString": {"WithKeys": ["a"]}}]),
        ),
        (
            "AWS::Batch::JobDefinition",
            "RetryStrategy/EvaluateOnExit",
            json!([{"Action": "EXIT", "OnReason": "*"}, {"Action": "RETRY", "OnExitCode": "137"}]),
        ),
        (
            "AWS::Glue::Table",
            "TableInput/StorageDescriptor/Columns",
            json!([{"Name": "id", "Type": "int", "Comment": "key"}, {"Name": "city", "Type": "string"}]),
        ),
        (
            "AWS::Scheduler::Schedule",
            "Target/EcsParameters/PlacementStrategy",
            json!([{"Type": "binpack", "Field": "memory"}, {"Type": "random"}]),
        ),
    ] {
        List::new(cfn_type, path).assert_order_counts(entries.as_array().unwrap().clone()).await;
    }
}

#[tokio::test]
async fn sets_beside_and_inside_an_ordered_list_stay_sets() {
    for list in [
        List::new("AWS::AppSync::Resolver", "CachingConfig/CachingKeys"),
        List::new("AWS::Logs::Transformer", "TransformerConfig/*/DeleteKeys/WithKeys"),
    ] {
        let mut entries = list.entries();
        let deployment = list.deploy(History::Created, &list.model(&entries)).await;
        entries.reverse();
        assert_eq!(deployment.plan(&list.program(&list.model(&entries))), NOTHING, "{}", list.path);
    }
}

#[tokio::test]
async fn command_that_the_handler_reads_into_a_set_does_not_drift() {
    let list = List::new("AWS::Lightsail::Container", "ContainerServiceDeployment/Containers/*/Command");
    let model = |command: &str| list.model(&Vec::from_iter(command.split(' ').map(Json::from)));
    for (written, read, edited) in [("npm run start", "start npm run", "npm run test"), ("sh -c a", "a -c sh", "sh a")]
    {
        let (program, read) = (list.program(&model(written)), model(read));
        let imported = Deployment::imported("lightsail:Container", &read).await;
        let switched = Deployment::new(History::Switched, "lightsail:Container", &program, &read).await;

        for mut deployment in [imported, switched] {
            deployment.refresh().await;
            assert_eq!(deployment.plan(&program), NOTHING, "{written}");
            assert_ne!(deployment.plan(&list.program(&model(edited))), NOTHING, "{edited}");
        }
    }
}
