name: python-example
runtime: python
description: A program on the published SDK, run inline through the Automation API.
