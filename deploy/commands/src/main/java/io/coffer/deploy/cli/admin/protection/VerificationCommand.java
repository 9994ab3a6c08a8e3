package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.verify.VerificationOperations.VerificationStatus;
import io.coffer.gateway.feature.verify.Verifications;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin verification}. */
@Command(
        name = "verification",
        description = "Run the checks of 'verify' in the background, on all gateways.",
        synopsisSubcommandLabel = "COMMAND")
public final class VerificationCommand extends Noun {
    @Command(name = "start", description = "Start a verification, which continues after restarts.")
    int start(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "BUCKET[/PREFIX]",
                            description =
                                    "The objects to verify. Default: all buckets, and all disks for orphan chunks")
                    @Nullable
                    String target,
            @Option(names = "--quick", description = "Only check that each chunk exists, without reading it.")
                    boolean quick,
            @Option(
                            names = "--read-tiers",
                            description = "Read the objects in remote tiers in full, which the remote may charge for.")
                    boolean readTiers,
            @Option(
                            names = "--parallel",
                            paramLabel = "N",
                            description = "The objects that each gateway checks at once, up to 16. Default: 8")
                    Optional<Integer> parallel,
            @Option(names = "--days", paramLabel = "N", description = "The days after which it is late. Default: 30")
                    Optional<Integer> days)
            throws AdminFailure {
        Map<String, Object> request = VerifyCommand.request(target, quick, readTiers, this::misuse);
        parallel.ifPresent(number -> request.put("parallel", number));
        days.ifPresent(number -> request.put("days", number));
        send("POST", request, "verification");
        if (!admin.printsJson()) {
            admin.print("The verification has begun. 'coffer admin verification status' shows its progress.");
        }
        return 0;
    }

    @Command(
            name = "status",
            description =
                    "Show the progress and the findings. The exit code is that of 'verify', and 1 until it is complete.")
    int status() throws AdminFailure {
        JsonNode answer;
        try (AdminClient client = admin.client()) {
            answer = client.get("verification");
        }
        VerificationStatus status = Answers.read(VerificationStatus.class, answer);
        boolean isDone = status.state() == Verifications.State.DONE;
        VerifySummary summary = new VerifySummary(status.quick(), status.readTiers(), status.bucket(), status.prefix());
        summary.add(status.counts(), status.disks());
        if (admin.printsJson()) {
            admin.print(answer);
        } else {
            String deadline = (status.lateSeconds() > 0 ? ", overdue since " : ", due at ") + status.due();
            admin.print(status.state() + ": started at " + status.started()
                    + (status.state() == Verifications.State.RUNNING ? deadline : "") + ".");
            status.objects().forEach(object -> admin.print(VerifyText.object(object)));
            summary.disks().forEach(disk -> admin.print(VerifyText.disk(disk)));
            if (status.truncated()) {
                admin.print("Only the worst findings are listed. 'coffer admin verify' lists all.");
            }
            admin.print(summary.toText(isDone));
        }
        return isDone ? summary.exitCode() : 1;
    }

    @Command(name = "cancel", description = "Stop the verification and keep its findings.")
    int cancel() throws AdminFailure {
        return submit("DELETE", "verification");
    }
}
