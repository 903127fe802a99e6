name: typescript-example
runtime: nodejs
description: A program on the published SDK, run inline through the Automation API.
