type: AWS::Some::Thing
reason: >-
  Uses each kind of operation that the release's own overlays use.
link: https://example.com/thing
patch:
  - op: replace
    path: /properties/Size/type
    value: integer
  - op: add
    path: /properties/Name
    value: { type: string }
  - op: remove
    path: /properties/Old
