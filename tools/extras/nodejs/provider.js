// Sends requests to the provider that the published SDK uses, and stops them if that is the Go provider.
//
// The Go provider's own errors, such as "unexpected Asset property value", do not name the cause. So each request waits
// for a probe. The wait is an empty `dependsOn`, which leaves no trace in the state.
//
// The probe is a function call. A program that assigns explicit providers with a resource transform must also assign them
// with an invoke transform, or the probe starts the default provider. The Python package does the same.
"use strict";

const pulumi = require("@pulumi/pulumi");
/** @type {any} The SDK's declarations omit the function that returns its version and download URL. */
const utilities = require("@pulumi/aws-native/utilities");

// A function that the Go provider lacks, and that does not call AWS.
const PROBE = "aws-native:cloudcontrol:getPermissions";

/**
 * The probes of each run, by provider or version. With the Automation API, one process has several runs.
 * @type {WeakMap<object, Map<unknown, Promise<boolean>>>}
 */
const probesByRun = new WeakMap();

/**
 * Makes the engine end the run, by registering a type that the Go provider lacks.
 *
 * A logged error does not stop the engine. A rejected promise is worse in an inline program: one that exports an
 * affected output never ends, and any other counts as complete, so the engine deletes the resources that it has skipped.
 * @param {pulumi.CustomResourceOptions} opts
 */
async function stopRun(opts) {
    /** @type {any} The declarations make the class abstract, and omit `promise`. */
    const Resource = pulumi.CustomResource;
    const register = () => new Resource("aws-native:s3:BucketObject", "needs-the-rust-provider", {}, opts).urn.promise();
    await register();
    // Under `--target` the engine has skipped it, but it rejects a duplicate.
    await register();
}

/**
 * @param {string} feature
 * @param {pulumi.ProviderResource | undefined} provider
 * @param {pulumi.InvokeOptions} opts
 * @returns {Promise<pulumi.Resource[]>}
 */
async function rejectGoProvider(feature, provider, { version, pluginDownloadURL }) {
    const monitor = pulumi.runtime.getMonitor() ?? {};
    const probes = probesByRun.get(monitor) ?? new Map();
    probesByRun.set(monitor, probes);
    const key = provider ?? version;
    if (!probes.has(key)) {
        const probe = pulumi.runtime.invoke(PROBE, { types: ["aws-native:s3:Bucket"] }, { provider, version, pluginDownloadURL });
        // The request itself reports any other error.
        probes.set(key, probe.then(() => false, (error) => String(error).includes(`unknown function '${PROBE}'`)));
    }
    if (await probes.get(key)) {
        await pulumi.log.error(
            `${feature} needs the Rust aws-native provider, but Pulumi has loaded the Go provider; ` +
                `run \`pulumi-resource-aws-native switch --as ${version}\` in the project, ` +
                `or \`install --as ${version}\` without one; otherwise remove it from the program`,
        );
        await stopRun({ provider, version, pluginDownloadURL });
    }
    return [];
}

/**
 * Returns the options for the constructor of one resource. They add `inputs` to it, and make it wait for the probe.
 * @param {string} feature
 * @param {pulumi.CustomResourceOptions | undefined} opts
 * @param {pulumi.Inputs} [inputs]
 * @returns {pulumi.CustomResourceOptions}
 */
exports.resourceOptions = (feature, opts, inputs) => {
    let isApplied = false;
    /** @type {pulumi.ResourceTransformation} */
    const transformation = ({ resource, props, opts }) => {
        // The first call comes from the resource's own constructor. Later ones are for children, which inherit it.
        if (isApplied) {
            return undefined;
        }
        isApplied = true;
        // The probe starts after the constructor has selected the provider.
        const dependsOn = Promise.resolve().then(() => rejectGoProvider(feature, resource.getProvider(PROBE), opts));
        return { props: { ...props, ...inputs }, opts: pulumi.mergeOptions(opts, { dependsOn }) };
    };
    return pulumi.mergeOptions({ ...utilities.resourceOptsDefaults(), transformations: [transformation] }, opts);
};

/**
 * @param {string} token
 * @param {pulumi.InvokeOptions | undefined} opts
 * @returns {[pulumi.InvokeOptions, Promise<pulumi.Resource[]>]} The options of a call, and the probe to wait for.
 */
function prepareInvoke(token, opts) {
    const merged = pulumi.mergeOptions(utilities.resourceOptsDefaults(), opts);
    return [merged, rejectGoProvider(token, merged.provider ?? merged.parent?.getProvider(token), merged)];
}

/** @type {(token: string, args: pulumi.Inputs, opts?: pulumi.InvokeOptions) => Promise<any>} */
exports.invoke = (token, args, opts) => {
    const [options, probe] = prepareInvoke(token, opts);
    // This form ignores `dependsOn`, but waits for its arguments and omits an undefined one.
    return pulumi.runtime.invoke(token, { ...args, probe: probe.then(() => undefined) }, options);
};

/** @type {(token: string, args: pulumi.Inputs, opts?: pulumi.InvokeOutputOptions) => any} */
exports.invokeOutput = (token, args, opts) => {
    const [options, dependsOn] = prepareInvoke(token, opts);
    return pulumi.runtime.invokeOutput(token, args, pulumi.mergeOptions(options, { dependsOn }));
};
