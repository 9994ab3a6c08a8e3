package io.coffer.deploy.cli.admin.remote;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.remote.AdoptionRoutes.ListedAdoption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** {@code coffer admin adopt}. */
@Command(
        name = "adopt",
        description = "Move buckets in from any S3 store while clients already use them here.",
        synopsisSubcommandLabel = "COMMAND")
public final class AdoptCommand extends Noun {
    private static final Columns<ListedAdoption> COLUMNS = Columns.of(ListedAdoption.class)
            .add("bucket", ListedAdoption::bucket)
            .add("source", ListedAdoption::source)
            .add("state", ListedAdoption::state)
            .add("versions", ListedAdoption::versions)
            .bytes("bytes", ListedAdoption::bytes)
            .bytes("copied", ListedAdoption::copiedBytes)
            .add("write back", ListedAdoption::writeBack)
            .optional("failure", ListedAdoption::failure);
    private static final List<String> STUCK = List.of("failing", "interrupted");
    private static final Duration POLL = Duration.ofMillis(500);

    @Command(name = "start", description = "Begin to move a bucket of a remote into an empty bucket.")
    int start(
            @Parameters(index = "0", paramLabel = "REMOTE/BUCKET") String source,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            defaultValue = "",
                            paramLabel = "BUCKET",
                            description = "The bucket here, which must exist. Default: that of the same name.")
                    String bucket,
            @Option(
                            names = "--one-way",
                            description = "Do not send new writes to the old store. There is then no way back.")
                    boolean oneWay)
            throws AdminFailure {
        String into = bucket.isEmpty() ? source.replaceFirst("/$", "").replaceFirst(".*/", "") : bucket;
        try {
            send("PUT", Map.of("source", source, "oneWay", oneWay), "buckets", into, "adoption");
        } catch (AdminFailure e) {
            throw e.code().equals("NoSuchBucket")
                    ? new AdminFailure("this cluster has no bucket '" + into + "'; create it first", e.code())
                    : e;
        }
        if (!admin.printsJson()) {
            admin.print("Clients can use the bucket " + into
                    + " here from now on. 'coffer admin adopt status' shows the progress of the copy.");
            try (AdminClient client = admin.client()) {
                ListedAdoption adoption = client.get(ListedAdoption.class, "buckets", into, "adoption");
                ReplicationCommand.printTrial(admin, adoption.warnings(), adoption.unchecked());
            }
        }
        return 0;
    }

    @Command(name = "status", description = "Show the progress of adoptions, and the versions that fail.")
    int status(@Parameters(paramLabel = "BUCKET", arity = "0..1", defaultValue = "") String bucket)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            ArrayNode all = bucket.isEmpty()
                    ? client.list(Map.of(), "adoptions")
                    : JsonMapper.shared().createArrayNode().add(client.get("buckets", bucket, "adoption"));
            admin.print(all, COLUMNS);
            for (ListedAdoption one : Answers.readAll(ListedAdoption.class, all)) {
                printFailed(one);
                if (!admin.printsJson() && STUCK.contains(one.writeBack())) {
                    admin.print("\nNew writes do not reach the old store. 'coffer admin replication status "
                            + one.bucket() + "' shows the cause.");
                }
            }
        }
        return 0;
    }

    private void printFailed(ListedAdoption adoption) {
        ReplicationCommand.printFailed(
                admin, adoption.source(), adoption.warnings(), adoption.failed(), adoption.moreFailed());
    }

    @Command(
            name = "prove",
            description = "Wait for a new pass over both buckets, and fail unless every object has arrived.")
    int prove(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure, InterruptedException {
        JsonNode answer;
        ListedAdoption status;
        try (AdminClient client = admin.client()) {
            client.submit("POST", "buckets", bucket, "adoption", "prove");
            do {
                Thread.sleep(POLL);
                answer = client.get("buckets", bucket, "adoption");
                status = Answers.read(ListedAdoption.class, answer);
                admin.progress("%s: %d versions are known, and %s are copied"
                        .formatted(status.state(), status.versions(), new DataSize(status.copiedBytes())));
            } while (status.busy() && status.failure().isEmpty());
        }
        boolean proved = status.state().equals("proved");
        if (admin.printsJson()) {
            admin.print(answer);
        } else if (proved && status.versions() + status.superseded() == 0) {
            admin.print("No objects were found in %s. Check that it is the right bucket.".formatted(status.source()));
        } else if (proved) {
            admin.print(
                    "Every object of %s has arrived: %d versions with %d bytes. Another %d were deleted or replaced here, or were written back."
                            .formatted(status.source(), status.versions(), status.bytes(), status.superseded()));
        } else {
            admin.print(("There is no proof. " + status.failure()).strip());
            printFailed(status);
        }
        return proved ? 0 : 1;
    }

    @Command(
            name = "finish",
            description = "Prove every object, and then end the adoption. No client may use the old store any more.")
    int finish(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure, InterruptedException {
        if (prove(bucket) != 0) {
            return 1;
        }
        submit("POST", "buckets", bucket, "adoption", "finish");
        return awaitEnd(bucket, "The adoption is finished. The old store is no longer used for this bucket.");
    }

    @Command(
            name = "abort",
            description = "Give an adoption up. The bucket keeps only the versions that were copied or written.")
    int abort(
            @Parameters(paramLabel = "BUCKET") String bucket,
            @Option(
                            names = "--force",
                            description = "Do so although the old store may lack writes that clients have made here.")
                    boolean force,
            @Mixin Confirmation confirmation)
            throws AdminFailure, InterruptedException {
        confirmation.ask(
                admin,
                "Give up the adoption of " + bucket + "? The bucket loses the versions that were not copied yet.");
        send("POST", Map.of("force", force), "buckets", bucket, "adoption", "abort");
        return awaitEnd(bucket, "The adoption is aborted. The bucket here is incomplete.");
    }

    private int awaitEnd(String bucket, String message) throws AdminFailure, InterruptedException {
        try (AdminClient client = admin.client()) {
            while (true) {
                ListedAdoption status = client.get(ListedAdoption.class, "buckets", bucket, "adoption");
                if (!status.failure().isEmpty() || !status.failed().isEmpty()) {
                    status(bucket);
                    return 1;
                }
                admin.progress("Waiting for the last pass");
                Thread.sleep(POLL);
            }
        } catch (AdminFailure e) {
            if (!e.code().equals("NoSuchAdoption")) {
                throw e;
            }
        }
        if (!admin.printsJson()) {
            admin.print(message);
        }
        return 0;
    }
}
