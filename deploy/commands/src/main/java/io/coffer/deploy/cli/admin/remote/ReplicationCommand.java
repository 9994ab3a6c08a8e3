package io.coffer.deploy.cli.admin.remote;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.remote.ReplicationRoutes.ComparedVersion;
import io.coffer.gateway.api.admin.remote.ReplicationRoutes.FailedVersion;
import io.coffer.gateway.api.admin.remote.ReplicationRoutes.ListedReplication;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin replication}. */
@Command(
        name = "replication",
        description = "The replication of buckets to other buckets, clusters and S3 stores.",
        synopsisSubcommandLabel = "COMMAND")
public final class ReplicationCommand extends Noun {
    private static final String DESTINATION = "REMOTE/BUCKET, or a bucket of this cluster.";
    private static final String ONLY = DESTINATION + " Default: the only one.";
    private static final Columns<ListedReplication> COLUMNS = Columns.of(ListedReplication.class)
            .add("bucket", ListedReplication::bucket)
            .add("destination", ListedReplication::destination)
            .add("state", ListedReplication::state)
            .add("waiting", ListedReplication::waiting)
            .add("oldest seconds", ListedReplication::oldestSeconds)
            .add("failure", ListedReplication::failure);
    private static final Columns<FailedVersion> FAILED = Columns.of(FailedVersion.class)
            .add("key", FailedVersion::key)
            .add("version id", FailedVersion::versionId)
            .add("since", FailedVersion::since)
            .add("cause", FailedVersion::cause);
    private static final Columns<ComparedVersion> FINDINGS = Columns.of(ComparedVersion.class)
            .add("finding", ComparedVersion::finding)
            .add("key", ComparedVersion::key)
            .add("version id", ComparedVersion::versionId)
            .add("detail", ComparedVersion::detail);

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
                for (ListedReplication one :
                        client.list(ListedReplication.class, Map.of(), "buckets", bucket, "replication")) {
                    if (one.destination().equals(destination.strip().replaceFirst("/$", ""))) {
                        printTrial(admin, one.warnings(), one.unchecked());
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
            JsonNode items = bucket.isEmpty()
                    ? client.list(Map.of(), "replication")
                    : client.list(Map.of(), "buckets", bucket, "replication");
            admin.print(items, COLUMNS);
            List<ListedReplication> all = Answers.readAll(ListedReplication.class, items);
            for (ListedReplication one : all) {
                printFailed(
                        admin,
                        one.bucket() + " to " + one.destination(),
                        one.warnings(),
                        one.failed(),
                        one.moreFailed());
            }
            if (!admin.printsJson()
                    && all.stream().anyMatch(one -> !one.warnings().isEmpty())) {
                admin.print(
                        "\nWarnings stay until the destination is tried again. After a correction, repeat 'coffer admin replication start', or store the rules again.");
            }
        }
        return 0;
    }

    /** Prints the result of the store's test of a new destination. */
    static void printTrial(Invocation admin, List<String> warnings, List<String> unchecked) {
        warnings.forEach(one -> admin.print("Warning: " + one));
        unchecked.forEach(one -> admin.print("Not checked: " + one + "."));
    }

    /** Prints the warnings and the failed versions of a replication or an adoption, unless the output is JSON. */
    static void printFailed(
            Invocation admin, String name, List<String> warnings, List<FailedVersion> failed, boolean moreFailed) {
        if (!admin.printsJson() && !warnings.isEmpty()) {
            admin.print("\nWarnings for " + name + ":");
            warnings.forEach(one -> admin.print("  " + one));
        }
        if (!admin.printsJson() && !failed.isEmpty()) {
            admin.print("\n" + (moreFailed ? "These and more" : "These") + " versions of " + name
                    + " have failed, and are tried again:");
            admin.write(FAILED.format(failed));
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
        BucketComparison result;
        try (AdminClient client = admin.client()) {
            result = BucketComparison.run(admin, client, bucket, destination, content);
        }
        boolean equal = result.different() + result.waiting() == 0 && !(strict && result.onlyAtDestination() > 0);
        if (admin.printsJson()) {
            admin.print(result);
        } else {
            if (!result.findings().isEmpty()) {
                admin.write(FINDINGS.format(result.findings()));
            }
            admin.print("Versions: %d equal, %d different, %d waiting to be sent, %d only at the destination."
                    .formatted(result.equal(), result.different(), result.waiting(), result.onlyAtDestination()));
            if (equal && result.equal() + result.archived() == 0) {
                admin.print("Nothing was compared: the bucket has no version that the rules cover.");
                return 0;
            }
            admin.print(
                    equal
                            ? "The destination has every version that the rules cover"
                                    + (content ? sameBytes(result.archived()) : ".")
                            : result.different() > 0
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
}
