package io.coffer.deploy.cli.admin.remote;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.remote.ResidencyRoutes.ListedExit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin residency}. */
@Command(
        name = "residency",
        description = "The replication of objects out of the sites of their protection policy.",
        synopsisSubcommandLabel = "COMMAND")
public final class ResidencyCommand extends Noun {
    private static final String DESTINATION =
            "With --bucket, REMOTE/BUCKET or a bucket of this cluster. With --sites, a remote.";
    private static final String BUCKET = "The bucket whose objects leave.";
    private static final String SITES = "All buckets whose policy names exactly these sites.";
    private static final Columns<ListedExit> COLUMNS = Columns.of(ListedExit.class)
            .add("bucket", ListedExit::bucket)
            .add("sites", ListedExit::sites)
            .add("destination", ListedExit::destination)
            .add("allowed", ListedExit::allowed);

    @Command(name = "list", description = "List the allowances, and the rules that lack one.")
    int list() throws AdminFailure {
        return list("residency", COLUMNS);
    }

    @Command(name = "allow", description = "Let objects be replicated out of their sites.")
    int allow(
            @Parameters(paramLabel = "DESTINATION", description = DESTINATION) String destination,
            @Option(names = "--bucket", paramLabel = "BUCKET", defaultValue = "", description = BUCKET) String bucket,
            @Option(names = "--sites", paramLabel = "SITES", defaultValue = "", description = SITES) String sites)
            throws AdminFailure {
        return change("allow", destination, bucket, sites);
    }

    @Command(name = "revoke", description = "End an allowance. Its rules wait, and raise an alarm.")
    int revoke(
            @Parameters(paramLabel = "DESTINATION", description = DESTINATION) String destination,
            @Option(names = "--bucket", paramLabel = "BUCKET", defaultValue = "", description = BUCKET) String bucket,
            @Option(names = "--sites", paramLabel = "SITES", defaultValue = "", description = SITES) String sites)
            throws AdminFailure {
        return change("revoke", destination, bucket, sites);
    }

    private int change(String verb, String destination, String bucket, String sites) throws AdminFailure {
        if (bucket.isEmpty() == sites.isEmpty()) {
            throw misuse("give either --bucket or --sites");
        }
        return send("POST", given("destination", destination, "bucket", bucket, "sites", sites), "residency", verb);
    }
}
