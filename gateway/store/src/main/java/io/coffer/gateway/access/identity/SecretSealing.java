package io.coffer.gateway.access.identity;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;

/** Seals the secrets that earlier releases stored as text, as soon as the upgrade is finished. Used by the thread of its job. */
public final class SecretSealing {
    private static final Duration UNTIL_DONE = Duration.ofSeconds(2);

    /** Later passes find a secret whose write was in flight during the first. */
    private static final Duration AFTERWARDS = Duration.ofDays(1);

    private final MetadataService metadata;

    private final Passwords passwords;
    private final Job.Pass hooks;
    private volatile boolean done;

    /** @param hooks seals the purge hooks */
    public SecretSealing(MetadataService metadata, Identities identities, Job.Pass hooks) {
        this.metadata = metadata;

        this.passwords = identities.passwords();
        this.hooks = hooks;
    }

    public Job job() {
        return Job.every(JobKind.SECRET_SEALING, () -> done ? AFTERWARDS : UNTIL_DONE, this::pass)
                .firstAfter(Duration.ZERO);
    }

    void pass() throws Exception {
        if (metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            passwords.sealAll();
            hooks.run();
            done = true;
        }
    }
}
