// Programs on the published SDK and its companion package. Usage: node program.js up|preview|destroy PROGRAM...
// `program.py` declares the same resources.

import * as aws from "@pulumi/aws-native";
import * as pulumi from "@pulumi/pulumi";
import { LocalWorkspace } from "@pulumi/pulumi/automation";
import * as extras from "aws-native-extras";

type Outputs = Record<string, unknown>;

const settings = { runtime: "nodejs22.x", handler: "index.run", role: "arn:aws:iam::123456789012:role/app" } as const;
const page = { source: new pulumi.asset.StringAsset("hello"), contentType: "text/html", tags: { team_name: "a" } };

function table(): aws.dynamodb.Table {
    return new aws.dynamodb.Table("orders", {
        billingMode: "PAY_PER_REQUEST",
        attributeDefinitions: [{ attributeName: "pk", attributeType: "S" }],
        keySchema: [{ attributeName: "pk", keyType: "HASH" }],
    });
}

/** A translation of `recipes.py`. */
function recipes(): Outputs {
    const version = process.env.SDK_VERSION;
    const uploads = new aws.s3.Bucket("uploads", {}, { transforms: [({ props, opts }) => ({ props: { ...props, forceDestroy: true }, opts })] });
    const upload = (name: string, inputs: pulumi.Inputs): any =>
        new (pulumi.CustomResource as any)("aws-native:s3:BucketObject", name, { key: undefined, bucket: uploads.bucketName, ...inputs }, { version });
    upload("page", page);
    const code = upload("code", { source: new pulumi.asset.FileArchive("./code") });
    new aws.lambda.Function("handler", { ...settings, code: { s3Bucket: code.bucket, s3Key: code.key } });
    const secret = pulumi.runtime.invokeOutput<{ secretString: string }>("aws-native:secretsmanager:getSecretVersion", { secretId: "db" }, { version });
    return { table: table().tableName, password: secret.secretString };
}

function switched(): Outputs {
    const uploads = new extras.Bucket("uploads", { forceDestroy: true });
    new extras.BucketObject("page", { bucket: uploads.id, ...page });
    new aws.lambda.Function("handler", { ...settings, code: extras.functionCode("code", { bucket: uploads, path: "./code" }) });
    return { table: table().tableName, password: extras.getSecretVersionOutput({ secretId: "db" }).secretString };
}

async function shop(): Promise<Outputs> {
    const outputs = switched();
    const shared = { parent: new pulumi.ComponentResource("test:index:App", "app") };
    const scratch = new extras.Bucket("scratch", { forceDestroy: true, versioningConfiguration: { status: "Enabled" } }, shared);
    new aws.s3.Bucket("sibling", {}, shared);
    const audit = new aws.s3.Bucket("audit", {}, { parent: scratch });
    new extras.Bucket("scratch", {}, { ...shared, parent: scratch });
    const note = new extras.BucketObject(
        "note",
        { bucket: scratch.id, key: "note.txt", source: new pulumi.asset.StringAsset("note") },
        { parent: scratch, dependsOn: [audit], retainOnDelete: true, ignoreChanges: ["cacheControl"] },
    );
    new aws.sqs.Queue("child", {}, { parent: note });

    const provider = new aws.Provider("west", { region: "us-west-2" });
    const far = new extras.Bucket("far", { bucketName: "far", forceDestroy: true }, { provider });
    new extras.BucketObject("inherited", { bucket: far.id, source: new pulumi.asset.StringAsset("far") }, { parent: far });
    const code = extras.functionCode("farCode", { bucket: far.id, path: "code" }, { provider, deleteBeforeReplace: true });
    new aws.lambda.Function("farHandler", { ...settings, code }, { provider });

    const image = await extras.getAmi({ owners: ["amazon"], mostRecent: true, filters: [{ name: "architecture", values: ["arm64"] }] });
    const afterFar = { parent: far, dependsOn: [far] };
    return {
        ...outputs,
        architecture: image.architecture,
        zone: (await extras.getDefaultVpc({ provider })).subnets[0].availabilityZone,
        inheritedZone: extras.getDefaultVpcOutput(afterFar).subnets[0].availabilityZone,
        files: (await extras.listFiles({ path: "code" })).files,
        found: extras.findResourcesOutput({ type: "aws-native:s3:Bucket", properties: { bucketName: far.id } }, afterFar).ids,
        actions: (await extras.getPermissions({ types: ["aws-native:ec2:getAmi"] })).actions,
        login: extras.getAuthorizationTokenOutput().password,
        sha256: note.sha256,
        versioning: scratch.versioningConfiguration.apply((value) => value?.status),
    };
}

function service(protect?: boolean): Outputs {
    const parent = new pulumi.ComponentResource("test:index:Service", "service", {}, { protect: true });
    const bucket = new extras.Bucket("artifacts", {}, { parent });
    // Like the result of a build step, these are unknown in the first preview.
    const built = bucket.id.apply(() => "code");
    const prefixed = bucket.id.apply(() => new pulumi.asset.AssetArchive({ python: new pulumi.asset.FileArchive("shared") }));
    const code = extras.functionCode("code", { bucket, path: built, exclude: [".venv", ".env"] }, { parent, protect });
    new aws.lambda.Function("handler", { ...settings, code }, { parent });
    new aws.lambda.LayerVersion("layer", { content: extras.functionCode("layer", { bucket, source: prefixed }) });

    extras.functionCode("secret", { bucket, path: pulumi.secret("shared") }, { parent });
    extras.functionCode("promised", { bucket, path: Promise.resolve("shared") });
    extras.functionCode("archive", { bucket, path: new pulumi.asset.FileArchive("packages") });
    extras.functionCode("asset", { bucket, source: new pulumi.asset.FileAsset("shared/util.py") });
    const errors: Outputs = {};
    for (const [name, args] of Object.entries({ neither: {}, both: { path: "code", source: prefixed } })) {
        try {
            extras.functionCode(name, { bucket, ...args });
        } catch (error) {
            errors[name] = String(error);
        }
    }
    return errors;
}

export function typeErrors(): void {
    // @ts-expect-error
    extras.functionCode("exclude", { bucket: "a", path: "code", exclude: ".env" });
    // @ts-expect-error
    new extras.Bucket("typo", { bucketNam: "a" });
    // @ts-expect-error
    new extras.BucketObject("missing", {});
    // @ts-expect-error
    extras.getAmi({});
    // @ts-expect-error
    extras.getSecretVersion({ secretId: "db" });
}

function explicit(): void {
    const providers = [new aws.Provider("go", { region: "us-west-2" })];
    new extras.Bucket("uploads", { forceDestroy: true }, { parent: new pulumi.ComponentResource("test:index:App", "app", {}, { providers }) });
}

function queues(suffix: string): void {
    const west = new aws.Provider("west", { region: "us-west-2" });
    const near = new aws.sqs.Queue("near", { queueName: `near-${suffix}` });
    new aws.sqs.Queue("far", { queueName: `far-${suffix}` }, { provider: west, dependsOn: [near] });
}

const programs: Record<string, () => Outputs | void | Promise<Outputs | void>> = {
    recipes,
    switched,
    shop,
    service,
    protectedCode: () => service(true),
    bucket: () => ({ id: new extras.Bucket("uploads", { forceDestroy: true }).id }),
    code: () => ({ arn: new aws.lambda.Function("handler", { ...settings, code: extras.functionCode("code", { bucket: "uploads", path: "code" }) }).arn }),
    direct: async () => ({ id: (await extras.getDefaultVpc()).id }),
    output: () => ({ id: new aws.s3.Bucket("named", { bucketName: extras.getDefaultVpcOutput().id }).id }),
    explicit,
    portable: () => void [new extras.Bucket("uploads"), table()],
    queues: () => queues("old"),
    renamed: () => queues("new"),
};

async function main(command: "up" | "preview" | "destroy", names: string[]): Promise<void> {
    for (const name of names) {
        const program = async () => programs[name]();
        const stack = await LocalWorkspace.createOrSelectStack({ stackName: "dev", projectName: "extras", program }, { workDir: "." });
        if (process.env.CONSENT) {
            const [key, value] = process.env.CONSENT.split(" ");
            await stack.setConfig(key, { value }, true);
        }
        try {
            console.log(`== ${name}: succeeded\n${(await stack[command]({ target: process.env.TARGETS?.split(" ") })).stdout}`);
        } catch (error) {
            console.log(`== ${name}: failed\n${error}`);
            process.exitCode = 1;
        }
    }
}

void main(process.argv[2] as "up" | "preview" | "destroy", process.argv.slice(3));
