// `index.d.ts` documents the exports.
"use strict";

const awsNative = require("@pulumi/aws-native");
const pulumi = require("@pulumi/pulumi");
const provider = require("./provider");

class Bucket extends awsNative.s3.Bucket {
    /**
     * @param {string} name
     * @param {import("./index").BucketArgs} [args]
     * @param {pulumi.CustomResourceOptions} [opts]
     */
    constructor(name, args, opts) {
        // The SDK's constructor drops the inputs that it does not know.
        const forceDestroy = args?.forceDestroy;
        const feature = "aws-native:s3:Bucket.forceDestroy";
        super(name, args, forceDestroy === undefined ? opts : provider.resourceOptions(feature, opts, { forceDestroy }));
    }
}
exports.Bucket = Bucket;

/** @type {(content: import("./index").FunctionCodeArgs["path" | "source"]) => any} */
function toSource(content) {
    if (pulumi.Output.isInstance(content) || content instanceof Promise) {
        return pulumi.output(content).apply(toSource);
    }
    return typeof content === "string" ? new pulumi.asset.FileArchive(content) : content;
}

/**
 * Removes the frames such as `node_modules/@pulumi/resource.ts`, which come from the source maps of Pulumi's SDK.
 *
 * Node.js loops forever when it colors one, so a mistyped path would hang the run instead of failing it.
 * @param {unknown} error
 * @returns {never}
 */
function rethrowPrintable(error) {
    if (error instanceof Error) {
        error.stack = error.stack?.replace(/\n +at .*node_modules[\\/]@[^\\/\n]+[\\/][^\\/\n]+$/gm, "");
    }
    throw error;
}

/** @type {typeof import("./index").functionCode} */
exports.functionCode = (name, { bucket, path, source, exclude }, opts) => {
    if ((path == null) === (source == null)) {
        throw new pulumi.RunError(
            `functionCode "${name}" has ${path == null ? "neither `path` nor" : "both `path` and"} \`source\`; ` +
                "set either `path` to a folder or a zip file, or `source` to an asset or archive",
        );
    }
    const inputs = {
        bucket: awsNative.s3.Bucket.isInstance(bucket) ? bucket.id : bucket,
        source: toSource(path ?? source),
        exclude,
    };
    const options = { ...opts, protect: opts?.protect ?? false, deleteBeforeReplace: undefined };
    const code = /** @type {import("./index").BucketObject} */ (new BucketObject(name, inputs, options));
    /** @type {any} The declarations omit `promise`. */ (code.urn).promise().catch(rethrowPrintable);
    return { s3Bucket: code.bucket, s3Key: code.key };
};
