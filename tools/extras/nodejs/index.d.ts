// Resources, inputs and functions of the Rust `aws-native` provider, for programs on the published SDK.

import * as awsNative from "@pulumi/aws-native";
import * as pulumi from "@pulumi/pulumi";

/** The inputs of `Bucket`. */
export interface BucketArgs extends awsNative.s3.BucketArgs {
    /**
     * Whether deleting or replacing this bucket first deletes all of its objects, with every version. This cannot be
     * undone. A change takes effect once it is deployed. Children do not inherit it.
     */
    forceDestroy?: pulumi.Input<boolean | undefined>;
}

/** The SDK's `s3.Bucket`, with the input `forceDestroy`. */
export declare class Bucket extends awsNative.s3.Bucket {
    constructor(name: string, args?: BucketArgs, opts?: pulumi.CustomResourceOptions);
}

/** The arguments of `functionCode`. */
export interface FunctionCodeArgs {
    /** A bucket in the function's region, or its name. */
    bucket: awsNative.s3.Bucket | pulumi.Input<string>;
    /** A folder, or a `.zip` or `.jar` file, relative to the program. Set either this or `source`. */
    path?: pulumi.Input<string | pulumi.asset.Asset | pulumi.asset.Archive>;
    /** An asset or archive, such as an `AssetArchive` that puts a layer's folder below `nodejs`. */
    source?: BucketObjectArgs["source"];
    /**
     * The files to omit, as patterns of a `.gitignore` file, such as `.env` or `*.map`. They match the paths in the zip
     * file, so a folder that `source` puts below `nodejs` needs patterns such as `/nodejs/tests`.
     */
    exclude?: BucketObjectArgs["exclude"];
}

/**
 * Uploads code as a `BucketObject`, and returns the `code` of a function or the `content` of a layer.
 *
 * Changed content gets a new key, which updates the function. The old object is deleted after that update.
 * It replaces a `LayerVersion`, so one inside a protected component needs `protect: false`.
 *
 * @param name The name of the `BucketObject`.
 * @param opts Its options. `protect` is not inherited, because every change of the code replaces the object.
 * `deleteBeforeReplace` is ignored, because the function still refers to the old object.
 */
export declare function functionCode(
    name: string,
    args: FunctionCodeArgs,
    opts?: pulumi.CustomResourceOptions,
): { s3Bucket: pulumi.Output<string>; s3Key: pulumi.Output<string> };
