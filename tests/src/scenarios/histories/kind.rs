//! The kinds of resources, and how the abstract fields of a history map to their properties.

use std::collections::BTreeMap;

use serde_json::{Value as Json, json};

use super::history::words;

/// The highest value of a field. Generated edits use the lower ones, so this one always differs from them.
pub(super) const MAX_VALUE: u8 = 4;
/// The start of every secret value. The resource's logical name follows.
pub(super) const SECRET: &str = "s3cr3t-";

/// The values of the fields that are present.
pub(super) type Values = BTreeMap<Field, u8>;

words! {
    /// A kind of resource.
    Kind {
        /// A log group with an explicit name.
        Named = "named",
        /// A log group with a generated name.
        Generated = "generated",
        /// The service generates its id.
        Vpc = "vpc",
        /// An alarm, whose create handler overwrites an existing one.
        Overwriting = "overwriting",
        /// A function with write-only and secret inputs.
        Function = "function",
        /// A log group with an explicit name, as an ExtensionResource.
        Extension = "extension",
        /// An event archive with an explicit name, which every `up` needs a consent to delete.
        Store = "store",
        /// A custom resource whose function derives the id from `key`.
        CustomNamed = "custom-named",
        /// A custom resource whose function returns a new id for each Create and each new `key`.
        Custom = "custom",
    }
}

words! {
    /// An input.
    Field {
        /// A create-only input, usually the name.
        Key = "key",
        Number = "number",
        Text = "text",
        TagA = "tag-a",
        TagB = "tag-b",
        Secret = "secret",
        /// Required, write-only and secret.
        WriteOnly = "write-only",
    }
}

impl Field {
    pub(super) fn is_required(self) -> bool {
        matches!(self, Self::Key | Self::WriteOnly)
    }

    pub(super) fn is_secret(self) -> bool {
        matches!(self, Self::Secret | Self::WriteOnly)
    }

    fn tag(self) -> Option<&'static str> {
        matches!(self, Self::TagA | Self::TagB).then(|| self.word())
    }
}

impl Kind {
    pub(super) fn is_custom(self) -> bool {
        matches!(self, Self::Custom | Self::CustomNamed)
    }

    /// Whether a replacement that the provider can foresee needs a consent.
    pub(super) fn holds_data(self) -> bool {
        matches!(self, Self::Named | Self::Generated | Self::Extension | Self::Store)
    }

    /// Whether `key` is the id.
    pub(super) fn is_named(self) -> bool {
        matches!(self, Self::Named | Self::Overwriting | Self::Extension | Self::Store | Self::CustomNamed)
    }

    pub(super) fn type_name(self) -> &'static str {
        match self {
            Self::Named | Self::Generated | Self::Extension => "AWS::Logs::LogGroup",
            Self::Store => "AWS::Events::Archive",
            Self::Vpc => "AWS::EC2::VPC",
            Self::Overwriting => "AWS::CloudWatch::Alarm",
            Self::Function => "AWS::Lambda::Function",
            Self::Custom | Self::CustomNamed => "Custom::Thing",
        }
    }

    pub(super) fn token(self) -> &'static str {
        match self {
            Self::Named | Self::Generated => "aws-native:logs:LogGroup",
            Self::Store => "aws-native:events:Archive",
            Self::Vpc => "aws-native:ec2:Vpc",
            Self::Overwriting => "aws-native:cloudwatch:Alarm",
            Self::Function => "aws-native:lambda:Function",
            Self::Extension => "aws-native:index:ExtensionResource",
            Self::Custom | Self::CustomNamed => "aws-native:cloudformation:CustomResourceEmulator",
        }
    }

    pub(super) fn fields(self) -> &'static [Field] {
        use Field::{Key, Number, Secret, TagA, TagB, Text, WriteOnly};
        match self {
            Self::Named | Self::Overwriting | Self::Extension => &[Key, Number, Text, TagA, TagB],
            Self::Generated => &[Number, Text, TagA, TagB],
            Self::Store => &[Key, Number, Text],
            Self::Vpc => &[Key, TagA, TagB],
            Self::Function => &[Number, Text, Secret, WriteOnly],
            Self::Custom | Self::CustomNamed => &[Key, Number, Text, Secret],
        }
    }

    /// The property that holds the name, even where the provider generates it.
    pub(super) fn name_property(self) -> Option<&'static str> {
        (self != Self::Vpc).then(|| self.path(Field::Key)[0])
    }

    /// The path of a field in the CloudFormation model.
    pub(super) fn path(self, field: Field) -> &'static [&'static str] {
        match (field, self) {
            (Field::TagA | Field::TagB, _) => &["Tags"],
            (Field::WriteOnly, _) => &["Code", "ZipFile"],
            (Field::Secret, Self::Function) => &["Environment", "Variables", "token"],
            (Field::Secret, _) => &["Password"],
            (Field::Key, Self::Vpc) => &["CidrBlock"],
            (Field::Key, Self::Overwriting) => &["AlarmName"],
            (Field::Key, Self::Function) => &["FunctionName"],
            (Field::Key, Self::Custom | Self::CustomNamed) => &["Label"],
            (Field::Key, Self::Store) => &["ArchiveName"],
            (Field::Key, _) => &["LogGroupName"],
            (Field::Number, Self::Overwriting) => &["Threshold"],
            (Field::Number, Self::Function) => &["Timeout"],
            (Field::Number, Self::Custom | Self::CustomNamed) => &["Size"],
            (Field::Number, Self::Store) => &["RetentionDays"],
            (Field::Number, _) => &["RetentionInDays"],
            (Field::Text, Self::Overwriting) => &["AlarmDescription"],
            (Field::Text, Self::Function | Self::Store | Self::Custom | Self::CustomNamed) => &["Description"],
            (Field::Text, _) => &["KmsKeyId"],
        }
    }
}

/// The resource of one history in a stack.
#[derive(Debug, Clone, Copy)]
pub(super) struct Subject {
    pub(super) kind: Kind,
    /// The position in the stack, below 256.
    pub(super) index: usize,
}

impl Subject {
    /// The logical name. The resource's secrets contain it, and so does its id unless it is a VPC.
    pub(super) fn name(self) -> String {
        format!("hx{:03}", self.index)
    }

    /// The index of the first resource that `text` mentions.
    pub(super) fn index_in(text: &str) -> Option<usize> {
        let named = text.match_indices("hx").find_map(|(at, _)| text.get(at + 2..at + 5)?.parse().ok());
        named.or_else(|| text.split_once("\"10.")?.1.split('.').next()?.parse().ok())
    }

    pub(super) fn value(self, field: Field, value: u8) -> Json {
        let name = self.name();
        match field {
            Field::Key if self.kind == Kind::Vpc => json!(format!("10.{}.{value}.0/24", self.index)),
            Field::Key => json!(format!("{name}-key{value}")),
            Field::Number => {
                let number = [1, 7, 30, 365][usize::from(value % MAX_VALUE)];
                if self.kind.is_custom() { json!(number.to_string()) } else { json!(number) }
            }
            Field::Text => json!(format!("arn:aws:kms:eu-west-1:123456789012:key/{value}")),
            Field::TagA | Field::TagB => json!(format!("value{value}")),
            Field::Secret | Field::WriteOnly => json!(format!("{SECRET}{name}-{}{value}", field.word())),
        }
    }

    /// The desired state with these values.
    pub(super) fn model(self, values: &Values) -> Json {
        let mut model = match self.kind {
            Kind::Overwriting => json!({
                "ComparisonOperator": "GreaterThanThreshold", "EvaluationPeriods": 1, "MetricName": "Load",
                "Namespace": "Shop", "Period": 60, "Statistic": "Sum",
            }),
            Kind::Function => json!({
                "Role": "arn:aws:iam::123456789012:role/app", "Runtime": "nodejs22.x", "Handler": "index.handler",
                "Code": {"ZipFile": "written by hand"},
            }),
            Kind::Store => json!({"SourceArn": "arn:aws:events:eu-west-1:123456789012:event-bus/default"}),
            // With its defaults, as in the code that `pulumi import` prints.
            Kind::Named => json!({
            "BearerTokenAuthenticationEnabled": false, "DeletionProtectionEnabled": false, "LogGroupClass": "STANDARD",
            }),
            _ => json!({}),
        };
        for (field, value) in values {
            self.write(&mut model, *field, *value);
        }
        model
    }

    /// The fields of a model or of inputs. Anything that a history cannot write, such as a default, counts as absent.
    pub(super) fn values(self, model: &Json) -> Values {
        let mut values = Values::new();
        for field in self.kind.fields() {
            let mut found = self.kind.path(*field).iter().fold(model, |parent, name| member(parent, name));
            if let Some(key) = field.tag() {
                let tag = found.as_array().into_iter().flatten().find(|tag| member(tag, "Key") == key);
                found = tag.map_or(&Json::Null, |tag| member(tag, "Value"));
            }
            let found = found.as_f64().map_or_else(|| found.clone(), |number| json!(number as i64));
            values
                .extend((1..=MAX_VALUE).find(|value| self.value(*field, *value) == found).map(|value| (*field, value)));
        }
        values
    }

    /// Sets a field of a model, or removes it if `value` is 0.
    pub(super) fn write(self, model: &mut Json, field: Field, value: u8) {
        let path = self.kind.path(field);
        let mut written = (value > 0).then(|| self.value(field, value));
        if let Some(key) = field.tag() {
            let mut tags = model["Tags"].as_array().cloned().unwrap_or_default();
            tags.retain(|tag| tag["Key"] != key);
            tags.extend(written.map(|value| json!({"Key": key, "Value": value})));
            written = (!tags.is_empty()).then(|| tags.into());
        }
        match (written, model) {
            (Some(value), model) => *path.iter().fold(model, |parent, name| &mut parent[*name]) = value,
            (None, Json::Object(members)) => drop(members.remove(path[0])),
            (None, _) => {}
        }
    }
}

/// Ignores case, which is all that distinguishes these properties' Pulumi names from their CloudFormation names.
fn member<'a>(object: &'a Json, name: &str) -> &'a Json {
    let found = object.as_object().into_iter().flatten().find(|(known, _)| known.eq_ignore_ascii_case(name));
    found.map_or(&Json::Null, |(_, value)| value)
}
