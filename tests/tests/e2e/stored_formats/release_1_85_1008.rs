//! Opens what release 1.85.1008 stored.

use super::release::{Release, assert_contains, steps};
use crate::support::{assert_destroys, assert_settled};

const RELEASE: Release = Release("release-1.85.1008");

mod slow {
    use super::*;

    #[test]
    fn stack_with_documents_plans_nothing_and_keeps_its_digest() {
        let cloud = RELEASE.cloud("stack");
        let sandbox = RELEASE.open_project("stack", &cloud);
        assert_eq!(steps(&sandbox), [""; 0]);
        assert_settled(&sandbox);

        // A resource in another region is updated only if the stored digest is that of this stack.
        sandbox.configure("aws-native:region", "eu-west-2", false).unwrap();
        sandbox.edit("visibilityTimeout: 60", "visibilityTimeout: 90").unwrap();
        sandbox.up().unwrap();
        let calls = cloud.mutations().unwrap();
        assert!(matches!(&calls[..], [call] if call.operation == "UpdateResource"), "{calls:?}");
    }

    #[test]
    fn renamed_stack_in_another_region_leaves_the_resources_alone() {
        let cloud = RELEASE.cloud("stack");
        let sandbox = RELEASE.open_project("stack", &cloud);
        sandbox.succeed(&["stack", "rename", "copy"]).unwrap();
        sandbox.configure("aws-native:region", "eu-west-2", false).unwrap();
        sandbox.edit("visibilityTimeout: 60", "visibilityTimeout: 90").unwrap();
        assert_contains(&sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap().all(), "E231");
        let calls = cloud.mutations().unwrap();
        assert!(calls.is_empty(), "{calls:?}");
    }

    #[test]
    fn irreparable_create_still_fails_until_it_is_replaced() {
        let cloud = RELEASE.cloud("irreparable");
        let sandbox = RELEASE.open_project("irreparable", &cloud);
        let output = sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap();
        assert!(!output.ok);
        assert_contains(&output.all(), "E230");

        let gateway = "urn:pulumi:dev::shop::aws-native:ec2:NatGateway::gateway";
        sandbox.succeed(&["up", "--yes", "--replace", gateway]).unwrap();
        assert_settled(&sandbox);
        assert_destroys(&sandbox, &cloud);
    }
}
