# yaml-language-server: $schema=../../../docs/emulator/schemas/profile.schema.json
# Durations as in the field, mostly one to five seconds, and as many calls a second as were measured there for reads.
time-scale: 1
throttle: { rate: 30, burst: 60 }
# Their handlers allow themselves hours and need seconds.
latency:
  "AWS::DynamoDB::Table": { create: normal, update: normal, delete: normal }
  "AWS::Lambda::Function": { create: normal, update: normal, delete: normal }
# Defaults, added entries, order, rewritten values and unique names as on real AWS.
model-facts: embedded
switches: { reorder: on }
