# yaml-language-server: $schema=../../../docs/emulator/schemas/profile.schema.json
# Occasional faults, determined by the seed and call content, so that runs are reproducible.
extends: fast
switches: { system-tags: on }
rules:
  - id: chaos-throttle
    when: { probability: 0.02 }
    then: { throttle: {} }
  - id: chaos-poll-error
    when: { operation: poll, probability: 0.01 }
    then: { poll-error: { code: ServiceUnavailable, message: Service Unavailable } }
  - id: chaos-not-stabilized
    when: { operation: create, probability: 0.01 }
    then: { fail: { code: NotStabilized, at: 0.8, left: { part: { fraction: 0.5, status: CREATE_FAILED } } } }
  - id: chaos-service-error
    when: { operation: [create, update, delete], probability: 0.01 }
    then: { fail: { code: ServiceInternalError, service: true } }
  # This duration is not scaled, so clients observe it although operations are fast.
  - id: chaos-not-found
    when: { operation: create, probability: 0.03 }
    then: { not-found-after-create: { for: 2s } }
