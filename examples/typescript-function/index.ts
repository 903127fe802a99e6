import * as aws from "@pulumi/aws-native";
import * as extras from "aws-native-extras";

const role = new aws.iam.Role("greeter", {
    assumeRolePolicyDocument: {
        Version: "2012-10-17",
        Statement: [{ Effect: "Allow", Principal: { Service: "lambda.amazonaws.com" }, Action: "sts:AssumeRole" }],
    },
    managedPolicyArns: ["arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"],
});

function greeter(name: string, provider?: aws.Provider) {
    const opts = { provider };
    const bucket = new aws.s3.Bucket(name, {}, opts);
    const code = extras.functionCode(name, { bucket, path: "./code", exclude: [".env*"] }, opts);
    return new aws.lambda.Function(name, { runtime: "nodejs24.x", handler: "index.handler", role: role.arn, code }, opts);
}

const oregon = new aws.Provider("oregon", { region: "us-west-2" });
export const home = greeter("home").arn;
export const away = greeter("away", oregon).arn;
