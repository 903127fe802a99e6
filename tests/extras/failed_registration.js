// Fails the registration of a function's code, and prints the error as Pulumi's Node.js host does.
const util = require("node:util");
const requireInProject = require("node:module").createRequire(process.env.PROGRAM);
const pulumi = requireInProject("@pulumi/pulumi");
const extras = requireInProject("aws-native-extras");

// The host's source maps give such frames.
Error.prepareStackTrace = (error) =>
    `${error}\n    at new Resource (/app/node_modules/@pulumi/resource.ts:1:1)\n    at main (/app/index.ts:1:1)`;
process.once("unhandledRejection", (error) => {
    console.log(util.inspect(error, { colors: true }));
    process.exit(1);
});

const newResource = ({ type, inputs }) => {
    if (type === "aws-native:s3:BucketObject") {
        throw new Error("no such folder");
    }
    return { id: "id", state: inputs };
};
pulumi.runtime.setMocks({ newResource, call: () => ({}) }).then(() => extras.functionCode("code", { bucket: "b", path: "./typo" }));
