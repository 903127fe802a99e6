title: A function with the code in a folder, and a new version for every change
types: [lambda:Function, lambda:Version]
project: examples/function-from-folder
edits:
  - { file: code/greeting.mjs, from: Hello, to: Hi }
steps: { code: replace, handler: update, version: replace }
