package io.coffer.deploy.cli.admin;

import io.coffer.common.unit.DataSize;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin quota}. */
@Command(
        name = "quota",
        description = "Quotas: hard limits on the bytes, objects and buckets of a tenant, an account or a bucket.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND")
final class QuotaCommand extends Noun {
    private static final List<String> LIMITS = List.of("bytes", "objects", "buckets", "softPercent");
    private static final String NONE = "none";

    /** The tenant, account or bucket that a command is about. */
    static final class HolderOptions {
        @Option(names = "--tenant", paramLabel = "NAME", description = "For this tenant.")
        @Nullable
        String tenant;

        @Option(names = "--account", paramLabel = "NAME", description = "For this account.")
        @Nullable
        String account;

        @Option(names = "--bucket", paramLabel = "NAME", description = "For this bucket.")
        @Nullable
        String bucket;

        String[] path() {
            if (tenant != null) {
                return new String[] {"tenants", tenant, "quota"};
            }
            return account != null
                    ? new String[] {"accounts", account, "quota"}
                    : new String[] {"buckets", String.valueOf(bucket), "quota"};
        }
    }

    @Command(name = "list", description = "List all quotas with their use.", mixinStandardHelpOptions = true)
    int list() throws AdminFailure {
        return listPages(
                Map.of(),
                List.of(
                        "kind",
                        "name",
                        "state",
                        "usedBytes",
                        "bytes",
                        "usedObjects",
                        "objects",
                        "usedBuckets",
                        "buckets"),
                "quotas");
    }

    @Command(name = "show", description = "Show a quota with its use.", mixinStandardHelpOptions = true)
    int show(@ArgGroup(multiplicity = "1") HolderOptions holder) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode quota = client.ask("GET", Map.of(), holder.path());
            if (quota == null) {
                admin.print(
                        admin.printsJson()
                                ? "null"
                                : "It has no quota of its own. That of a higher level may still apply.");
            } else {
                admin.print(quota);
            }
        }
        return 0;
    }

    @Command(
            name = "set",
            description = "Set limits of a quota, and keep its others. The value 'none' removes a limit.",
            mixinStandardHelpOptions = true)
    int set(
            @ArgGroup(multiplicity = "1") HolderOptions holder,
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
        if (Stream.of(bytes, objects, buckets, softPercent).allMatch(Objects::isNull)) {
            throw misuse("Give at least one of --bytes, --objects, --buckets and --soft-percent");
        }
        if (buckets != null && holder.bucket != null) {
            throw misuse("--buckets is a limit of a tenant or an account, not of a bucket");
        }
        Map<String, Long> limits = new HashMap<>();
        try (AdminClient client = admin.client()) {
            JsonNode before = client.ask("GET", Map.of(), holder.path());
            if (before != null) {
                LIMITS.stream()
                        .filter(before::hasNonNull)
                        .forEach(name -> limits.put(name, before.path(name).asLong()));
            }
        }
        change(limits, "bytes", bytes, text -> DataSize.parse(text).bytes());
        change(limits, "objects", objects, QuotaCommand::count);
        change(limits, "buckets", buckets, QuotaCommand::count);
        change(limits, "softPercent", softPercent, text -> count(text.replaceFirst(" ?%$", "")));
        return send("PUT", limits, holder.path());
    }

    private void change(Map<String, Long> limits, String name, @Nullable String given, Function<String, Long> parser) {
        try {
            if (NONE.equalsIgnoreCase(given)) {
                limits.remove(name);
            } else if (given != null) {
                limits.put(name, parser.apply(given.strip()));
            }
        } catch (IllegalArgumentException e) {
            throw misuse(String.valueOf(e.getMessage()));
        }
    }

    private static long count(String text) {
        if (!text.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number such as 1000000");
        }
        return Long.parseLong(text);
    }

    @Command(name = "delete", description = "Remove a quota.", mixinStandardHelpOptions = true)
    int delete(@ArgGroup(multiplicity = "1") HolderOptions holder) throws AdminFailure {
        return tell("DELETE", holder.path());
    }
}
