package io.coffer.gateway.access.identity;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntitiesReply;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import java.time.Duration;

/** Seals the secrets that earlier releases stored as text, as soon as the upgrade is finished. Used by the thread of its job. */
public final class SecretSealing {
    private static final Duration UNTIL_DONE = Duration.ofSeconds(2);

    /** Later passes find a secret whose write was in flight during the first. */
    private static final Duration AFTERWARDS = Duration.ofDays(1);

    private final MetadataService metadata;
    private final IdentityStore store;
    private final Passwords passwords;
    private final Job.Pass hooks;
    private volatile boolean done;

    /** @param hooks seals the purge hooks */
    public SecretSealing(MetadataService metadata, Identities identities, Job.Pass hooks) {
        this.metadata = metadata;
        this.store = new IdentityStore(metadata, identities.credentials());
        this.passwords = identities.passwords();
        this.hooks = hooks;
    }

    public Job job() {
        return Job.every(JobKind.SECRET_SEALING, () -> done ? AFTERWARDS : UNTIL_DONE, this::pass)
                .firstAfter(Duration.ZERO);
    }

    void pass() throws Exception {
        if (metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            Pages.forEach(this::accounts, this::sealPasswords);
            hooks.run();
            done = true;
        }
    }

    private Page<Account> accounts(String after) throws RequestException {
        return Page.byName(
                store.ask(new IdentityQuery.PageAccounts("", after, IdentityQuery.MAX_PAGE))
                        .accounts(),
                IdentityQuery.MAX_PAGE,
                Account::name);
    }

    private void sealPasswords(Account account) throws RequestException {
        passwords.sealOfRoot(account.id());
        Pages.forEach(
                after -> {
                    EntitiesReply page = store.ask(new IdentityQuery.ListEntities(
                            account.id(), EntityKind.USER, "", after, IdentityQuery.MAX_PAGE));
                    return new Page<>(page.entities(), page.next());
                },
                user -> passwords.seal((User) user));
    }
}
