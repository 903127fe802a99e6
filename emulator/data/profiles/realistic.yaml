# yaml-language-server: $schema=../../../docs/emulator/schemas/profile.schema.json
# Durations as on AWS, mostly one to five seconds, and the rate limit measured there for reads.
time-scale: 1
throttle: { rate: 30, burst: 60 }
# These handlers have timeouts of hours but finish in seconds.
latency:
  "AWS::DynamoDB::Table": { create: normal, update: normal, delete: normal }
  "AWS::Lambda::Function": { create: normal, update: normal, delete: normal }
# Defaults, added entries, order, rewritten values and unique names as on real AWS.
model-facts: embedded
switches: { reorder: on }
