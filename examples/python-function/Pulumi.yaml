name: python-function
runtime:
  name: python
  options:
    toolchain: pip
    virtualenv: venv
description: A Lambda function from a folder, in two regions.
