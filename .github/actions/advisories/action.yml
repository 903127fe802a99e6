name: Advisories
description: Checks every Cargo.lock against the RustSec database, apart from the exceptions in .cargo/audit.toml.

runs:
  using: composite
  steps:
    - run: cargo install cargo-audit --locked --version 0.23.0
      shell: bash
    - run: git ls-files '*Cargo.lock' | xargs --max-args 1 cargo audit --file
      shell: bash
