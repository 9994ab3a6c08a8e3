package io.coffer.deploy.cli.admin.usage;

import io.coffer.common.unit.RateText;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.LevelOptions;
import io.coffer.gateway.api.admin.quota.ListedRateLimit;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code coffer admin rate-limit}. */
@Command(
        name = "rate-limit",
        description = "Rate limits: the requests and bytes per second of a tenant, an account, a user or a bucket.",
        synopsisSubcommandLabel = "COMMAND")
public final class RateLimitCommand extends LimitsNoun {
    private static final String NOUN = "rate limit";
    private static final String RESOURCE = "rate-limit";

    private static final Columns<ListedRateLimit> COLUMNS = Columns.of(ListedRateLimit.class)
            .add("kind", ListedRateLimit::kind)
            .add("name", ListedRateLimit::name)
            .optional("used reads", ListedRateLimit::usedReads)
            .optional("reads", ListedRateLimit::reads)
            .optional("used writes", ListedRateLimit::usedWrites)
            .optional("writes", ListedRateLimit::writes)
            .optional("used lists", ListedRateLimit::usedLists)
            .optional("lists", ListedRateLimit::lists)
            .optionalBytes("used bytes in", ListedRateLimit::usedBytesIn)
            .optionalBytes("bytes in", ListedRateLimit::bytesIn)
            .optionalBytes("used bytes out", ListedRateLimit::usedBytesOut)
            .optionalBytes("bytes out", ListedRateLimit::bytesOut);

    /** Unlike a quota, a rate limit may also belong to a user. */
    static final class UserOption {
        @Option(
                names = "--user",
                paramLabel = "NAME",
                description = "For this user of --account, or else of the caller's account.")
        @Nullable
        String name;
    }

    @Command(name = "list", description = "List rate limits with their present use. All values are per second.")
    int list() throws AdminFailure {
        return listPages(Map.of(), COLUMNS, "rate-limits");
    }

    @Command(name = "show", description = "Show a rate limit with its present use. All values are per second.")
    int show(@ArgGroup @Nullable LevelOptions level, @Mixin UserOption user) throws AdminFailure {
        return showLimits(NOUN, path(level, user));
    }

    @Command(name = "set", description = "Set some limits, and keep the others. The value 'none' removes a limit.")
    int set(
            @ArgGroup @Nullable LevelOptions level,
            @Mixin UserOption user,
            @Option(
                            names = "--reads",
                            paramLabel = "N",
                            description = "Read requests per second, such as 500 or 500/s.")
                    @Nullable
                    String reads,
            @Option(names = "--writes", paramLabel = "N", description = "Write and delete requests per second.")
                    @Nullable
                    String writes,
            @Option(names = "--lists", paramLabel = "N", description = "Listings per second.") @Nullable String lists,
            @Option(
                            names = "--bytes-in",
                            paramLabel = "RATE",
                            description = "The bandwidth of uploads, such as 10MB/s, 10MiB or 100Mbit/s.")
                    @Nullable
                    String bytesIn,
            @Option(names = "--bytes-out", paramLabel = "RATE", description = "The bandwidth of downloads.") @Nullable
                    String bytesOut)
            throws AdminFailure {
        return change(
                NOUN,
                path(level, user),
                new Limit("--reads", "reads", reads, RateText::requests),
                new Limit("--writes", "writes", writes, RateText::requests),
                new Limit("--lists", "lists", lists, RateText::requests),
                new Limit("--bytes-in", "bytesIn", bytesIn, RateText::bytes),
                new Limit("--bytes-out", "bytesOut", bytesOut, RateText::bytes));
    }

    @Command(name = "delete", description = "Remove a rate limit.")
    int delete(@ArgGroup @Nullable LevelOptions level, @Mixin UserOption user) throws AdminFailure {
        return removeLimits("rate limit", path(level, user));
    }

    private String[] path(@Nullable LevelOptions level, UserOption user) {
        if (user.name == null) {
            if (level == null) {
                throw misuse("Give --tenant, --account, --user or --bucket");
            }
            return level.path(RESOURCE);
        }
        String account = level == null ? AdminScopeCheck.OWN_ACCOUNT : level.account;
        if (account == null) {
            throw misuse("--user goes with --account, not with --tenant or --bucket");
        }
        return new String[] {"accounts", account, "users", user.name, RESOURCE};
    }
}
