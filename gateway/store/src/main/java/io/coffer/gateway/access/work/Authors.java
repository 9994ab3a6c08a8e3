package io.coffer.gateway.access.work;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.ResolvedReply;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.FlatRights;
import io.coffer.gateway.access.federation.KeystoneLogins;
import io.coffer.gateway.access.rights.Holders;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Rights;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.metadata.Refusals;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Finds the present policies of authors, and remembers them for a second. Thread-safe; blocks. */
final class Authors {
    /** About the memory of an entry without its texts and policies. */
    private static final int ENTRY_BYTES = 1000;

    private final ClusterCredentials credentials;
    private final SwitchSource switches;
    private final Recent<Author, Present> recent;

    /**
     * An author as it is now.
     *
     * @param account null for an anonymous or barred author
     * @param barred the reason why no work is done for it; empty while there is none
     */
    record Present(
            String arn,
            Principal principal,
            Rights rights,
            @Nullable Account account,
            OperatorRole operator,
            String barred) {
        String tenant() {
            return account == null ? "" : account.tenant();
        }

        static Present barred(Author author, String why) {
            return new Present(author.arn(), Principal.ANONYMOUS, Rights.NONE, null, OperatorRole.NONE, why);
        }
    }

    Authors(ClusterCredentials credentials, SwitchSource switches, InstantSource clock) {
        this.credentials = credentials;
        this.switches = switches;
        this.recent = new Recent<>(
                clock, author -> ENTRY_BYTES + 4 * Author.encode(author).length(), present ->
                        (int) present.rights().bytes());
    }

    /** Throws a {@link WorkStop} if the author is gone or disabled. */
    Present require(Author author) throws RequestException {
        Present present = recent.get(author, () -> load(author));
        if (!present.barred().isEmpty()) {
            throw WorkStop.because("the author " + present.barred()
                    + ". Another user can take the configuration over by storing it again. The author is "
                    + author.arn());
        }
        return present;
    }

    /** Reads past the cache. */
    Present load(Author author) throws RequestException {
        if (author.account().isEmpty()) {
            return new Present(author.arn(), Principal.ANONYMOUS, Rights.NONE, null, OperatorRole.NONE, "");
        }
        Present stored;
        try {
            stored = credentials.resolve(new AccountId(author.account()), author.entity(), reply -> of(author, reply));
        } catch (RefusedException e) {
            return switch (e.refusal()) {
                case NO_SUCH_ACCOUNT -> Present.barred(author, "no longer exists");
                case ENTITY_TOO_LARGE -> Present.barred(author, "has too many policies");
                default -> throw Refusals.toS3(e);
            };
        }
        Rights rights = author.cloudRole().isEmpty()
                ? FlatRights.of(stored.principal(), stored.rights(), switches)
                : KeystoneLogins.withRole(stored.rights(), author.cloudRole());
        return new Present(
                stored.arn(), stored.principal(), rights, stored.account(), stored.operator(), stored.barred());
    }

    private static Present of(Author author, ResolvedReply reply) {
        if (!reply.account().enabled() || !reply.tenantEnabled()) {
            return Present.barred(author, "belongs to a suspended account or tenant");
        }
        Holders holders = new Holders(reply);
        Account account = reply.account();
        if (author.entity().isEmpty()) {
            return new Present(
                    author.arn(),
                    holders.principal(null, author.claims()),
                    Rights.ROOT,
                    account,
                    account.root() ? OperatorRole.FULL : OperatorRole.NONE,
                    "");
        }
        return switch (holders.entity(author.entity())) {
            case User user when !user.enabled() -> Present.barred(author, "is disabled");
            case User user ->
                new Present(
                        user.arn(),
                        holders.principal(user, author.claims()),
                        holders.rights(user),
                        account,
                        user.operator(),
                        "");
            case Role role ->
                new Present(
                        role.arn(),
                        holders.principal(role, author.session(), author.tags(), author.claims()),
                        holders.rights(role),
                        account,
                        OperatorRole.NONE,
                        "");
            case null, default -> Present.barred(author, "no longer exists");
        };
    }
}
