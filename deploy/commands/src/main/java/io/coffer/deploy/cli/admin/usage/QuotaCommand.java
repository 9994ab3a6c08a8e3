package io.coffer.deploy.cli.admin.usage;

import io.coffer.common.unit.LimitText;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.LevelOptions;
import io.coffer.gateway.api.admin.quota.ListedQuota;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code coffer admin quota}. */
@Command(
        name = "quota",
        description =
                "Quotas: hard limits on the bytes, objects, metadata entries and buckets of a tenant, an account or a bucket.",
        synopsisSubcommandLabel = "COMMAND")
public final class QuotaCommand extends LimitsNoun {
    private static final String QUOTA = "quota";

    private static final Columns<ListedQuota> COLUMNS = Columns.of(ListedQuota.class)
            .add("kind", ListedQuota::kind)
            .add("name", ListedQuota::name)
            .add("state", ListedQuota::state)
            .bytes("used bytes", ListedQuota::usedBytes)
            .optionalBytes("kept", ListedQuota::keptBytes)
            .optionalBytes("bytes", ListedQuota::bytes)
            .add("used objects", ListedQuota::usedObjects)
            .optional("objects", ListedQuota::objects)
            .add("used entries", ListedQuota::usedEntries)
            .optional("entries", ListedQuota::entries)
            .optional("used buckets", ListedQuota::usedBuckets)
            .optional("buckets", ListedQuota::buckets);

    @Command(name = "list", description = "List quotas with their use.")
    int list() throws AdminFailure {
        return listPages(Map.of(), COLUMNS, "quotas");
    }

    @Command(name = "show", description = "Show a quota with its use.")
    int show(@ArgGroup(multiplicity = "1") LevelOptions holder) throws AdminFailure {
        return showLimits(QUOTA, holder.path(QUOTA));
    }

    @Command(
            name = "set",
            description = "Set limits of a quota, and keep its others. The value 'none' removes a limit.")
    int set(
            @ArgGroup(multiplicity = "1") LevelOptions holder,
            @Option(
                            names = "--bytes",
                            paramLabel = "SIZE",
                            description = "The limit on bytes, such as 500GiB or 2TB. 0 allows no bytes.")
                    @Nullable
                    String bytes,
            @Option(
                            names = "--objects",
                            paramLabel = "N",
                            description = "The limit on objects, with all their versions.")
                    @Nullable
                    String objects,
            @Option(
                            names = "--entries",
                            paramLabel = "N",
                            description =
                                    "The limit on metadata entries, such as versions and delete markers. The default of a new quota is 'auto', which follows its other limits.")
                    @Nullable
                    String entries,
            @Option(
                            names = "--buckets",
                            paramLabel = "N",
                            description = "The limit on the buckets of a tenant or an account.")
                    @Nullable
                    String buckets,
            @Option(
                            names = "--soft-percent",
                            paramLabel = "N",
                            description = "The share of any limit from which the quota warns.")
                    @Nullable
                    String softPercent)
            throws AdminFailure {
        if (buckets != null && holder.bucket != null) {
            throw misuse("--buckets is a limit of a tenant or an account, not of a bucket");
        }
        return change(
                QUOTA,
                holder.path(QUOTA),
                new Limit("--bytes", "bytes", bytes, LimitText::bytes),
                new Limit("--objects", "objects", objects, LimitText::count),
                new Limit("--entries", "entries", entries, LimitText::entries),
                new Limit("--buckets", "buckets", buckets, LimitText::count),
                new Limit("--soft-percent", "softPercent", softPercent, LimitText::percent));
    }

    @Command(name = "delete", description = "Remove a quota.")
    int delete(@ArgGroup(multiplicity = "1") LevelOptions holder) throws AdminFailure {
        return removeLimits("quota", holder.path(QUOTA));
    }
}
