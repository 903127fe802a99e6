# yaml-language-server: $schema=../../../docs/emulator/schemas/profile.schema.json
# No waiting: a request is in progress on the first poll and finished on the second.
time-scale: 0
looks: 2
