# Schemas, instances and the Everit validator's messages, in its order (properties sorted by name).
# An instance without messages is valid. From JSON Schema draft 7 and the validator's documentation.
# Types are strict, and a number's notation determines its type.
- { about: a text, schema: { properties: { A: { type: string } } }, instance: '{"A":"x"}' }
- { about: a number is no text, schema: { properties: { A: { type: string } } }, instance: '{"A":1}', texts: ["#/A: expected type: String, found: Integer"] }
- { about: a boolean is no text, schema: { properties: { A: { type: string } } }, instance: '{"A":true}', texts: ["#/A: expected type: String, found: Boolean"] }
- { about: null is no text, schema: { properties: { A: { type: string } } }, instance: '{"A":null}', texts: ["#/A: expected type: String, found: Null"] }
- { about: a list is no text, schema: { properties: { A: { type: string } } }, instance: '{"A":[]}', texts: ["#/A: expected type: String, found: JSONArray"] }
- { about: an object is no text, schema: { properties: { A: { type: string } } }, instance: '{"A":{}}', texts: ["#/A: expected type: String, found: JSONObject"] }
- { about: a large number is a long, schema: { properties: { A: { type: string } } }, instance: '{"A":2147483648}', texts: ["#/A: expected type: String, found: Long"] }
- { about: an integer, schema: { properties: { A: { type: integer } } }, instance: '{"A":-7}' }
- { about: a written fraction makes no integer, schema: { properties: { A: { type: integer } } }, instance: '{"A":5.0}', texts: ["#/A: expected type: Integer, found: Double"] }
- { about: a text of digits is no integer, schema: { properties: { A: { type: integer } } }, instance: '{"A":"5"}', texts: ["#/A: expected type: Integer, found: String"] }
- { about: an integer is a number, schema: { properties: { A: { type: number } } }, instance: '{"A":5}' }
- { about: a fraction is a number, schema: { properties: { A: { type: number } } }, instance: '{"A":5.5}' }
- { about: a text of a word is no boolean, schema: { properties: { A: { type: boolean } } }, instance: '{"A":"true"}', texts: ["#/A: expected type: Boolean, found: String"] }
- { about: null where null may be, schema: { properties: { A: { type: "null" } } }, instance: '{"A":null}' }
- { about: one of several types, schema: { properties: { A: { type: [string, object] } } }, instance: '{"A":{}}' }
- { about: none of several types, schema: { properties: { A: { type: [string, object] } } }, instance: '{"A":1}', texts: ["#/A: no subschema matched out of the total 2 subschemas", "#/A: expected type: String, found: Integer", "#/A: expected type: JSONObject, found: Integer"] }
- { about: a root that is no object, schema: { properties: {} }, instance: '[]', texts: ["#: expected type: JSONObject, found: JSONArray"] }
# Strings.
- { about: length counts characters, schema: { properties: { A: { type: string, maxLength: 2 } } }, instance: '{"A":"éé"}' }
- { about: too short, schema: { properties: { A: { type: string, minLength: 3 } } }, instance: '{"A":"ab"}', texts: ["#/A: expected minLength: 3, actual: 2"] }
- { about: too long, schema: { properties: { A: { type: string, maxLength: 1 } } }, instance: '{"A":"ab"}', texts: ["#/A: expected maxLength: 1, actual: 2"] }
- { about: a pattern is found anywhere, schema: { properties: { A: { type: string, pattern: "b" } } }, instance: '{"A":"abc"}' }
- { about: a pattern that is not found, schema: { properties: { A: { type: string, pattern: "^b" } } }, instance: '{"A":"abc"}', texts: ["#/A: failed validation constraint for keyword [pattern]"] }
- { about: ends stand before a final line break, schema: { properties: { A: { type: string, pattern: "^a$" } } }, instance: '{"A":"a\n"}' }
- { about: digits are those of ASCII, schema: { properties: { A: { type: string, pattern: '^\d$' } } }, instance: '{"A":"٣"}', texts: ["#/A: failed validation constraint for keyword [pattern]"] }
- { about: looking ahead, schema: { properties: { A: { type: string, pattern: "^(?!aws:)" } } }, instance: '{"A":"aws:x"}', texts: ["#/A: failed validation constraint for keyword [pattern]"] }
- { about: a pattern that takes what it could give back, schema: { properties: { A: { type: string, pattern: "^a++a$" } } }, instance: '{"A":"aaa"}', texts: ["#/A: failed validation constraint for keyword [pattern]"] }
- { about: too short and not found, schema: { properties: { A: { type: string, minLength: 2, pattern: "b" } } }, instance: '{"A":"a"}', texts: ["#/A: expected minLength: 2, actual: 1", "#/A: failed validation constraint for keyword [pattern]"] }
- { about: a moment, schema: { properties: { A: { type: string, format: date-time } } }, instance: '{"A":"2026-01-02T03:04:05.678+09:00"}' }
- { about: a day is no moment, schema: { properties: { A: { type: string, format: date-time } } }, instance: '{"A":"2026-01-02"}', texts: ["#/A: failed validation constraint for keyword [format]"] }
- { about: there is no thirteenth month, schema: { properties: { A: { type: string, format: date-time } } }, instance: '{"A":"2026-13-02T03:04:05Z"}', texts: ["#/A: failed validation constraint for keyword [format]"] }
- { about: an address, schema: { properties: { A: { type: string, format: uri } } }, instance: '{"A":"https://example.com/a?b=c"}' }
- { about: a path is no address, schema: { properties: { A: { type: string, format: uri } } }, instance: '{"A":"a/b"}', texts: ["#/A: failed validation constraint for keyword [format]"] }
- { about: formats that nobody knows are not checked, schema: { properties: { A: { type: string, format: "AWS::EC2::VPC.Id" } } }, instance: '{"A":"x"}' }
# Numbers.
- { about: at the bounds, schema: { properties: { A: { type: integer, minimum: 1, maximum: 3 }, B: { type: integer, minimum: 1, maximum: 3 } } }, instance: '{"A":1,"B":3}' }
- { about: below and above, schema: { properties: { A: { type: integer, minimum: 1 }, B: { type: integer, maximum: 3 } } }, instance: '{"A":0,"B":4}', texts: ["#/A: failed validation constraint for keyword [minimum]", "#/B: failed validation constraint for keyword [maximum]"] }
- { about: a bound that is not in the range, schema: { properties: { A: { type: number, exclusiveMinimum: 1 } } }, instance: '{"A":1}', texts: ["#/A: failed validation constraint for keyword [exclusiveMinimum]"] }
- { about: no multiple, schema: { properties: { A: { type: integer, multipleOf: 64 } } }, instance: '{"A":100}', texts: ["#/A: failed validation constraint for keyword [multipleOf]"] }
# Values.
- { about: one of the values, schema: { properties: { A: { enum: [a, 1] } } }, instance: '{"A":1}' }
- { about: none of the values, schema: { properties: { A: { enum: [a, b] } } }, instance: '{"A":"c"}', texts: ["#/A: failed validation constraint for keyword [enum]"] }
- { about: not the value, schema: { properties: { A: { const: a } } }, instance: '{"A":"b"}', texts: ["#/A: failed validation constraint for keyword [const]"] }
# Objects.
- { about: two keys are missing, schema: { required: [B, A], properties: {} }, instance: '{}', texts: ["#: required key [B] not found", "#: required key [A] not found"] }
- { about: keys beyond the schema, schema: { additionalProperties: false, properties: { A: {} } }, instance: '{"A":1,"C":1,"B":1}', texts: ["#: extraneous key [B] is not permitted", "#: extraneous key [C] is not permitted"] }
- { about: keys by pattern, schema: { additionalProperties: false, patternProperties: { "^x-": { type: string } } }, instance: '{"x-a":"b","x-b":1,"y":1}', texts: ["#: extraneous key [y] is not permitted", "#/x-b: expected type: String, found: Integer"] }
- { about: other keys have a schema, schema: { properties: { A: {} }, additionalProperties: { type: integer } }, instance: '{"A":"x","B":"x"}', texts: ["#/B: expected type: Integer, found: String"] }
- { about: too few and too many members, schema: { properties: { A: { minProperties: 2 }, B: { maxProperties: 0 } } }, instance: '{"A":{"a":1},"B":{"b":1}}', texts: ["#/A: minimum size: [2], found: [1]", "#/B: maximum size: [0], found: [1]"] }
- { about: a key that needs another, schema: { properties: {}, dependencies: { A: [B, C] } }, instance: '{"A":1,"C":1}', texts: ["#: property [B] is required"] }
- { about: a key without need, schema: { properties: {}, dependencies: { A: [B] } }, instance: '{"C":1}' }
- { about: keys with slashes and tildes, schema: { properties: { "a/b": { properties: { "c~d": { type: string } } } } }, instance: '{"a/b":{"c~d":1}}', texts: ["#/a~1b/c~0d: expected type: String, found: Integer"] }
# Lists.
- { about: elements, schema: { properties: { A: { type: array, items: { type: integer } } } }, instance: '{"A":[1,"x",2,"y"]}', texts: ["#/A/1: expected type: Integer, found: String", "#/A/3: expected type: Integer, found: String"] }
- { about: too few elements, schema: { properties: { A: { type: array, minItems: 2 } } }, instance: '{"A":[1]}', texts: ["#/A: expected minimum item count: 2, found: 1"] }
- { about: too many elements, schema: { properties: { A: { type: array, maxItems: 1 } } }, instance: '{"A":[1,2]}', texts: ["#/A: expected maximum item count: 1, found: 2"] }
- { about: equal elements, schema: { properties: { A: { type: array, uniqueItems: true } } }, instance: '{"A":[{"a":1,"b":2},{"b":2,"a":1}]}', texts: ["#/A: array items are not unique"] }
- { about: a number and its text are two, schema: { properties: { A: { type: array, uniqueItems: true } } }, instance: '{"A":[1,"1"]}' }
# References.
- { about: a definition, schema: { definitions: { D: { type: string } }, properties: { A: { $ref: "#/definitions/D" } } }, instance: '{"A":1}', texts: ["#/A: expected type: String, found: Integer"] }
- { about: a definition of itself, schema: { definitions: { D: { type: object, properties: { N: { $ref: "#/definitions/D" }, V: { type: string } } } }, properties: { A: { $ref: "#/definitions/D" } } }, instance: '{"A":{"N":{"N":{"V":1}}}}', texts: ["#/A/N/N/V: expected type: String, found: Integer"] }
# Combinations, at the root beside its properties and below.
- { about: one of two is there, schema: { properties: { A: {}, B: {} }, oneOf: [{ required: [A] }, { required: [B] }] }, instance: '{"A":1}' }
- { about: both of one are there, schema: { properties: { A: {}, B: {} }, oneOf: [{ required: [A] }, { required: [B] }] }, instance: '{"A":1,"B":1}', texts: ["#: 2 subschemas matched instead of one"] }
- { about: none of one is there, schema: { properties: { A: {}, B: {} }, oneOf: [{ required: [A] }, { required: [B] }] }, instance: '{}', texts: ["#: 0 subschemas matched instead of one", "#: required key [A] not found", "#: required key [B] not found"] }
- { about: none of any, schema: { properties: {}, anyOf: [{ required: [A] }, { required: [B] }] }, instance: '{}', texts: ["#: no subschema matched out of the total 2 subschemas", "#: required key [A] not found", "#: required key [B] not found"] }
- { about: one of all fails, schema: { properties: {}, allOf: [{ required: [A] }, { required: [B] }] }, instance: '{"A":1}', texts: ["#: only 1 subschema matches out of 2", "#: required key [B] not found"] }
- { about: branches are not closed by the root's properties, schema: { additionalProperties: false, properties: { A: {}, C: {} }, anyOf: [{ required: [A] }, { required: [B] }] }, instance: '{"A":1,"C":1}' }
- { about: the root's own keywords count too, schema: { required: [C], additionalProperties: false, properties: { A: {}, C: {} }, anyOf: [{ required: [A] }] }, instance: '{"A":1,"D":1}', texts: ["#: required key [C] not found", "#: extraneous key [D] is not permitted"] }
- { about: a choice below, schema: { properties: { A: { oneOf: [{ type: object, required: [X] }, { type: string }] } } }, instance: '{"A":{}}', texts: ["#/A: 0 subschemas matched instead of one", "#/A: required key [X] not found", "#/A: expected type: String, found: JSONObject"] }
- { about: what must not be, schema: { properties: { A: { not: { const: x } } } }, instance: '{"A":"x"}', texts: ["#/A: failed validation constraint for keyword [not]"] }
- { about: no element matches, schema: { properties: { A: { contains: { const: x } } } }, instance: '{"A":["z"]}', texts: ["#/A: expected at least one array item to match 'contains' schema"] }
- { about: a forbidden element is absent, schema: { properties: { A: { not: { contains: { const: x } } } } }, instance: '{"A":["z"]}' }
- { about: a forbidden element is present, schema: { properties: { A: { not: { contains: { const: x } } } } }, instance: '{"A":["z","x"]}', texts: ["#/A: failed validation constraint for keyword [not]"] }
# All violations are reported.
- { about: three at once, schema: { required: [Z], properties: { A: { type: string }, B: { items: { maxLength: 1 } } } }, instance: '{"A":1,"B":["xx"]}', texts: ["#: required key [Z] not found", "#/A: expected type: String, found: Integer", "#/B/0: expected maxLength: 1, actual: 2"] }
