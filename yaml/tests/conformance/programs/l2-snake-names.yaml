# The reference host's generator cannot translate a nested property of an invoke's result.
resources:
  first:
    type: snake_names:cool_module:some_resource
    properties:
      the_input: true
      nested:
        nested_value: nested
  third:
    type: snake_names:cool_module:another_resource
    properties:
      the_input: ${data.nested_output[0]["key"].value}
variables:
  data:
    fn::snake_names:cool_module:some_data:
      the_input: ${first.the_output["someKey"][0].nested_output}
      nested:
        - value: fuzz
