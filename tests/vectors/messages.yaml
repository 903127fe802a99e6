# Error messages for rejected calls and failed requests on one type.
# `create`: a desired state; `update`: a patch of the `existing` resource; `call`: any other call.
# `error`: the code of a rejected call; `failure`: the code in the FAILED event of an accepted one.
# `{token}` matches a random token.
schema:
  typeName: Test::Message::Thing
  additionalProperties: false
  required: [Name]
  properties:
    Name: { type: string, minLength: 2, maxLength: 8 }
    Arn: { type: string }
    Count: { type: integer, minimum: 1, maximum: 9 }
    Step: { type: integer, multipleOf: 5 }
    Share: { type: number }
    On: { type: boolean }
    List: { type: array, items: { type: string }, uniqueItems: true, minItems: 2, maxItems: 3 }
    Shape: { type: object, additionalProperties: false, properties: { A: { type: string }, B: { type: string } }, minProperties: 1 }
    Map: { type: object, maxProperties: 1, patternProperties: { "^[a-z]+$": { type: string } }, additionalProperties: false }
    Kind: { type: string, enum: [one, two] }
    Fixed: { const: x }
    Code: { type: string, pattern: "^x" }
    When: { type: string, format: date-time }
    Either: { type: [object, string] }
    Choice: { oneOf: [{ type: object, required: [A] }, { type: object, required: [B] }] }
    Any: { anyOf: [{ type: string }, { type: boolean }] }
    All: { allOf: [{ type: string }, { minLength: 3 }] }
    Left: { type: string }
    Right: { type: string }
    Net: { type: object, properties: { Vpc: { type: string }, Family: { type: string }, Open: { type: boolean } } }
    Secret: { type: string }
  dependencies: { Left: [Right] }
  primaryIdentifier: [/properties/Name]
  readOnlyProperties: [/properties/Arn, /properties/Net/Vpc]
  createOnlyProperties: [/properties/Name, /properties/Net/Family, /properties/Secret]
  writeOnlyProperties: [/properties/Secret]
  handlers: { create: {}, read: {}, update: {}, delete: {}, list: { handlerSchema: { required: [Parent], properties: { Parent: { type: string } } } } }
bare:
  typeName: Test::Message::Bare
  properties: { Name: { type: string } }
  primaryIdentifier: [/properties/Name]
existing: { Name: here, Secret: s, Net: { Family: "4" } }
cases:
  - { about: a key that the schema does not have, create: { Name: nn, Other: 1 }, error: ValidationException, text: "Model validation failed (#: extraneous key [Other] is not permitted)" }
  - { about: the same in an object below, create: { Name: nn, Shape: { C: x } }, error: ValidationException, text: "Model validation failed (#/Shape: extraneous key [C] is not permitted)" }
  - { about: a required key is missing, create: {}, error: ValidationException, text: "Model validation failed (#: required key [Name] not found)" }
  - { about: a number for a text, create: { Name: 5 }, error: ValidationException, text: "Model validation failed (#/Name: expected type: String, found: Integer)" }
  - { about: a long number for a text, create: { Name: 5000000000 }, error: ValidationException, text: "Model validation failed (#/Name: expected type: String, found: Long)" }
  - { about: null for a text, create: { Name: null }, error: ValidationException, text: "Model validation failed (#/Name: expected type: String, found: Null)" }
  - { about: a text for an integer, create: { Name: nn, Count: "5" }, error: ValidationException, text: "Model validation failed (#/Count: expected type: Integer, found: String)" }
  - { about: a text for a number, create: { Name: nn, Share: "5" }, error: ValidationException, text: "Model validation failed (#/Share: expected type: Number, found: String)" }
  - { about: a text for a boolean, create: { Name: nn, On: "true" }, error: ValidationException, text: "Model validation failed (#/On: expected type: Boolean, found: String)" }
  - { about: an object for an array, create: { Name: nn, List: {} }, error: ValidationException, text: "Model validation failed (#/List: expected type: JSONArray, found: JSONObject)" }
  - { about: an array for an object, create: { Name: nn, Net: [] }, error: ValidationException, text: "Model validation failed (#/Net: expected type: JSONObject, found: JSONArray)" }
  - { about: a boolean inside an array of texts, create: { Name: nn, List: [a, true] }, error: ValidationException, text: "Model validation failed (#/List/1: expected type: String, found: Boolean)" }
  - { about: a text that is too short, create: { Name: "n" }, error: ValidationException, text: "Model validation failed (#/Name: expected minLength: 2, actual: 1)" }
  - { about: a text that is too long, create: { Name: nnnnnnnnn }, error: ValidationException, text: "Model validation failed (#/Name: expected maxLength: 8, actual: 9)" }
  - { about: too few elements, create: { Name: nn, List: [a] }, error: ValidationException, text: "Model validation failed (#/List: expected minimum item count: 2, found: 1)" }
  - { about: too many elements, create: { Name: nn, List: [a, b, c, d] }, error: ValidationException, text: "Model validation failed (#/List: expected maximum item count: 3, found: 4)" }
  - { about: an element twice, create: { Name: nn, List: [a, a] }, error: ValidationException, text: "Model validation failed (#/List: array items are not unique)" }
  - { about: too few members, create: { Name: nn, Shape: {} }, error: ValidationException, text: "Model validation failed (#/Shape: minimum size: [1], found: [0])" }
  - { about: too many members, create: { Name: nn, Map: { a: x, b: z } }, error: ValidationException, text: "Model validation failed (#/Map: maximum size: [1], found: [2])" }
  - { about: a key whose form no pattern allows, create: { Name: nn, Map: { A: x } }, error: ValidationException, text: "Model validation failed (#/Map: extraneous key [A] is not permitted)" }
  - { about: a property without the one that it depends on, create: { Name: nn, Left: l }, error: ValidationException, text: "Model validation failed (#: property [Right] is required)" }
  - { about: below the minimum, create: { Name: nn, Count: 0 }, error: ValidationException, text: "Model validation failed (#/Count: failed validation constraint for keyword [minimum])" }
  - { about: above the maximum, create: { Name: nn, Count: 10 }, error: ValidationException, text: "Model validation failed (#/Count: failed validation constraint for keyword [maximum])" }
  - { about: no multiple, create: { Name: nn, Step: 7 }, error: ValidationException, text: "Model validation failed (#/Step: failed validation constraint for keyword [multipleOf])" }
  - { about: none of the values, create: { Name: nn, Kind: three }, error: ValidationException, text: "Model validation failed (#/Kind: failed validation constraint for keyword [enum])" }
  - { about: not the value, create: { Name: nn, Fixed: z }, error: ValidationException, text: "Model validation failed (#/Fixed: failed validation constraint for keyword [const])" }
  - { about: a pattern that is not found, create: { Name: nn, Code: z }, error: ValidationException, text: "Model validation failed (#/Code: failed validation constraint for keyword [pattern])" }
  - { about: no date, create: { Name: nn, When: today }, error: ValidationException, text: "Model validation failed (#/When: failed validation constraint for keyword [format])" }
  - { about: none of several types, create: { Name: nn, Either: 1 }, error: ValidationException, text: "Model validation failed (#/Either: no subschema matched out of the total 2 subschemas\n#/Either: expected type: JSONObject, found: Integer\n#/Either: expected type: String, found: Integer)" }
  - { about: both of two that exclude each other, create: { Name: nn, Choice: { A: 1, B: 1 } }, error: ValidationException, text: "Model validation failed (#/Choice: 2 subschemas matched instead of one)" }
  - { about: only one of two that must both hold, create: { Name: nn, All: "xx" }, error: ValidationException, text: "Model validation failed (#/All: only 1 subschema matches out of 2\n#/All: expected minLength: 3, actual: 2)" }
  - { about: none of two of which any would do, create: { Name: nn, Any: 5 }, error: ValidationException, text: "Model validation failed (#/Any: no subschema matched out of the total 2 subschemas\n#/Any: expected type: String, found: Integer\n#/Any: expected type: Boolean, found: Integer)" }
  - { about: a null inside an array, create: { Name: nn, List: [a, null] }, error: ValidationException, text: "Model validation failed (#/List/1: expected type: String, found: Null)" }
  - { about: two things wrong at once, create: { Name: nn, Count: 10, Kind: three }, error: ValidationException, text: "Model validation failed (#/Count: failed validation constraint for keyword [maximum]\n#/Kind: failed validation constraint for keyword [enum])" }
  - { about: a property that only the service makes, create: { Name: nn, Arn: a }, error: ValidationException, text: "Invalid desired state: readOnlyProperties [/properties/Arn] cannot be specified" }
  - { about: a type that cannot be created, call: CreateResource, body: { TypeName: "Test::Message::Bare", DesiredState: "{}" }, error: UnsupportedActionException, text: "Resource type Test::Message::Bare does not support CREATE action" }
  - { about: a type that is not known, call: CreateResource, body: { TypeName: "Test::Message::None", DesiredState: "{}" }, error: TypeNotFoundException, text: "The type 'Test::Message::None' cannot be found." }
  - { about: a name that is taken, create: { Name: here }, failure: AlreadyExists, text: "Resource of type 'Test::Message::Thing' with identifier 'here' already exists." }
  - { about: a change of a create-only value, update: [{ op: replace, path: /Name, value: there }], error: NotUpdatableException, text: "Invalid patch update: createOnlyProperties [/properties/Name] cannot be updated" }
  - { about: two such changes, update: [{ op: replace, path: /Net/Family, value: "6" }, { op: replace, path: /Name, value: there }], error: NotUpdatableException, text: "Invalid patch update: createOnlyProperties [/properties/Name, /properties/Net/Family] cannot be updated" }
  - { about: a create-only value that cannot be read sent again, update: [{ op: add, path: /Secret, value: s }], error: NotUpdatableException, text: "Invalid patch update: createOnlyProperties [/properties/Secret] cannot be updated" }
  - { about: a change of a read-only value, update: [{ op: replace, path: /Arn, value: a }], error: ValidationException, text: "Invalid patch update: readOnlyProperties [/properties/Arn] cannot be updated" }
  - { about: a parent written without its read-only child, update: [{ op: add, path: /Net, value: { Family: "4" } }], error: ValidationException, text: "Invalid patch update: readOnlyProperties [/properties/Net/Vpc] cannot be updated" }
  - { about: a result that the schema refuses, update: [{ op: add, path: /Count, value: 10 }], error: ValidationException, text: "Model validation failed (#/Count: failed validation constraint for keyword [maximum])" }
  - { about: read-only values are named before create-only ones, update: [{ op: replace, path: "", value: { Net: { Family: "4" } } }], error: ValidationException, text: "Invalid patch update: readOnlyProperties [/properties/Arn, /properties/Net/Vpc] cannot be updated" }
  - { about: a read of a type without it, call: GetResource, body: { TypeName: "Test::Message::Bare", Identifier: x }, error: UnsupportedActionException, text: "Resource type Test::Message::Bare does not support READ action" }
  - { about: a delete of a type without it, call: DeleteResource, body: { TypeName: "Test::Message::Bare", Identifier: x }, error: UnsupportedActionException, text: "Resource type Test::Message::Bare does not support DELETE action" }
  - { about: an update of a type without it, call: UpdateResource, body: { TypeName: "Test::Message::Bare", Identifier: x, PatchDocument: "[]" }, error: UnsupportedActionException, text: "Resource type Test::Message::Bare does not support UPDATE action" }
  - { about: an update of what is not there, call: UpdateResource, body: { TypeName: "Test::Message::Thing", Identifier: gone, PatchDocument: "[]" }, error: ResourceNotFoundException, text: "Test::Message::Thing Handler returned status FAILED: Resource of type 'Test::Message::Thing' with identifier 'gone' was not found. (HandlerErrorCode: NotFound, RequestToken: {token})" }
  - { about: a read of what is not there, call: GetResource, body: { TypeName: "Test::Message::Thing", Identifier: gone }, error: ResourceNotFoundException, text: "Test::Message::Thing Handler returned status FAILED: Resource of type 'Test::Message::Thing' with identifier 'gone' was not found. (HandlerErrorCode: NotFound, RequestToken: {token})" }
  - { about: a delete of what is not there, call: DeleteResource, body: { TypeName: "Test::Message::Thing", Identifier: gone }, failure: NotFound, text: "Resource of type 'Test::Message::Thing' with identifier 'gone' was not found." }
  - { about: a list without its input, call: ListResources, body: { TypeName: "Test::Message::Thing" }, error: InvalidRequestException, text: "Missing or invalid ResourceModel property in Test::Message::Thing list handler request input.Required property: (#: required key [Parent] not found)" }
  - { about: a list of a type without it, call: ListResources, body: { TypeName: "Test::Message::Bare" }, error: UnsupportedActionException, text: "Resource type Test::Message::Bare does not support LIST action" }
  - { about: a request that is not known, call: GetResourceRequestStatus, body: { RequestToken: none }, error: RequestTokenNotFoundException, text: "Request with token none was not found" }
  - { about: a member that is missing, call: GetResource, body: { TypeName: "Test::Message::Thing" }, error: ValidationException, text: "1 validation error detected: Value at 'identifier' failed to satisfy constraint: Member must not be null" }
