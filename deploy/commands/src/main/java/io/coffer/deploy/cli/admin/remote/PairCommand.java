package io.coffer.deploy.cli.admin.remote;

import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.deploy.cli.admin.shared.PemFile;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.pair.PairRoutes.PairComparison;
import io.coffer.gateway.api.admin.pair.PairRoutes.PairDifference;
import io.coffer.gateway.api.admin.pair.PairRoutes.PairDirection;
import io.coffer.gateway.api.admin.pair.PairRoutes.PairProblem;
import io.coffer.gateway.api.admin.pair.PairRoutes.PairState;
import io.coffer.gateway.api.admin.pair.PairRoutes.PairStatus;
import io.coffer.gateway.api.admin.pair.PairRoutes.StoppedPair;
import io.coffer.gateway.api.admin.remote.ReplicationRoutes.ComparedVersion;
import io.coffer.gateway.api.admin.remote.ReplicationRoutes.ListedReplication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin pair}. */
@Command(
        name = "pair",
        description = "A second cluster that has the same buckets, objects, users and keys.",
        synopsisSubcommandLabel = "COMMAND")
public final class PairCommand extends Noun {
    /** The timeout of the calls that go through every identity and bucket. */
    private static final Duration PATIENCE = Duration.ofHours(1);

    /** Further differences are only counted. */
    private static final int MAX_DIFFERENCES = 1000;

    private static final Columns<PairDirection> DIRECTIONS = Columns.of(PairDirection.class)
            .add("from", PairDirection::from)
            .add("waiting items", PairDirection::waitingItems)
            .add("refused items", PairDirection::refusedItems)
            .add("waiting changes", PairDirection::waitingChanges)
            .add("copying buckets", PairDirection::copyingBuckets)
            .add("oldest", PairDirection::oldest);
    private static final Columns<PairProblem> PROBLEMS = Columns.of(PairProblem.class)
            .add("from", PairProblem::from)
            .add("item", PairProblem::item)
            .add("reason", PairProblem::reason);
    private static final Columns<PairDifference> DIFFERENCES = Columns.of(PairDifference.class)
            .add("item", PairDifference::item)
            .add("difference", PairDifference::difference);

    /**
     * The result of {@code verify}, as {@code --json} prints it.
     *
     * @param items the number of identities and buckets
     * @param different the number of those that differ or cannot be compared
     */
    record Comparison(
            int items,
            int different,
            List<PairDifference> differences,
            long equalVersions,
            long differentVersions,
            long archivedVersions) {}

    @Command(
            name = "start",
            description =
                    "Pair this cluster with another one, and enable versioning on all buckets. For a pair, renew the keys and addresses.")
    int start(
            @Parameters(paramLabel = "ENDPOINT", description = "The S3 address of the other cluster.") String endpoint,
            @Option(
                            names = "--remote-key",
                            paramLabel = "ACCESS_KEY",
                            required = true,
                            description =
                                    "The key of a FULL operator there. The secret key is read from the terminal or standard input. Neither is stored.")
                    String accessKey,
            @Option(
                            names = "--remote-code",
                            paramLabel = "CODE",
                            defaultValue = "",
                            description =
                                    "A one-time code of that key's owner, if the other cluster requires the second factor.")
                    String remoteCode,
            @Option(
                            names = "--remote-admin",
                            paramLabel = "URL",
                            required = true,
                            description = "The admin address of the other cluster. This cluster calls it only now.")
                    String remoteAdmin,
            @Option(
                            names = "--address",
                            paramLabel = "URL",
                            required = true,
                            description = "The S3 address at which the other cluster reaches this one.")
                    String address,
            @Option(
                            names = "--remote-ca",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "The certificates to trust for the other cluster, in PEM.")
                    String ca,
            @Option(
                            names = "--address-ca",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "The certificates that the other cluster trusts for this one.")
                    String addressCa,
            @Option(
                            names = "--merge",
                            description =
                                    "Join tenants with the same name, and buckets with the same name, owner and region.")
                    boolean merge)
            throws AdminFailure {
        Map<String, Object> members = given(
                "endpoint",
                endpoint,
                "admin",
                remoteAdmin,
                "accessKey",
                accessKey,
                "remoteCode",
                remoteCode,
                "address",
                address,
                "ca",
                PemFile.read(ca),
                "addressCa",
                PemFile.read(addressCa));
        members.put("merge", merge);
        members.put("secretKey", new PasswordPrompt().read("Secret key at the other cluster"));
        try (AdminClient client = admin.client()) {
            client.waitUpTo(PATIENCE);
            client.send("PUT", members, "pair");
        }
        if (!admin.printsJson()) {
            admin.print("The clusters are paired. 'coffer admin pair status' shows how far the first copy is.");
        }
        return 0;
    }

    @Command(name = "status", description = "Show what each site has not yet sent, and what is refused.")
    int status() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode answer = client.get("pair");
            PairStatus status = Answers.read(PairStatus.class, answer);
            if (admin.printsJson()) {
                admin.print(answer);
            } else if (status.state() == PairState.UNPAIRED) {
                admin.print("This cluster is not paired.");
            } else {
                admin.print(answer, status.directions(), DIRECTIONS);
                if (!status.problems().isEmpty()) {
                    admin.write('\n' + PROBLEMS.format(status.problems()));
                }
            }
        }
        return 0;
    }

    @Command(
            name = "verify",
            description =
                    "Compare all identities, settings and versions of both sites, and fail unless they are equal.")
    int verify(
            @Option(names = "--content", description = "Also read and compare the bytes of all objects.")
                    boolean content)
            throws AdminFailure {
        Comparison result;
        try (AdminClient client = admin.client()) {
            client.waitUpTo(PATIENCE);
            result = compare(client, content);
        }
        boolean equal = result.different() + result.differentVersions() == 0;
        if (admin.printsJson()) {
            admin.print(result);
        } else if (equal && result.equalVersions() + result.archivedVersions() == 0) {
            admin.print("%d identities and buckets are equal. No objects were compared, because neither site has any."
                    .formatted(result.items()));
        } else if (equal) {
            admin.print("The sites are equal: %d identities and buckets, and %d versions%s.%s"
                    .formatted(
                            result.items(),
                            result.equalVersions(),
                            content ? " with their bytes" : "",
                            ReplicationCommand.notCompared(result.archivedVersions())));
        } else {
            admin.write(DIFFERENCES.format(result.differences()));
            admin.print("The sites differ in %d identities and buckets, and in %d versions."
                    .formatted(result.different(), result.differentVersions()));
        }
        return equal ? 0 : 1;
    }

    private Comparison compare(AdminClient client, boolean content) throws AdminFailure {
        admin.progress("Comparing identities and settings");
        PairComparison settings = client.post(PairComparison.class, Map.of(), "pair", "verify");
        List<PairDifference> differences = new ArrayList<>(settings.differences());
        int different = settings.different();
        long equalVersions = 0;
        long differentVersions = 0;
        long archivedVersions = 0;
        for (ListedReplication one : client.list(ListedReplication.class, Map.of(), "replication")) {
            if (!RemoteBucket.parse(one.destination()).isPaired()) {
                continue;
            }
            try {
                BucketComparison bucket = BucketComparison.run(admin, client, one.bucket(), one.destination(), content);
                equalVersions += bucket.equal();
                differentVersions += bucket.different() + bucket.waiting() + bucket.onlyAtDestination();
                archivedVersions += bucket.archived();
                for (ComparedVersion version : bucket.findings()) {
                    if (differences.size() < MAX_DIFFERENCES) {
                        differences.add(difference(one.bucket(), version));
                    }
                }
            } catch (AdminFailure e) {
                differences.add(
                        new PairDifference("the objects of " + one.bucket(), "cannot be compared: " + e.getMessage()));
                different++;
            }
        }
        return new Comparison(
                settings.items(), different, differences, equalVersions, differentVersions, archivedVersions);
    }

    private static PairDifference difference(String bucket, ComparedVersion version) {
        return new PairDifference(
                bucket + '/' + version.key() + " version " + version.versionId(),
                version.detail().isEmpty() ? "is missing at this site" : "at the other site, " + version.detail());
    }

    @Command(
            name = "stop",
            description = "End the pairing, also if the other site is gone. Both sites keep all that they have.")
    int stop(@Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(admin, "End the pairing? The two sites will no longer exchange their changes.");
        try (AdminClient client = admin.client()) {
            client.waitUpTo(PATIENCE);
            JsonNode stopped = Objects.requireNonNull(client.send("DELETE", Map.of(), "pair"));
            String error = Answers.read(StoppedPair.class, stopped).error();
            if (admin.printsJson()) {
                admin.print(stopped);
            } else if (!error.isEmpty()) {
                admin.print("The pairing has ended here. The other site was not told (" + error
                        + "). If it still exists, run this command there too.");
            }
        }
        return 0;
    }
}
