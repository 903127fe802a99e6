name: typescript-function
runtime: nodejs
description: A Lambda function from a folder, in two regions.
