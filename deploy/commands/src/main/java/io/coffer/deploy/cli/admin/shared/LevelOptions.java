package io.coffer.deploy.cli.admin.shared;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The tenant, account or bucket that a command is about. */
public final class LevelOptions {
    @Option(names = "--tenant", paramLabel = "NAME", description = "For this tenant.")
    @Nullable
    String tenant;

    @Option(names = "--account", paramLabel = "NAME", description = "For this account.")
    @Nullable
    public String account;

    @Option(names = "--bucket", paramLabel = "NAME", description = "For this bucket.")
    @Nullable
    public String bucket;

    /** The path of a resource of this level, such as its quota. */
    public String[] path(String resource) {
        if (tenant != null) {
            return new String[] {"tenants", tenant, resource};
        }
        return account != null
                ? new String[] {"accounts", account, resource}
                : new String[] {"buckets", String.valueOf(bucket), resource};
    }
}
