// Runs `pulumi up` for the compiled TypeScript project in the current folder, without Pulumi's language host.
"use strict";

const load = require("node:module").createRequire(`${process.cwd()}/`);
const { LocalWorkspace } = load("@pulumi/pulumi/automation");

const program = async () => load("./bin/index.js");
LocalWorkspace.selectStack({ stackName: "dev", projectName: "typescript-function", program }, { workDir: "." }).then((stack) =>
    stack.up({ onOutput: (output) => process.stdout.write(output) }),
);
