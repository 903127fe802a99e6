use serde_json::json;

use crate::report::plan::Plan;

fn summary(operations: &[&str]) -> String {
    let mut plan = Plan::new(&[]);
    for op in operations {
        let step = json!({"op": op, "urn": "urn:pulumi:s::p::a:b:C::x", "type": "a:b:C"});
        plan.record(serde_json::from_value(json!({"resourcePreEvent": {"metadata": step}})).unwrap());
    }
    plan.to_string()
}

#[test]
fn old_resource_of_an_interrupted_replacement_is_a_delete() {
    assert_eq!(
        summary(&["same", "delete-replaced"]),
        "Plan: 0 to create, 0 to update, 0 to replace, 1 to delete, 1 unchanged.\n\n - delete x (a:b:C), the old \
         resource of an earlier replacement"
    );
    for steps in
        [["create-replacement", "replace", "delete-replaced"], ["delete-replaced", "replace", "create-replacement"]]
    {
        assert!(summary(&steps).contains("1 to replace, 0 to delete"), "{steps:?}");
    }
}
