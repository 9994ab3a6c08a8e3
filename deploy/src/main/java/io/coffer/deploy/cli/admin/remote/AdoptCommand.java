package io.coffer.deploy.cli.admin.remote;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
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
    private static final List<String> COLUMNS =
            List.of("bucket", "source", "state", "versions", "bytes", "copiedBytes", "writeBack", "failure?");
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
                ReplicationCommand.printTrial(admin, client.get("buckets", into, "adoption"));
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
            for (JsonNode one : all) {
                ReplicationCommand.printFailed(admin, one, one.path("source").asString());
                if (!admin.printsJson() && STUCK.contains(one.path("writeBack").asString())) {
                    admin.print("\nNew writes do not reach the old store. 'coffer admin replication status "
                            + one.path("bucket").asString() + "' shows the cause.");
                }
            }
        }
        return 0;
    }

    @Command(
            name = "prove",
            description = "Wait for a new pass over both buckets, and fail unless every object has arrived.")
    int prove(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure, InterruptedException {
        JsonNode status;
        try (AdminClient client = admin.client()) {
            client.tell("POST", "buckets", bucket, "adoption", "prove");
            do {
                Thread.sleep(POLL);
                status = client.get("buckets", bucket, "adoption");
                admin.progress("%s: %d versions are known, and %s are copied"
                        .formatted(
                                status.path("state").asString(),
                                status.path("versions").asLong(),
                                new DataSize(status.path("copiedBytes").asLong())));
            } while (status.path("busy").asBoolean()
                    && status.path("failure").asString().isEmpty());
        }
        boolean proved = status.path("state").asString().equals("proved");
        if (admin.printsJson()) {
            admin.print(status);
        } else if (proved
                && status.path("versions").asLong() + status.path("superseded").asLong() == 0) {
            admin.print("No objects were found in %s. Check that it is the right bucket."
                    .formatted(status.path("source").asString()));
        } else if (proved) {
            admin.print(
                    "Every object of %s has arrived: %d versions with %d bytes. Another %d were deleted or replaced here, or were written back."
                            .formatted(
                                    status.path("source").asString(),
                                    status.path("versions").asLong(),
                                    status.path("bytes").asLong(),
                                    status.path("superseded").asLong()));
        } else {
            admin.print(("There is no proof. " + status.path("failure").asString()).strip());
            ReplicationCommand.printFailed(admin, status, status.path("source").asString());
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
        tell("POST", "buckets", bucket, "adoption", "finish");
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
                JsonNode status = client.get("buckets", bucket, "adoption");
                if (!status.path("failure").asString().isEmpty()
                        || !status.path("failed").isEmpty()) {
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
