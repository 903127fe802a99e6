// usage: node run_mocked.js PROGRAM_DIRECTORY MOCKS INPUTS
// The counterpart of run_mocked.py for a compiled TypeScript program.
const fs = require("fs");
const pulumi = require("@pulumi/pulumi");

const [program, mocksFile, inputsFile] = process.argv.slice(2);
const mocks = JSON.parse(fs.readFileSync(mocksFile, "utf8"));
const recorded = {};

function newResource({ type, name, inputs }) {
    recorded[name] = inputs;
    const outputs = JSON.stringify(mocks.outputs[type] ?? {}).replaceAll("RESOURCE_NAME", name);
    return { id: mocks.id.replaceAll("RESOURCE_NAME", name), state: { ...JSON.parse(outputs), ...inputs } };
}

function call({ token, inputs }) {
    return token in mocks.named ? { value: mocks.named[token][inputs.name] ?? inputs.name } : mocks.functions[token];
}

async function main() {
    await pulumi.runtime.setMocks({ newResource, call }, "project", "dev", false);
    pulumi.runtime.setAllConfig(mocks.config);
    const exported = require(`${program}/index.js`);
    if (typeof exported === "function") {
        await exported();
    }
}

process.on("beforeExit", () => fs.writeFileSync(inputsFile, JSON.stringify(recorded)));
main();
