//! The resources that a program declares, with the options that change the engine's calls.

use serde_json::{Value as Json, json};

#[derive(Clone, Default)]
pub struct Resource {
    token: String,
    name: &'static str,
    alias: Option<&'static str>,
    pub(super) inputs: Json,
    pub(super) import: Option<String>,
    pub(super) ignore_changes: Vec<String>,
    pub(super) is_retained: bool,
    pub(super) is_forced: bool,
    pub(super) replaces_on_changes: bool,
    pub(super) is_triggered: bool,
    pub(super) deletes_first: bool,
}

impl Resource {
    pub fn urn(&self) -> String {
        self.urn_of(self.name)
    }

    pub(super) fn alias_urn(&self) -> Option<String> {
        self.alias.map(|alias| self.urn_of(alias))
    }

    fn urn_of(&self, name: &str) -> String {
        format!("urn:pulumi:dev::stacks::aws-native:{}::{name}", self.token)
    }

    /// Sets an input. `null` removes it, and `"$unknown"` is an unknown value.
    pub fn with(mut self, input: &str, value: Json) -> Self {
        json_patch::merge(&mut self.inputs, &json!({input: value}));
        self
    }

    /// Sets the logical name, which is `main` by default.
    pub fn named(self, name: &'static str) -> Self {
        Self { name, ..self }
    }

    /// The option `aliases`.
    pub fn formerly(self, name: &'static str) -> Self {
        Self { alias: Some(name), ..self }
    }

    /// The option `import`.
    pub fn importing(self, id: &str) -> Self {
        Self { import: Some(id.to_owned()), ..self }
    }

    /// The option `ignoreChanges`, for a top-level input.
    pub fn ignoring(mut self, input: &str) -> Self {
        self.ignore_changes.push(input.to_owned());
        self
    }

    /// The option `retainOnDelete`.
    pub fn retained(self) -> Self {
        Self { is_retained: true, ..self }
    }

    /// The flag `--replace`.
    pub fn forced(self) -> Self {
        Self { is_forced: true, ..self }
    }

    /// The option `replaceWith`, in a run that replaces the other resource.
    pub fn triggered(self) -> Self {
        Self { is_triggered: true, ..self }
    }

    /// The option `deleteBeforeReplace`, for a replacement without a Diff.
    pub fn deleted_first(self) -> Self {
        Self { deletes_first: true, ..self }
    }

    /// The option `replaceOnChanges: ["*"]`.
    pub fn replaced_on_changes(self) -> Self {
        Self { replaces_on_changes: true, ..self }
    }
}

pub fn resource(token: &str, inputs: Json) -> Resource {
    Resource { token: token.to_owned(), name: "main", inputs, ..Resource::default() }
}

/// Holds data. Its service reports a unique id.
pub fn table(name: &str) -> Resource {
    let inputs = json!({
        "tableName": name,
        "billingMode": "PAY_PER_REQUEST",
        "attributeDefinitions": [{"attributeName": "id", "attributeType": "S"}],
        "keySchema": [{"attributeName": "id", "keyType": "HASH"}],
    });
    resource("dynamodb:Table", inputs)
}

/// Holds data. Its service reports a creation time. Without a name, the provider generates one.
pub fn log_group<'a>(name: impl Into<Option<&'a str>>) -> Resource {
    resource("logs:LogGroup", json!({})).with("logGroupName", json!(name.into()))
}

/// Holds data, and has neither a unique id nor a creation time. Its ARN has no account.
pub fn bucket<'a>(name: impl Into<Option<&'a str>>) -> Resource {
    resource("s3:Bucket", json!({})).with("bucketName", json!(name.into()))
}

/// Holds data. Its model has a unique id.
pub fn database(name: &str) -> Resource {
    let inputs = json!({"dbInstanceIdentifier": name, "engine": "postgres", "dbInstanceClass": "db.t4g.medium"});
    resource("rds:DbInstance", inputs)
}

/// Holds data, and has a generated id.
pub fn file_system(is_encrypted: bool) -> Resource {
    resource("efs:FileSystem", json!({"encrypted": is_encrypted}))
}

/// Holds no data, and has neither a unique id nor a creation time.
pub fn alarm(name: &str) -> Resource {
    resource("cloudwatch:CompositeAlarm", json!({"alarmName": name, "alarmRule": "TRUE"}))
}

/// Holds no data. Its service reports the time of its last change.
pub fn function(name: &str) -> Resource {
    let inputs = json!({
        "functionName": name,
        "role": "arn:aws:iam::123456789012:role/service",
        "runtime": "python3.13",
        "handler": "index.handler",
        "code": {"zipFile": "pass"},
    });
    resource("lambda:Function", inputs)
}

/// Holds no data, and is global. Its model has a unique id.
pub fn role(name: &str) -> Resource {
    let trust = json!({"Version": "2012-10-17", "Statement": []});
    resource("iam:Role", json!({"roleName": name, "assumeRolePolicyDocument": trust}))
}

/// Holds no data, and has a generated id and no ARN.
pub fn vpc() -> Resource {
    resource("ec2:Vpc", json!({"cidrBlock": "10.0.0.0/16"}))
}
