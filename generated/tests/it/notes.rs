//! Checks over the whole schema that descriptions state the provider's behavior and are safe as source comments.

use std::sync::LazyLock;

use generated::{PACKAGE_SCHEMA_ZST, resource_by_cfn, resources};
use metadata::view::Operation;
use serde_json::Value;

const REPLACES: &str = "Changes force replacement.";
const CONDITIONAL: &str = "Changes may need a replacement";
const EQUIVALENT: &str = "**In Pulumi:**";

static PACKAGE: LazyLock<Value> =
    LazyLock::new(|| serde_json::from_slice(&zstd::decode_all(PACKAGE_SCHEMA_ZST).unwrap()).unwrap());

/// Returns every description with the token of its resource, function or type.
fn descriptions() -> Vec<(&'static str, &'static str)> {
    let sections = ["resources", "functions", "types"].map(|section| PACKAGE[section].as_object().unwrap());
    let (mut stack, mut found) = (Vec::from_iter(sections.into_iter().flatten()), Vec::new());
    while let Some((token, value)) = stack.pop() {
        found.extend(value["description"].as_str().map(|text| (token.as_str(), text)));
        // No SDK has the inputs of the List RPC.
        let fields = value.as_object().into_iter().flatten().filter(|(name, _)| *name != "listInputs");
        stack.extend(fields.map(|(_, field)| (token, field)));
    }
    found
}

/// Returns the description of `module:Resource`, `module:Resource.input` or `module:Type.property`.
fn text(location: &str) -> &'static str {
    let location = format!("aws-native:{}", location.trim_start_matches("aws-native:"));
    let spec = match location.split_once('.') {
        None => &PACKAGE["resources"][&location],
        Some((token, name)) => match PACKAGE["resources"].get(token) {
            Some(resource) => &resource["inputProperties"][name],
            None => &PACKAGE["types"][token]["properties"][name],
        },
    };
    spec["description"].as_str().expect(&location)
}

fn table(name: &str) -> Value {
    let path = format!("{}/../cf-schemas/semantics/{name}.yaml", env!("CARGO_MANIFEST_DIR"));
    codegen::source::yaml::read(&path, &std::fs::read_to_string(&path).unwrap()).unwrap()
}

/// Returns the description of the top-level input in which a row's path starts.
fn input_of(row: &Value, path: &Value) -> &'static str {
    let resource = resource_by_cfn(row["type"].as_str().unwrap()).unwrap();
    let name = path.as_str().unwrap().split('/').next().unwrap();
    let property = resource.properties().iter().find(|property| property.name().eq_ignore_ascii_case(name));
    text(&format!("{}.{}", resource.token(), property.expect(name).name()))
}

fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap()
}

#[test]
fn inputs_state_replacement_and_write_only_exactly_where_they_apply() {
    for resource in resources() {
        let is_immutable =
            resource.handler(Operation::Create).is_some() && resource.handler(Operation::Update).is_none();
        for name in resource.properties().iter().filter(|property| property.input()).map(|input| input.name()) {
            let location = format!("{}.{name}", resource.token());
            // The notes on the input itself come before those on nested paths.
            let has = |note| text(&location).lines().any(|line| line.split("For `").next().unwrap().contains(note));
            let is_input = |path: &str| path.trim_end_matches("/*") == name;
            let is_id = resource.primary_identifier().contains(name) && !resource.read_only().contains(name);
            assert_eq!(
                has(REPLACES),
                is_immutable || is_id || resource.create_only().iter().any(is_input),
                "{location}"
            );
            assert_eq!(has("Write-only: cannot"), resource.write_only().iter().any(is_input), "{location}");
        }
    }
}

#[test]
fn nested_properties_that_sdks_mark_state_replacement() {
    for (token, ty) in PACKAGE["types"].as_object().unwrap().iter().filter(|(token, _)| !token.contains(":index:")) {
        for (name, property) in ty["properties"].as_object().into_iter().flatten() {
            let is_stated = || property["description"].as_str().unwrap().contains(REPLACES);
            assert!(property["replaceOnChanges"] != true || is_stated(), "{token}.{name}");
        }
    }
}

#[test]
fn rows_of_the_semantics_tables_appear() {
    let (writes, updates) = (table("writes"), table("updates"));
    for (section, note) in [("delete-only", "has no effect"), ("unreadable", "cannot read or delete")] {
        for row in items(&writes[section]) {
            let text = input_of(row, &row["property"]);
            let is_stated = text.contains(note) && text.contains(row["advice"].as_str().unwrap());
            assert_eq!(is_stated, row["type"] != "AWS::ECR::Repository", "{row}");
        }
    }
    for (section, note) in [("conditional", CONDITIONAL), ("unchangeable", "AWS rejects changes")] {
        for row in items(&updates[section]) {
            assert!(items(&row["paths"]).iter().all(|path| input_of(row, path).contains(note)), "{row}");
        }
    }
    for row in items(&table("shared-lists")) {
        assert!(input_of(row, &row["path"]).contains("Shared list:"), "{row}");
    }
    let existence = table("existence");
    for resource in resources() {
        let prose = text(resource.token()).split("{{% examples %}}").next().unwrap().split("## Import").next().unwrap();
        let (service, name) = resource.cfn_type().rsplit_once("::").unwrap();
        let is_stateless = existence["stateless"][service].as_array().is_some_and(|it| it.iter().any(|it| it == name));
        let class = existence["stateful"][resource.cfn_type()].as_str().or((!is_stateless).then_some("store"));
        let stated = prose.split_once("Data class: ").and_then(|(_, rest)| rest.split('.').next());
        assert_eq!(stated, class, "{}", resource.token());
        let holds_data = matches!(class, Some("store" | "machine"));
        assert_eq!(prose.contains("This resource holds data"), holds_data, "{}", resource.token());
    }
}

#[test]
fn notes_match_known_behavior() {
    for (location, note, expected) in [
        ("ecr:Repository.emptyOnDelete", "The provider deletes the images", true),
        ("rds:DbInstance", "deletes the old resource first", true),
        ("rds:DbInstance.storageEncrypted", "does not get the old resource's data", true),
        ("rds:DbInstance.engine", CONDITIONAL, true),
        ("rds:DbInstance.engineVersion", "give only the major version", true),
        ("rds:DbCluster.engineVersion", "give only the major version", true),
        ("rds:DbInstance.allocatedStorage", "list this input in `ignoreChanges`", true),
        ("rds:DbInstance.multiAz", CONDITIONAL, false),
        ("glue:Database.databaseInput", "For `name`: Changes force replacement.", true),
        ("ecs:TaskDefinitionContainerDefinition.image", REPLACES, true),
        ("s3:BucketNotificationConfiguration.queueConfigurations", "Shared list:", true),
        ("iam:RolePolicy.policyDocument", "Shared list:", false),
        ("cloudformation:Stack.capabilities", EQUIVALENT, false),
        ("bedrock:DataSource.dataDeletionPolicy", EQUIVALENT, false),
        ("batch:ComputeEnvironment.updatePolicy", EQUIVALENT, false),
    ] {
        assert_eq!(text(location).contains(note), expected, "{location}: {}", text(location));
    }
}

#[test]
fn every_pitfall_is_in_the_description_of_its_input() {
    for row in items(&table("writes")["pitfalls"]) {
        assert!(input_of(row, &row["property"]).contains(row["note"].as_str().unwrap()), "{row}");
    }
}

#[test]
fn types_that_capture_another_resource_say_how_to_capture_it_again() {
    for row in items(&table("writes")["captures"]) {
        let resource = resource_by_cfn(row["type"].as_str().unwrap()).unwrap();
        let (_, ways) = text(resource.token()).split_once("To publish a change, ").unwrap_or_else(|| panic!("{row}"));
        let has_chosen_id = row["type"] == "AWS::ApiGateway::DocumentationVersion";
        assert_eq!(ways.starts_with("set the resource option `replacementTrigger`"), !has_chosen_id, "{row}");
        let advice = row["advice"].as_str().unwrap_or_default();
        assert!(ways.contains(advice), "{row}");
        if let Some(("change " | "set ", rest)) = advice.split_once('`') {
            assert!(input_of(row, &rest.split('`').next().into()).contains(REPLACES), "{row}");
        }
    }
    for token in ["apigateway:Deployment", "apigatewayv2:Deployment", "lambda:Version", "lambda:LayerVersion"] {
        assert!(text(token).contains("`replacementTrigger` (Pulumi 3.208.0 or later)"), "{token}");
    }
    assert!(text("apigateway:RestApi").contains("after its `apigateway.Deployment` is replaced"));
    assert!(text("lightsail:DiskSnapshot").contains("captures its source"));
    assert!(!text("ec2:SnapshotBlockPublicAccess").contains("This resource captures"));
}

#[test]
fn only_rows_of_data_assert_what_a_delete_leaves_behind() {
    for row in items(&table("writes")["deletes"]) {
        let token = resource_by_cfn(row["type"].as_str().unwrap()).unwrap().token();
        assert!(text(token).contains(&format!("**A delete** {}.", row["effect"].as_str().unwrap())), "{row}");
    }
    for (token, effect) in [
        ("rds:DbInstance", "always takes a final snapshot, except of a read replica"),
        ("redshift:Cluster", "takes no final snapshot"),
        ("neptune:DbCluster", "always takes a final snapshot"),
        ("elasticache:CacheCluster", "takes no final snapshot"),
        ("ec2:Volume", "sometimes leaves a snapshot"),
        ("scheduler:ScheduleGroup", "also deletes every schedule"),
        ("elasticache:ReplicationGroup", "may take a final snapshot"),
    ] {
        assert!(text(token).contains(&format!("**A delete** {effect}")), "{token}");
    }
    assert!(!text("sqs:Queue").contains("**A delete**"));
    for claim in ["no default one", "snapshots yourself", "which is lost when"] {
        assert!(!text("rds:DbInstance").contains(claim), "{claim}");
    }
}

#[test]
fn inputs_that_read_an_object_point_to_bucket_object() {
    for (location, note, expected) in [
        ("lambda:Function", "`s3.BucketObject`", true),
        ("lambda:Function", "`functionCode`", true),
        ("lambda:Function.code", "`s3.BucketObject`", true),
        ("lambda:Function.code", "`functionCode`", true),
        ("lambda:LayerVersion.content", "`s3.BucketObject`", true),
        ("lambda:LayerVersion.content", "`functionCode`", false),
        ("stepfunctions:StateMachine.definitionS3Location", "`s3.BucketObject`", true),
        ("databrew:Job.outputLocation", "`s3.BucketObject`", false),
        ("s3:BucketObject", "not the key", true),
    ] {
        assert_eq!(text(location).contains(note), expected, "{location}: {note}");
    }
}

#[test]
fn enum_in_one_arm_of_a_union_is_not_listed_as_the_allowed_values() {
    for input in ["lambda:Function.kmsKeyArn", "sns:Topic.kmsMasterKeyId", "batch:ComputeEnvironment.serviceRole"] {
        assert!(!text(input).contains("Allowed values"), "{input}");
    }
    assert!(descriptions().iter().all(|(_, text)| !text.contains("Allowed values: \"\".")));
}

#[test]
fn cloudformation_features_are_followed_by_their_equivalent() {
    let all = descriptions();
    let of_services =
        all.iter().filter(|(token, _)| ![":cloudformation:", ":index:", ":get"].iter().any(|it| token.contains(it)));
    let parts: Vec<_> =
        of_services.map(|(token, text)| (token, text.split_once(EQUIVALENT).unwrap_or((text, "")))).collect();
    for (feature, equivalent) in [
        ("`DeletionPolicy", "`retainOnDelete`"),
        ("[DeletionPolicy", "`retainOnDelete`"),
        ("set a deletion policy", "`retainOnDelete`"),
        ("UpdateReplacePolicy", "`retainOnDelete`"),
        ("stack policy", "`protect`"),
        ("DependsOn", "`dependsOn`"),
        ("CAPABILITY_", "Capabilities do not exist"),
        ("`Ref`", "output"),
        ("Fn::", "."),
        ("dynamic reference", "getSecretVersion"),
        ("noEcho", "--secret"),
        ("UpdatePolicy attribute", "no equivalent"),
        ("drift detection", "`pulumi refresh`"),
        ("updates that require replacement", "`deleteBeforeReplace`"),
    ] {
        let missing = parts.iter().filter(|(_, (text, notes))| text.contains(feature) && !notes.contains(equivalent));
        let missing: Vec<_> = missing.map(|(token, _)| token).collect();
        assert!(missing.is_empty(), "{feature}: {missing:?}");
    }
    assert!(parts.iter().any(|(_, (_, notes))| notes.contains("`retainOnDelete`")));
}

#[test]
fn notes_on_deleted_data_state_the_default_and_the_limit_of_their_advice() {
    assert!(text("bedrock:DataSource").contains("is `DELETE`, which is the default"));
    assert!(text("bedrock:DataSource.dataDeletionPolicy").contains("managed knowledge base does not accept `RETAIN`"));
    assert!(text("bedrockagentcore:Harness").contains("manages, which it has by default"));
}

/// javac decodes escapes before it looks for the end of a comment: Java Language Specification 3.3.
#[test]
fn descriptions_are_valid_in_java_comments() {
    for (token, text) in descriptions() {
        for rest in text.split("\\u").skip(1) {
            let code = rest.get(..4).and_then(|digits| u32::from_str_radix(digits, 16).ok());
            assert!(
                code.is_some_and(|code| !matches!(char::from_u32(code), Some('*' | '/' | '\\'))),
                "{token}: {rest}"
            );
        }
    }
}
