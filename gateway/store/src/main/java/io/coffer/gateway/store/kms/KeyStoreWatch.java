package io.coffer.gateway.store.kms;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the key store to a new encryption key, and unwraps each master key before a request needs it. Only its job calls {@link #check}. The
 * failures of the metadata and of Vault do not fail that job, because they have alarms of their own.
 */
public final class KeyStoreWatch {
    private static final Logger LOG = LoggerFactory.getLogger(KeyStoreWatch.class);

    private static final Duration DELAY = Duration.ofSeconds(5);

    /** Vault can retire a version of its key at any time, but each trial costs a call. */
    private static final Duration TRIAL_INTERVAL = Duration.ofHours(1);

    private final KeyStore store;
    private final Ticker ticker;
    private final Set<MasterKey.Version> sound = new HashSet<>();
    private long trialNanos;
    private volatile String waiting = "";

    public KeyStoreWatch(KeyStore store, Ticker ticker) {
        this.store = store;
        this.ticker = ticker;
        this.trialNanos = ticker.nanos();
    }

    /** Reads the key store at once, so that a gateway without its encryption key is never ready, and returns the job. */
    public Job loadAndFollow() {
        try {
            var _ = store.keys();
        } catch (RequestException e) {
            LOG.warn("can't read the key store yet: {}", e.getMessage());
        }
        store.takeover().notReady().ifPresent(reason -> LOG.error("the gateway is not ready: {}", reason));
        return Job.every(JobKind.KEY_STORE, DELAY, this::check)
                .firstAfter(Duration.ZERO)
                .watching(Changes.Kind.SETTINGS)
                .stopping(this::waiting)
                .abandonedAfter(Duration.ZERO);
    }

    /** Names the gateways for which a rewrap waits; empty if none does. */
    String waiting() {
        return waiting;
    }

    void check() throws JobException {
        try {
            try {
                takeOver();
            } finally {
                tryAll();
            }
        } catch (RequestException | IOException e) {
            LOG.debug("the key store was not checked", e);
        }
    }

    private void takeOver() throws RequestException, IOException, JobException {
        try {
            List<String> lacking = store.takeover().takeOver();
            waiting = lacking.isEmpty()
                    ? ""
                    : "The new encryption key is not in use yet, because these gateways lack it or do not answer: "
                            + String.join(", ", lacking) + ".";
        } catch (KeyStoreException e) {
            throw new JobException("the master keys cannot be rewrapped: " + e.getMessage());
        }
    }

    private void tryAll() throws RequestException, IOException, JobException {
        if (ticker.nanos() - trialNanos >= TRIAL_INTERVAL.toNanos()) {
            trialNanos = ticker.nanos();
            sound.clear();
        }
        for (MasterKey key : store.keys()) {
            for (MasterKey.Version version : key.versions()) {
                if (version.number() >= key.neededFrom() && !sound.contains(version)) {
                    try {
                        var _ = store.rootWrapping().unwrap(key.id(), version);
                        sound.add(version);
                    } catch (GeneralSecurityException e) {
                        throw new JobException("version %d of the master key %s cannot be unwrapped: %s"
                                .formatted(version.number(), key.id(), e.getMessage()));
                    }
                }
            }
        }
    }
}
