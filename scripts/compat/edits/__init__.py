"""Edits of resources that were recorded from AWS, and a test oracle for the models that they produce.

`programs` derives the edits. Where a read from AWS differs from the program, `trials` repeats an edit on the Go
provider's state, on an import's, and on one in which AWS's additions appeared after the last write.

`oracle` judges the handler's model. A removed object may leave only create-only values, entries of a shared list or
values that changed since the last write, and read-only values beside those. Every patch must carry the program's values
that the reads omit or ignore, unless `unconfirmed.exemption` has a rule for them.

These scenarios also alter the recorded model:

- `altered_reads`: An unrelated edit sends the program's value in place of a mask, and the outputs have no mask and no
  secret in clear. A rotated value is sent without a warning, and does not drift. A value that the create omitted or
  changed causes no update by itself, and an unrelated edit sends it.
- `added_entries`: An edit of the tags keeps an added tag without a warning, and the next refresh shows it as drift.
  An edit or removal of another list fails before it writes, and succeeds after a refresh. Shared lists keep the entry
  without drift; free-form JSON and the attributes of a load balancer are replaced.
- `ignored_values`: Every entry that stays has AWS's ignored value, with a warning if the plan showed another, and a new
  entry has the plan's. An update that stops succeeds after a refresh.
- `create_only`: The plan after a refresh has no replacement, and the refresh warns if the program wrote the value.
"""
