package io.coffer.deploy.cli.admin.remote;

import io.coffer.common.unit.RateText;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.deploy.cli.admin.shared.PemFile;
import io.coffer.gateway.api.admin.remote.DestinationRoutes.ListedRemoteBucket;
import io.coffer.gateway.api.admin.remote.RemoteRoutes.ListedRemote;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin remote}. */
@Command(
        name = "remote",
        description = "Other S3 stores, for replication, adoption and tiering.",
        synopsisSubcommandLabel = "COMMAND")
public final class RemoteCommand extends Noun {
    private static final Columns<ListedRemote> REMOTES = Columns.of(ListedRemote.class)
            .add("name", ListedRemote::name)
            .add("endpoint", ListedRemote::endpoint)
            .add("region", ListedRemote::region)
            .add("access key", ListedRemote::accessKey)
            .add("accounts", ListedRemote::accounts)
            .add("bytes per second", ListedRemote::bytesPerSecond)
            .add("allow unencrypted", ListedRemote::allowUnencrypted);
    private static final Columns<ListedRemoteBucket> BUCKETS = Columns.of(ListedRemoteBucket.class)
            .add("remote", ListedRemoteBucket::remote)
            .add("bucket", ListedRemoteBucket::bucket)
            .add("accounts", ListedRemoteBucket::accounts);

    /** The options of a remote's definition. */
    static final class Definition {
        @Option(
                names = "--remote-key",
                paramLabel = "ACCESS_KEY",
                defaultValue = "",
                description =
                        "The access key at the remote. The secret key is read from the terminal or standard input.")
        private String accessKey = "";

        @Option(
                names = "--remote-region",
                paramLabel = "REGION",
                defaultValue = "",
                description = "Default: us-east-1.")
        private String region = "";

        @Option(
                names = "--remote-ca",
                paramLabel = "FILE",
                defaultValue = "",
                description = "The certificates to trust for the remote, in PEM.")
        private String ca = "";

        @Option(
                names = "--virtual-hosts",
                negatable = true,
                description = "Name buckets in the host name, and not in the path.")
        private @Nullable Boolean virtualHosts;

        @Option(
                names = "--for",
                paramLabel = "ACCOUNTS",
                defaultValue = "",
                description =
                        "The accounts that may replicate to it, separated by commas, or '*'. Default: the caller's.")
        private String accounts = "";

        @Option(
                names = "--bandwidth",
                paramLabel = "SIZE",
                defaultValue = "",
                description = "The most bytes a second for replication and adoption, such as 50MiB, or 0 for no limit.")
        private String bandwidth = "";

        @Option(
                names = "--allow-unencrypted",
                negatable = true,
                description = "Replicate to it even if it does not encrypt the copies.")
        private @Nullable Boolean allowUnencrypted;

        /** The members of a request that sets a remote. The secret key is asked for if there is an access key. */
        Map<String, Object> members(String endpoint, Noun command) throws AdminFailure {
            Map<String, Object> members = given(
                    "endpoint",
                    endpoint,
                    "accessKey",
                    accessKey,
                    "region",
                    region,
                    "ca",
                    PemFile.read(ca),
                    "accounts",
                    accounts);
            if (virtualHosts != null) {
                members.put("virtualHosts", virtualHosts);
            }
            if (allowUnencrypted != null) {
                members.put("allowUnencrypted", allowUnencrypted);
            }
            try {
                if (!bandwidth.isEmpty()) {
                    // Unlike a rate limit, this option reads Mb as megabytes.
                    members.put(
                            "bytesPerSecond", RateText.bytes(bandwidth.replaceFirst("(?i)(?<=[kmgt])b(/s)?$", "B")));
                }
            } catch (IllegalArgumentException e) {
                throw command.misuse(String.valueOf(e.getMessage()));
            }
            if (!endpoint.isEmpty() && accessKey.isEmpty()) {
                throw command.misuse("an endpoint needs --remote-key");
            }
            if (!accessKey.isEmpty()) {
                members.put("secretKey", new PasswordPrompt().read("Secret key of the remote"));
            }
            return members;
        }
    }

    @Command(
            name = "set",
            description = "Add a remote, or change the given settings of one. New keys are tested first.")
    int set(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            defaultValue = "",
                            paramLabel = "ENDPOINT",
                            description = "Such as https://s3.example.com.")
                    String endpoint,
            @Mixin Definition definition)
            throws AdminFailure {
        return send("PUT", definition.members(endpoint, this), "remotes", name);
    }

    @Command(name = "list", description = "List the remotes.")
    int list() throws AdminFailure {
        return list("remotes", REMOTES);
    }

    @Command(name = "buckets", description = "List the buckets of remotes that belong to accounts.")
    int buckets() throws AdminFailure {
        return list("remote-buckets", BUCKETS);
    }

    @Command(
            name = "assign",
            description =
                    "Give a bucket of a remote, with its objects, to accounts. The rules of other accounts then wait.")
    int assign(
            @Parameters(index = "0", paramLabel = "REMOTE/BUCKET") String place,
            @Parameters(index = "1", paramLabel = "ACCOUNTS", description = "Separated by commas.") String accounts)
            throws AdminFailure {
        return send("PUT", given("accounts", accounts), pathOf(place));
    }

    @Command(name = "free", description = "Take a bucket of a remote from its accounts. Its objects stay there.")
    int free(@Parameters(paramLabel = "REMOTE/BUCKET") String place) throws AdminFailure {
        return submit("DELETE", pathOf(place));
    }

    private String[] pathOf(String place) {
        String[] names = place.split("/", -1);
        if (names.length != 2 || names[0].isEmpty() || names[1].isEmpty()) {
            throw misuse("'" + place + "' is not REMOTE/BUCKET");
        }
        return new String[] {"remotes", names[0], "buckets", names[1]};
    }

    @Command(name = "test", description = "Fail unless the remote answers and knows its keys.")
    int test(@Parameters(paramLabel = "NAME") String name) throws AdminFailure {
        submit("POST", "remotes", name, "test");
        if (!admin.printsJson()) {
            admin.print("The remote answers and knows its keys.");
        }
        return 0;
    }

    @Command(name = "remove", description = "Remove a remote. Changes that are to be replicated to it keep waiting.")
    int remove(@Parameters(paramLabel = "NAME") String name, @Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(admin, "Remove the remote " + name + " and its credentials?");
        return submit("DELETE", "remotes", name);
    }
}
