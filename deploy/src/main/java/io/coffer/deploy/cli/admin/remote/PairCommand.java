package io.coffer.deploy.cli.admin.remote;

import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.deploy.cli.admin.shared.PemFile;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin pair}. */
@Command(
        name = "pair",
        description = "A second cluster that has the same buckets, objects, users and keys.",
        synopsisSubcommandLabel = "COMMAND")
public final class PairCommand extends Noun {
    /** The start and the comparison read every identity and bucket. */
    private static final Duration PATIENCE = Duration.ofHours(1);

    /** Further differences are only counted. */
    private static final int MAX_DIFFERENCES = 1000;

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
            JsonNode status = client.get("pair");
            if (!admin.printsJson() && status.path("state").asString().equals("UNPAIRED")) {
                admin.print("This cluster is not paired.");
                return 0;
            }
            Map<String, List<String>> tables = new LinkedHashMap<>();
            tables.put(
                    "directions",
                    List.of("from", "waitingItems", "refusedItems", "waitingChanges", "copyingBuckets", "oldest"));
            tables.put("problems", List.of("from", "item", "reason"));
            admin.print(status, tables);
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
        ObjectNode result;
        try (AdminClient client = admin.client()) {
            client.waitUpTo(PATIENCE);
            admin.progress("Comparing identities and settings");
            result = (ObjectNode) client.post(Map.of(), "pair", "verify");
            result.put("equalVersions", 0).put("differentVersions", 0).put("archivedVersions", 0);
            for (JsonNode one : client.list(Map.of(), "replication")) {
                String destination = one.path("destination").asString();
                if (RemoteBucket.parse(destination).isPaired()) {
                    compare(client, one.path("bucket").asString(), destination, content, result);
                }
            }
        }
        long different = result.path("different").asLong();
        long versions = result.path("differentVersions").asLong();
        long compared = result.path("equalVersions").asLong()
                + result.path("archivedVersions").asLong();
        if (admin.printsJson()) {
            admin.print(result);
        } else if (different + versions == 0 && compared == 0) {
            admin.print("%d identities and buckets are equal. No objects were compared, because neither site has any."
                    .formatted(result.path("items").asLong()));
        } else if (different + versions == 0) {
            admin.print("The sites are equal: %d identities and buckets, and %d versions%s.%s"
                    .formatted(
                            result.path("items").asLong(),
                            result.path("equalVersions").asLong(),
                            content ? " with their bytes" : "",
                            ReplicationCommand.notCompared(
                                    result.path("archivedVersions").asLong())));
        } else {
            admin.print(result.path("differences"), List.of("item", "difference"));
            admin.print("The sites differ in %d identities and buckets, and in %d versions."
                    .formatted(different, versions));
        }
        return different + versions == 0 ? 0 : 1;
    }

    private void compare(AdminClient client, String bucket, String destination, boolean content, ObjectNode result)
            throws AdminFailure {
        JsonNode sums;
        ArrayNode differences = result.withArray("differences");
        try {
            sums = ReplicationCommand.compare(admin, client, bucket, destination, content);
        } catch (AdminFailure e) {
            differences
                    .addObject()
                    .put("item", "the objects of " + bucket)
                    .put("difference", "cannot be compared: " + e.getMessage());
            result.put("different", result.path("different").asLong() + 1);
            return;
        }
        result.put(
                "equalVersions",
                result.path("equalVersions").asLong() + sums.path("equal").asLong());
        result.put(
                "archivedVersions",
                result.path("archivedVersions").asLong() + sums.path("archived").asLong(0));
        result.put(
                "differentVersions",
                result.path("differentVersions").asLong()
                        + Stream.of("different", "waiting", "onlyAtDestination")
                                .mapToLong(kind -> sums.path(kind).asLong())
                                .sum());
        for (JsonNode finding : sums.path("findings")) {
            if (differences.size() < MAX_DIFFERENCES) {
                String detail = finding.path("detail").asString("");
                differences
                        .addObject()
                        .put(
                                "item",
                                bucket + '/' + finding.path("key").asString() + " version "
                                        + finding.path("versionId").asString())
                        .put(
                                "difference",
                                detail.isEmpty() ? "is missing at this site" : "at the other site, " + detail);
            }
        }
    }

    @Command(
            name = "stop",
            description = "End the pairing, also if the other site is gone. Both sites keep all that they have.")
    int stop(@Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(admin, "End the pairing? The two sites will no longer exchange their changes.");
        try (AdminClient client = admin.client()) {
            client.waitUpTo(PATIENCE);
            JsonNode stopped = Objects.requireNonNull(client.send("DELETE", Map.of(), "pair"));
            String error = stopped.path("error").asString("");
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
