//! Stacks from Compile to Destroy: runtimes, targets, backends and failures.

use serde_json::json;
use tests::harness::binaries::repository;
use tests::harness::ministack::Ministack;
use tests::harness::service::{grpc_python, stdout_of};
use tests::harness::ubx::{IR_FILE, Ubx, example};

use super::{Events, assert_contains, assert_fails, deploy};

#[test]
fn changes_are_explained_targeted_and_applied() {
    let mut ir = example().unwrap();
    let ubx = Ubx::start(&ir).unwrap();
    assert_eq!(deploy(&ubx, &["apply"]).operations.len(), 4);
    ir["resources"][1]["props"][2]["value"] = json!(false);
    ir["resources"][2]["props"][1]["value"] = json!("10.0.3.0/24");
    ir["resources"].as_array_mut().unwrap().pop();
    ubx.write(&ir).unwrap();
    let expected = "Plan: 0 to create, 1 to update, 1 to replace, 1 to delete, 1 unchanged.

+- replace private (aws-native:ec2:Subnet), because cidrBlock cannot change in place
     cidrBlock: \"10.0.2.0/24\" => \"10.0.3.0/24\"
 ~ update public (aws-native:ec2:Subnet)
     mapPublicIpOnLaunch: true => false
 - delete web (aws-native:ec2:SecurityGroup)";
    assert_contains(&ubx.run(&["plan", IR_FILE]).unwrap(), &[expected]);
    assert_fails(&ubx, &["plan", "--target=publik"], "targets: unknown resource \"publik\"; did you mean \"public\"?");
    assert_fails(&ubx, &["plan", "--target=urn:pulumi:network::ubx::aws-native:ec2:Vpc::absent"], "absent");
    let targeted = deploy(&ubx, &["apply", "--target=private"]).operations;
    assert_eq!(targeted, ["private replace complete"]);
    let rest = deploy(&ubx, &["apply"]).operations;
    assert_eq!(rest, ["private same complete", "public update complete", "vpc same complete", "web delete complete"]);
}

mod slow {
    use super::*;

    #[test]
    fn failures_name_their_cause() {
        let mut ubx = Ubx::start(&example().unwrap()).unwrap();
        assert_fails(&ubx, &["destroy"], "stack \"network\" does not exist");
        let absent = ubx.sandbox.home().join("absent");
        assert_fails(&ubx, &["apply", &format!("--backend=file://{}", absent.display())], "cannot open the backend");
        assert!(!absent.exists());
        let uri = ubx.run(&["compile", IR_FILE]).unwrap();
        assert_contains(&ubx.run(&["destroy", &uri, "--stack=other"]).unwrap_err().to_string(), &["belongs to stack"]);

        ubx.cloud.rule(&json!({"when": {"operation": "create"}, "then": {"fail": {"code": "AccessDenied"}}})).unwrap();
        let output = ubx.client(&["apply", &uri, "--json"]).unwrap().output().unwrap();
        let events = Events::parse(&String::from_utf8_lossy(&output.stdout));
        assert_eq!(events.operations, ["vpc create failed"]);
        assert_contains(&events.error, &["vpc: ", "AccessDenied"]);
        assert_contains(&events.diagnostics.concat(), &["AccessDenied"]);

        ubx.restart("PULUMI_CONFIG_PASSPHRASE", "wrong").unwrap();
        assert_fails(&ubx, &["apply"], "incorrect passphrase for the stack");
    }

    #[test]
    fn plan_reports_errors_that_compile_cannot_see() {
        let props = json!([{"key": "log_group_class", "value": "misspelled"}]);
        let resources = json!([{"name": "logs", "type_path": ["aws", "logs", "LogGroup"], "props": props}]);
        assert_fails(
            &Ubx::start(&json!({"stack_name": "s", "resources": resources})).unwrap(),
            &["plan"],
            "misspelled",
        );
    }

    #[test]
    fn plan_reports_every_error_whole() {
        let group = |index| {
            let props = json!([{"key": "log_group_class", "value": format!("misspelled-{index}-value")}]);
            json!({"name": format!("logs{index}"), "type_path": ["aws", "logs", "LogGroup"], "props": props})
        };
        let ubx = Ubx::start(&json!({"stack_name": "s", "resources": Vec::from_iter((0..12).map(group))})).unwrap();
        let error = ubx.run(&["plan", IR_FILE]).unwrap_err().to_string();
        (0..12).for_each(|index| assert_contains(&error, &[&format!("misspelled-{index}-value")]));
    }

    #[test]
    fn example_runs_in_both_runtimes() {
        let all = |operation| ["private", "public", "vpc", "web"].map(|name| format!("{name} {operation} complete"));
        for runtime in ["yaml", "python"] {
            let mut ir = example().unwrap();
            ir["runtime"] = json!(runtime);
            let ubx = Ubx::start(&ir).unwrap();
            let plan = || ubx.run(&["plan", IR_FILE]).unwrap();
            assert_contains(&plan(), &["Plan: 4 to create", "+ create vpc (aws-native:ec2:Vpc)", "vpcId: [unknown]"]);
            let events = deploy(&ubx, &["apply"]);
            assert_eq!(events.operations, all("create"));
            assert_contains(&events.diagnostics.join("\n"), &["output vpc_id = \"vpc-", "output team = \"platform\""]);
            let (_, group) = &ubx.cloud.resources("AWS::EC2::SecurityGroup").unwrap()[0];
            assert_contains(&group.to_string(), &["\"Port 443\"", "\"10.0.1.0/24\""]);
            assert!(plan().starts_with("No changes: 4 unchanged."));
            assert_eq!(deploy(&ubx, &["destroy"]).operations, all("delete"));
            assert_eq!(ubx.cloud.all_resources().unwrap(), []);
        }
    }

    #[test]
    fn s3_state_is_shared_between_stores() {
        let s3 = Ministack::start().unwrap().expect("ministack could not be installed");
        let mut ir = example().unwrap();
        ir["backend"] =
            json!({"type": "s3", "bucket": "state", "key": "team", "region": "us-east-1", "endpoint": s3.url()});
        let mut ubx = Ubx::start(&ir).unwrap();
        assert_fails(&ubx, &["plan"], "cannot open the backend s3://state/team");
        ureq::put(format!("{}/state", s3.url())).send_empty().unwrap();
        deploy(&ubx, &["apply"]);
        let state = ureq::get(format!("{}/state/team/.pulumi/stacks/ubx/network.json", s3.url())).call().unwrap();
        assert_contains(&state.into_body().read_to_string().unwrap(), &["aws-native:ec2:Vpc::vpc"]);
        ubx.restart("UBX_STORE", "another store").unwrap();
        assert_eq!(deploy(&ubx, &["destroy", "--backend=s3://state/team"]).operations.len(), 4);
    }

    #[test]
    fn python_client_finds_a_packaged_service_by_reflection() {
        let mut ir = example().unwrap();
        let mut ubx = Ubx::start(&ir).unwrap();
        ir["backend"] = json!({"type": "file", "path": ubx.sandbox.home()});
        ubx.write(&ir).unwrap();
        ubx.restart("UBX_PROTO_PACKAGE", "ubx.v1").unwrap();
        ubx.run(&["compile", IR_FILE]).unwrap();
        assert_fails(&ubx, &["compile", "--proto-package="], "use the same --proto-package");
        let mut python = ubx.sandbox.process(&grpc_python()).unwrap();
        python.arg(repository().join("tests/python/grpc_clients.py"));
        stdout_of(python.args(["ubx", &ubx.server.address, "ubx.v1.UbxPlugin", IR_FILE])).unwrap();
        assert!(ubx.sandbox.home().join(".pulumi/stacks/ubx/network.json").exists());
    }
}
