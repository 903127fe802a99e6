import com.pulumi.Pulumi;
import com.pulumi.awsnative.inputs.TagArgs;
import com.pulumi.awsnative.sqs.Queue;
import com.pulumi.awsnative.sqs.QueueArgs;
import com.pulumi.awsnative.ssm.Parameter;
import com.pulumi.awsnative.ssm.ParameterArgs;
import com.pulumi.awsnative.ssm.SsmFunctions;
import com.pulumi.awsnative.ssm.enums.ParameterType;
import com.pulumi.awsnative.ssm.inputs.GetParameterArgs;

/** Stores a queue's ARN in a parameter and reads it back. deploy.sh runs it on the emulator. */
public class Program {
    public static void main(String[] args) {
        Pulumi.run(ctx -> {
            var queue = new Queue("jobs", QueueArgs.builder()
                .queueName("jobs")
                .tags(TagArgs.builder().key("team").value("shop").build())
                .build());
            var parameter = new Parameter("queue", ParameterArgs.builder()
                .type(ParameterType.String)
                .value(queue.arn())
                .build());
            var stored = SsmFunctions.getParameter(GetParameterArgs.builder().name(parameter.id()).build());
            ctx.export("arn", stored.applyValue(result -> result.value().orElseThrow()));
        });
    }
}
