package io.coffer.gateway.feature.rewrap;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.metadata.encryption.KeyRewrap;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.KeyStoreException;
import io.coffer.gateway.store.kms.KeyStoreException.Reason;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;

/**
 * The interface to rewraps for operators and monitoring. Any gateway can be asked, and one of them does the work
 * ({@link Rewrapper}). Thread-safe.
 */
public final class KeyRewraps {
    private final Dependencies dependencies;
    private final RewrapDocument document;

    /** Raised when there is something to do. */
    private final Signal asked = new Signal();

    private final LongAdder scanned;
    private final LongAdder renewed;

    /**
     * The dependencies of rewraps.
     *
     * @param rowsPerSecond the most metadata rows to scan in a second
     */
    public record Dependencies(
            MetadataService metadata,
            ClusterMapCache maps,
            KeyStore keys,
            InstantSource clock,
            SecureRandom random,
            int rowsPerSecond) {}

    public KeyRewraps(Dependencies dependencies) {
        this.dependencies = dependencies;
        this.document = new RewrapDocument(dependencies.metadata());
        this.scanned =
                dependencies.metadata().metrics().counter("coffer.rewrap.rows", "Rows scanned for data keys to rewrap");
        this.renewed = dependencies
                .metadata()
                .metrics()
                .counter("coffer.rewrap.seals", "Data keys rewrapped with a newer key version");
    }

    /** All that run, and those that were the last of their key. */
    public List<KeyRewrap> all() throws RequestException {
        return document.read();
    }

    /**
     * Has the data keys that earlier versions of a key have wrapped wrapped with its newest one. One that runs to the same version goes on;
     * one that is over begins again.
     */
    public KeyRewrap begin(UUID id) throws RequestException, KeyStoreException {
        MasterKey key = dependencies.keys().keys().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new KeyStoreException(Reason.NO_SUCH_KEY, "there is no key " + id));
        if (!key.enabled()) {
            throw new KeyStoreException(
                    Reason.INVALID, "the key is disabled, so that nothing can be unwrapped with it");
        }
        int below = key.newest().number();
        if (below == 1) {
            throw new KeyStoreException(
                    Reason.INVALID, "the key has one version, and all data has that: rotate it first");
        }
        KeyRewrap begun = KeyRewrap.begun(id, below, dependencies.clock().millis());
        List<KeyRewrap> told = new ArrayList<>();
        document.change(rewraps -> {
            told.clear();
            List<KeyRewrap> all = new ArrayList<>(rewraps);
            KeyRewrap known =
                    all.stream().filter(one -> one.key().equals(id)).findFirst().orElse(null);
            if (known != null && known.isRunning() && known.below() == below) {
                told.add(known);
                return rewraps;
            }
            all.remove(known);
            makeRoom(all);
            all.add(begun);
            told.add(begun);
            return all;
        });
        asked.raise();
        return told.getFirst();
    }

    private static void makeRoom(List<KeyRewrap> all) throws KeyStoreException {
        if (all.size() < Limits.MAX_REWRAPS) {
            return;
        }
        KeyRewrap oldest = all.stream()
                .filter(one -> !one.isRunning())
                .findFirst()
                .orElseThrow(() -> new KeyStoreException(
                        Reason.FULL, Limits.MAX_REWRAPS + " keys are being rewrapped; wait until one is done"));
        all.remove(oldest);
    }

    /**
     * The job that does the rewraps which were requested at any gateway.
     *
     * @param self the driver's id, by which a restarted process finds its own rewraps
     */
    public Job job(NodeId self) {
        return Rewrapper.job(
                dependencies, document, new Rewrapper.Self(self.value(), asked, scanned, renewed), Ticker.SYSTEM);
    }
}
