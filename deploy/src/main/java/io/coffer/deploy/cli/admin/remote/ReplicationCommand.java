package io.coffer.deploy.cli.admin.remote;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin replication}. */
@Command(
        name = "replication",
        description = "The replication of buckets to other buckets, clusters and S3 stores.",
        synopsisSubcommandLabel = "COMMAND")
public final class ReplicationCommand extends Noun {
    private static final String DESTINATION = "REMOTE/BUCKET, or a bucket of this cluster.";
    private static final String ONLY = DESTINATION + " Default: the only one.";
    private static final List<String> COLUMNS =
            List.of("bucket", "destination", "state", "waiting", "oldestSeconds", "failure");

    /** Further findings of a comparison are only counted. */
    private static final int MAX_FINDINGS = 1000;

    @Command(
            name = "start",
            description = "Replicate all versions and changes of a bucket. Both buckets need versioning.")
    int start(
            @Parameters(index = "0", paramLabel = "BUCKET") String bucket,
            @Parameters(index = "1", paramLabel = "DESTINATION", description = DESTINATION) String destination,
            @Option(
                            names = "--prefix",
                            paramLabel = "PREFIX",
                            defaultValue = "",
                            description = "Replicate only the keys that begin so.")
                    String prefix)
            throws AdminFailure {
        send("PUT", given("destination", destination, "prefix", prefix), "buckets", bucket, "replication");
        if (!admin.printsJson()) {
            admin.print("The replication has begun. 'coffer admin replication status' shows how far it is.");
            try (AdminClient client = admin.client()) {
                for (JsonNode one : client.list(Map.of(), "buckets", bucket, "replication")) {
                    if (one.path("destination")
                            .asString()
                            .equals(destination.strip().replaceFirst("/$", ""))) {
                        printTrial(admin, one);
                    }
                }
            }
        }
        return 0;
    }

    @Command(name = "stop", description = "End the replication to a destination, which keeps its replicas.")
    int stop(
            @Parameters(index = "0", paramLabel = "BUCKET") String bucket,
            @Parameters(index = "1", arity = "0..1", defaultValue = "", paramLabel = "DESTINATION", description = ONLY)
                    String destination)
            throws AdminFailure {
        return send("POST", given("destination", destination), "buckets", bucket, "replication", "stop");
    }

    @Command(name = "status", description = "Show the age of the oldest unsent change, and the versions that fail.")
    int status(@Parameters(paramLabel = "BUCKET", arity = "0..1", defaultValue = "") String bucket)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            ArrayNode all = bucket.isEmpty()
                    ? client.list(Map.of(), "replication")
                    : client.list(Map.of(), "buckets", bucket, "replication");
            admin.print(all, COLUMNS);
            for (JsonNode one : all) {
                printFailed(
                        admin,
                        one,
                        one.path("bucket").asString() + " to "
                                + one.path("destination").asString());
            }
            if (!admin.printsJson()
                    && all.valueStream().anyMatch(one -> !one.path("warnings").isEmpty())) {
                admin.print(
                        "\nWarnings stay until the destination is tried again. After a correction, repeat 'coffer admin replication start', or store the rules again.");
            }
        }
        return 0;
    }

    /** Prints the members {@code warnings} and {@code unchecked} of a status. */
    static void printTrial(Invocation admin, JsonNode status) {
        status.path("warnings").forEach(one -> admin.print("Warning: " + one.asString()));
        status.path("unchecked").forEach(one -> admin.print("Not checked: " + one.asString() + "."));
    }

    /** Prints the members {@code warnings}, {@code failed} and {@code moreFailed} of a status. */
    static void printFailed(Invocation admin, JsonNode status, String of) {
        if (!admin.printsJson() && !status.path("warnings").isEmpty()) {
            admin.print("\nWarnings for " + of + ":");
            status.path("warnings").forEach(one -> admin.print("  " + one.asString()));
        }
        if (!admin.printsJson() && !status.path("failed").isEmpty()) {
            admin.print("\n" + (status.path("moreFailed").asBoolean() ? "These and more" : "These") + " versions of "
                    + of + " have failed, and are tried again:");
            admin.print(status.path("failed"), List.of("key", "versionId", "since", "cause"));
        }
    }

    @Command(
            name = "resync",
            description = "Send every version that the destination lacks, replicas included, as after its loss.")
    int resync(
            @Parameters(index = "0", paramLabel = "BUCKET") String bucket,
            @Parameters(index = "1", arity = "0..1", defaultValue = "", paramLabel = "DESTINATION", description = ONLY)
                    String destination)
            throws AdminFailure {
        send("POST", given("destination", destination), "buckets", bucket, "replication", "resync");
        if (!admin.printsJson()) {
            admin.print(
                    "The resynchronisation has begun. 'coffer admin replication status' shows 'current' when it is done.");
        }
        return 0;
    }

    @Command(
            name = "verify",
            description = "Compare every version with the destination, and fail unless all are equal.")
    int verify(
            @Parameters(index = "0", paramLabel = "BUCKET") String bucket,
            @Parameters(index = "1", arity = "0..1", defaultValue = "", paramLabel = "DESTINATION", description = ONLY)
                    String destination,
            @Option(names = "--content", description = "Also read and compare the bytes of both sides.")
                    boolean content,
            @Option(names = "--strict", description = "Also fail for versions that only the destination has.")
                    boolean strict)
            throws AdminFailure {
        ObjectNode result;
        try (AdminClient client = admin.client()) {
            result = compare(admin, client, bucket, destination, content);
        }
        boolean equal =
                result.path("different").asLong() + result.path("waiting").asLong() == 0
                        && !(strict && result.path("onlyAtDestination").asLong() > 0);
        if (admin.printsJson()) {
            admin.print(result);
        } else {
            if (!result.path("findings").isEmpty()) {
                admin.print(result.path("findings"), List.of("finding", "key", "versionId", "detail"));
            }
            admin.print("Versions: %d equal, %d different, %d waiting to be sent, %d only at the destination."
                    .formatted(
                            result.path("equal").asLong(),
                            result.path("different").asLong(),
                            result.path("waiting").asLong(),
                            result.path("onlyAtDestination").asLong()));
            if (equal && result.path("equal").asLong() + result.path("archived").asLong(0) == 0) {
                admin.print("Nothing was compared: the bucket has no version that the rules cover.");
                return 0;
            }
            admin.print(
                    equal
                            ? "The destination has every version that the rules cover"
                                    + (content
                                            ? sameBytes(result.path("archived").asLong(0))
                                            : ".")
                            : result.path("different").asLong() > 0
                                    ? "The sides differ. 'coffer admin replication resync' sends what is missing."
                                    : "The sides are not equal.");
        }
        return equal ? 0 : 1;
    }

    private static String sameBytes(long archived) {
        return archived == 0 ? ", with the same bytes." : "." + notCompared(archived);
    }

    /** A further sentence for the result of a comparison; empty if no version is archived. */
    static String notCompared(long archived) {
        return archived == 0 ? "" : " The bytes of the " + archived + " in remote archives were not compared.";
    }

    /** Compares a whole bucket, and returns the sums with the first findings. */
    static ObjectNode compare(Invocation admin, AdminClient client, String bucket, String destination, boolean content)
            throws AdminFailure {
        ObjectNode sums = JsonMapper.shared()
                .createObjectNode()
                .put("equal", 0)
                .put("bytes", 0)
                .put("different", 0)
                .put("waiting", 0)
                .put("onlyAtDestination", 0);
        ArrayNode findings = sums.putArray("findings");
        String after = "";
        do {
            Map<String, Object> asked = given("destination", destination, "after", after);
            asked.put("content", content);
            JsonNode page = client.post(asked, "buckets", bucket, "replication", "verify");
            add(sums, "equal", page.path("equal").asLong());
            add(sums, "bytes", page.path("bytes").asLong());
            for (JsonNode finding : page.path("findings")) {
                add(sums, finding.path("finding").asString().replace("only-at-destination", "onlyAtDestination"), 1);
                if (findings.size() < MAX_FINDINGS
                        && !finding.path("finding").asString().equals("archived")) {
                    findings.add(finding);
                }
            }
            admin.progress(bucket + ": " + sums.path("equal").asLong() + " versions are equal so far");
            after = page.path("next").asString("");
        } while (!after.isEmpty());
        return sums;
    }

    private static void add(ObjectNode sums, String member, long more) {
        sums.put(member, sums.path(member).asLong(0) + more);
    }
}
