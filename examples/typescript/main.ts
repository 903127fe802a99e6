// Deploys a VPC with a subnet in every zone, using the published SDK. Usage: npm start -- up|preview|destroy

import * as aws from "@pulumi/aws-native";
import { LocalWorkspace } from "@pulumi/pulumi/automation";

async function program(): Promise<Record<string, unknown>> {
    const ipBlock = "10.30.0.0/16";
    const { azs } = await aws.getAzs();
    const blocks = (await aws.cidr({ ipBlock, count: azs.length, cidrBits: 8 })).subnets;
    const vpc = new aws.ec2.Vpc("vpc", { cidrBlock: ipBlock });
    const subnets = azs.map(
        (zone, index) => new aws.ec2.Subnet(zone, { vpcId: vpc.vpcId, availabilityZone: zone, cidrBlock: blocks[index] }),
    );
    return { blocks: subnets.map((subnet) => subnet.cidrBlock) };
}

async function main(command: string | undefined): Promise<void> {
    if (command !== "up" && command !== "preview" && command !== "destroy") {
        throw new Error("usage: npm start -- up|preview|destroy");
    }
    const stack = await LocalWorkspace.createOrSelectStack(
        { stackName: "dev", projectName: "typescript-example", program },
        { workDir: process.cwd() },
    );
    await stack[command]({ onOutput: (output: string) => process.stdout.write(output) });
}

main(process.argv[2]).catch((error: Error) => {
    console.error(error.message);
    process.exitCode = 1;
});
