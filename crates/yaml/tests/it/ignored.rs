//! Text that the host would ignore stops the run if that changes the result. Each case has its nearest valid program.

use crate::host::{Host, assert_contains};

/// Checks that `template` stops before any registration with `wrong` in place of `@`, and deploys with each of `valid`.
async fn check(template: &str, wrong: &[&str], message: &str, valid: &[&str]) {
    let host = Host::start(false, &[]).await;
    for text in wrong {
        host.write("Main.yaml", template.replace('@', text));
        let transcript = host.run().await;
        assert_contains(&transcript, &[&format!("Error: {message}"), "--> Main.yaml:"]);
        assert!(transcript.ends_with("failed\n") && !transcript.contains("register "), "{text}: {transcript}");
    }
    for text in valid {
        host.write("Main.yaml", template.replace('@', text));
        let transcript = host.run().await;
        assert!(transcript.ends_with("succeeded\n") && transcript.contains("register "), "{text}: {transcript}");
        assert!(!transcript.contains("Error"), "{text}: {transcript}");
    }
}

const TOP_LEVEL: &str = "resources: {box: {type: store:Box}}\n@\n";
const FIELDS: &str = "resources: {box: {type: store:Box, @}}";
const PROPERTIES: &str = "resources: {box: {type: store:Box, properties: {@}}}";

#[tokio::test]
async fn misspelled_section() {
    let valid = ["resource:", "x-resources: &a {a: 1}", "x-config: {a: 1}", "options: {refresh: always}", "shared: 1"];
    check(TOP_LEVEL, &["resource: {a: {type: store:Box}}", "output: {a: 1}"], "unknown section", &valid).await;
    check(TOP_LEVEL, &["fn::include: more.yaml"], "`fn::include` has no effect", &[]).await;
}

#[tokio::test]
async fn second_document() {
    let wrong = ["---\nresources: {}", "---\n---\noutputs: {}", "---\n- a"];
    check(TOP_LEVEL, &wrong, "a file can have only one YAML document", &["---", "...", "---\n# the end\n---"]).await;
}

#[tokio::test]
async fn repeated_key() {
    let wrong = [
        "data: {Statement: [Deny], Statement: [Allow]}",
        "label: a, label: b",
        "data: {<<: {Statement: [Deny], Statement: [Allow]}}",
    ];
    let valid =
        ["label: a, label: a", "<<: {label: a}, label: b", "<<: [{label: a}, {label: b}]", "data: {a: 1, A: 2}"];
    check(PROPERTIES, &wrong, "duplicate key", &valid).await;
    check(FIELDS, &["options: {protect: true}, options: {}"], "duplicate key", &["type: store:Box"]).await;
    let wrong = ["config: {a: {value: [{b: 1, b: 2}]}}", "outputs: {a: 1, a: 2}"];
    check(TOP_LEVEL, &wrong, "duplicate key", &["config: {a: {value: [{b: 1}, {b: 2}]}}"]).await;
}

#[tokio::test]
async fn null_in_a_document() {
    let valid = [
        "label: null, data: null, lid: {width: 1, hinged: null}",
        "data: {States: [null]}",
        "data: {fn::toJSON: {ResultPath: null}}",
        "data: {ResultPath: {fn::pulumi:if: [true, null, a]}}",
        "data: {<<: {ResultPath: a}, ResultPath: null}",
    ];
    let wrong = ["data: {States: {A: {ResultPath: null}}}", "data: {<<: {Type: Pass}, ResultPath: null}"];
    check(PROPERTIES, &wrong, "`ResultPath` is null", &valid).await;
}

#[tokio::test]
async fn condition_and_stack_id() {
    let wrong = ["condition: false", "condition: '${pulumi.stack}'"];
    check(FIELDS, &wrong, "`condition` has no effect", &["condition: true", "metadata: {team: a}"]).await;
    let reference = "resources: {box: {type: store:Box}, net: {type: pulumi:pulumi:StackReference, get: {@}}}";
    check(reference, &["id: prod"], "`get.id` has no effect", &["id: net", "id: prod, state: {name: prod}"]).await;
}

#[tokio::test]
async fn tag_and_bare_colon() {
    let valid = ["label: '!Ref audit'", "label: !!str 1", "label: !!timestamp 2012-10-17", "!!merge <<: {label: a}"];
    check(PROPERTIES, &["label: !Ref audit", "label: !!binary YQ==", "label: ! test"], "the YAML tag", &valid).await;
    check(PROPERTIES, &["data: [s3:, a]"], "`s3:` is a key without a value", &["data: ['s3:', s3:Get]"]).await;
}

#[tokio::test]
async fn function_that_is_not_called() {
    check(PROPERTIES, &["data: {fn::secret: a, b: 1}"], "`fn::secret` is not called", &["data: {fn::secret: a}"]).await;
    let cloudformation = ["data: {Fn::Sub: a}", "data: {Fn::If: [a, b, c]}", "data: {Fn::Transform: a, b: 1}"];
    check(PROPERTIES, &["data: {fn::jion: []}", "data: {fn::if: [true, 1, 2]}"], "unknown function", &cloudformation)
        .await;
}

#[tokio::test]
async fn unknown_field() {
    let wrong = ["config: {a: {default: b, secrett: true}}", "components: {A: {box: {type: store:Box}}}"];
    let valid = ["config: {a: {default: b, example: c}}", "components: {A: {x-base: 1}}"];
    check(TOP_LEVEL, &wrong, "unknown field", &valid).await;
    let typed = "config: {a: {type: @, default: {}}}\nresources: {box: {type: store:Box}}";
    check(typed, &["strng"], "unknown config type", &["map"]).await;
    let timeouts = "resources: {box: {type: store:Box, options: {customTimeouts: {@: 1h}}}}";
    check(timeouts, &["craete"], "unknown timeout", &["create", "Create"]).await;

    let invoke = "variables: {a: {fn::invoke: {function: store:lookup, @}}}\nresources: {box: {type: store:Box}}";
    let wrong = ["args: {label: a}", "arguments: {label: a}, options: {providr: b}"];
    check(invoke, &wrong, "unknown field", &["arguments: {label: a}, options: {protect: true}"]).await;
    let message = "`store:index:lookup` has no property `limt`";
    check(invoke, &["arguments: {label: a, limt: 1}"], message, &["arguments: {label: a, undeclared: 1}"]).await;
}

#[tokio::test]
async fn lost_digits() {
    check(PROPERTIES, &["data: 012345678901"], "`012345678901` is read as", &["data: '012345678901'", "data: 0644"])
        .await;
    check(PROPERTIES, &["label: 1.10"], "expected string", &["label: 1.1", "label: '1.10'", "lid: {width: 1.10}"])
        .await;

    let mut host = Host::with_program(PROPERTIES.replace('@', "label: 'v${version}'")).await;
    for (version, expected) in [("1.30", "Error: config `version` is read as a number"), ("1.3", "label = \"v1.3\"")] {
        host.request.config = [("shop:version".to_owned(), version.to_owned())].into();
        assert_contains(&host.run().await, &[expected]);
    }
}

#[tokio::test]
async fn null_in_a_string() {
    let program = "config: {domain: {default: null}}\nvariables: {url: 'https://${domain}'}\n\
                   outputs: {shown: 'at ${domain}'}\nresources: {box: {type: store:Box, properties: {label: @}}}";
    let unused = "{fn::pulumi:if: [false, '${url}/${domain}', a]}";
    check(program, &["'logs.${domain}'"], "null is inserted into a string", &["'${domain}'", unused]).await;
    let output = "resources: {box: {type: store:Box}}\noutputs: {a: 'x-${box.@}'}";
    check(output, &["lable"], "`store:index:Box` has no output `lable`", &["label", "undeclared"]).await;

    let through = "config: {domain: {default: null}}\nvariables:\n  urls: [a, 'https://${domain}']\n  value: @\n\
                   resources: {box: {type: store:Box, properties: {data: '${value}'}}}";
    let wrong = [
        "'${urls}'",
        "'${urls[1]}/path'",
        "{fn::toBase64: {fn::toJSON: '${urls}'}}",
        "{fn::secret: {fn::join: [',', '${urls}']}}",
        "{fn::pulumi:for: {in: '${urls}', as: url, key: '${url}', value: 1}}",
    ];
    let valid = [
        "'${urls[0]}'",
        "{fn::select: [0, '${urls}']}",
        "{fn::pulumi:if: [{fn::pulumi:equals: ['${urls[1]}', 'https://a']}, a, b]}",
    ];
    check(through, &wrong, "null is inserted into a string, and a resource uses the result", &valid).await;
    let named = "config: {domain: {default: null}}\nvariables: {urls: [a, 'x-${domain}']}\n\
                 resources: {box: {fn::pulumi:for: {in: '${urls}', as: [i, url], key: @, resource: {type: store:Box}}}}";
    check(named, &["'${url}'"], "null is inserted into a string", &["'${i}'"]).await;

    let component = "config: {domain: {default: null}}\nvariables: {url: 'https://${domain}'}\n\
                     components: {Site: {inputs: {url: {type: string}}, resources: {box: {type: store:Box, properties: {label: @}}}}}\n\
                     resources: {site: {type: components:Site, properties: {url: '${url}'}}}";
    let host = Host::start(false, &[]).await;
    for (label, expected) in [("'${url}'", "a resource uses the result"), ("a", "succeeded")] {
        host.write("Main.yaml", component.replace('@', label));
        assert_contains(&host.run().await, &[expected]);
    }

    let legacy = Host::start(false, &["PULUMI_YAML_LEGACY_VALUES"]).await;
    legacy.write("Main.yaml", program.replace('@', "'logs.${domain}'"));
    assert_contains(&legacy.run().await, &["label = \"logs.<nil>\"", "succeeded"]);
}

/// The checker cannot know the keys of this value.
const SERVICES: &str = r#"variables:
  services:
    fn::pulumi:fromJSON: '[{"name": "a", "ports": [{"port": 1}]},
      {"name": "b", "tier": "gold", "ipv4": true, "minSize": 1, "retention": 7, "ports": [{"port": 2, "ports": []}]}]'
  smallest: ${services[1].minSize}
"#;

#[tokio::test]
async fn misspelled_field_of_an_item() {
    let program = format!(
        "{SERVICES}resources: {{box: {{fn::pulumi:for: {{in: '${{services}}', as: s, key: '${{s.name}}', \
         if: {{fn::pulumi:notEquals: [@, silver]}}, resource: {{type: store:Box}}}}}}}}"
    );
    let wrong = ["'${s.teir}'", "'${s.retenshion}'", "{fn::pulumi:for: {in: '${s.ports}', as: p, value: '${p.prot}'}}"];
    let valid =
        ["'${s.tier}'", "'${s.owner}'", "'${s.ipv6}'", "'${s.maxSize}'", "{fn::pulumi:lookup: ['${s}', tiers, a]}"];
    check(&program, &wrong, "no item of the loop has the field", &valid).await;

    // Only the last run of the inner loop has an item with `ports`.
    let nested = "{fn::pulumi:for: {in: '${services}', as: s, value: {fn::pulumi:for: {in: '${s.ports}', as: p, value: '${p.@}'}}}}";
    let program = format!("{SERVICES}{}", PROPERTIES.replace('@', &format!("data: {nested}")));
    check(&program, &["prot"], "no item of the loop has the field `prot`", &["ports"]).await;
}

#[tokio::test]
async fn field_that_one_item_misspells() {
    let program = "variables:\n  services: [{name: a, enabled: true, port: 1, ipv6: true, zone: a, zones: [a]}, @]\n\
                   resources: {box: {fn::pulumi:for: {in: '${services}', as: s, key: '${s.name}', \
                   if: {fn::pulumi:equals: ['${s.enabled}', true]}, resource: {type: store:Box, properties: {data: \
                   ['${s.port}', {fn::pulumi:lookup: ['${s}', ports, a]}, '${s.ipv6}', '${s.zone}']}}}}}";
    let wrong = ["{name: b, enabeld: true}", "{name: b, Enabled: true}"];
    let valid = [
        "{name: b}",
        "{name: b, owner: c}",
        "{name: b, enabled: true, ports: [1]}",
        "{name: b, enabled: true, ipv4: true}",
        "{name: b, enabled: true, zones: [b]}",
    ];
    check(program, &wrong, "an item of the loop lacks the field `enabled`, but has", &valid).await;
    let wrong = ["{name: b, enabled: true, post: 2}", "{name: b, enabled: true, pord: 2}"];
    let host = Host::start(false, &[]).await;
    for item in wrong {
        host.write("Main.yaml", program.replace('@', item));
        assert_contains(&host.run().await, &["Error: an item of the loop lacks the field `port`, but has", "failed"]);
    }
}

#[tokio::test]
async fn optional_field_that_no_written_item_has() {
    let program = "variables: {queues: [{name: a}, {name: b}]}\n\
                   resources: {box: {fn::pulumi:for: {in: '${queues}', as: q, key: '${q.name}', \
                   resource: {type: store:Box, properties: {label: @}}}}}";
    let host = Host::start(false, &[]).await;
    for (label, expected) in [
        ("'${q.kmsKey}'", "expected one of `name`; read an optional one with `fn::pulumi:lookup`"),
        ("{fn::pulumi:lookup: ['${q}', kmsKey, null]}", "succeeded"),
    ] {
        host.write("Main.yaml", program.replace('@', label));
        assert_contains(&host.run().await, &[expected]);
    }
}

#[tokio::test]
async fn similar_fields_of_different_items() {
    let host = Host::start(false, &[]).await;
    for (read, other, also) in [
        ("ingress", "egress", "name"),
        ("minSize", "maxSize", "name"),
        ("role", "rule", "rule"),
        ("subnetA", "subnetB", "subnetB"),
        ("port", "ports", "ports"),
    ] {
        let program = format!(
            "variables: {{items: [{{name: a, {read}: 1}}, {{name: b, {other}: 1}}]}}\n\
             resources: {{box: {{fn::pulumi:for: {{in: '${{items}}', as: s, key: '${{s.name}}', \
             resource: {{type: store:Box, properties: {{data: ['${{s.{read}}}', '${{s.{also}}}']}}}}}}}}}}"
        );
        host.write("Main.yaml", program);
        assert_contains(&host.run().await, &["succeeded"]);
    }
}

#[tokio::test]
async fn misspelled_field_of_an_object() {
    let program = format!("{SERVICES}{}", PROPERTIES.replace('@', "data: '${services[1].@}'"));
    check(&program, &["teir"], "the object has no field `teir`", &["tier", "owner", "ipv6", "maxSize"]).await;
}

#[tokio::test]
async fn misspelled_input_of_a_component() {
    let program = "components: {Logs: {inputs: {days: {default: 7}, settings: {type: object, default: {}}}}}\n\
                   resources: {logs: {type: components:Logs, properties: @}}";
    let computed = |json: &str| format!("{{fn::pulumi:fromJSON: '{json}'}}");
    let valid = [&computed(r#"{"days": 30, "day": 1, "owner": 1}"#), "{days: null, settings: {tier: null}}"];
    check(program, &[&computed(r#"{"dyas": 30}"#)], "the component has no input `dyas`", &valid).await;
}
