package io.coffer.deploy.single;

import io.coffer.common.id.DiskId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.KeyCustody;
import io.coffer.common.metadata.value.KeyCustody.Holding;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link KeyCustody} of a running store. A write that fails is repeated with the next update, because the key must not wait for the metadata.
 * Used by one thread at a time.
 */
final class CustodyRecord {
    private static final Logger LOG = LoggerFactory.getLogger(CustodyRecord.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Holding NEW = new Holding(0, false, false);

    private final NamedValue<KeyCustody, RequestException> value;
    private final Map<DiskId, Holding> disks;
    private KeyCustody stored;
    private long generation;
    private String whyWhole;
    private String sealing;
    private boolean allowed;

    /** @param earlier the disks from before this start, which have had the whole key if there is no record yet */
    CustodyRecord(MetadataClient client, Set<DiskId> earlier) throws RequestException {
        this.value = valueIn(client);
        this.stored = value.read().value();
        this.disks = new HashMap<>(stored.disks());
        this.generation = stored.generation();
        this.whyWhole = stored.whyWhole();
        this.sealing = stored.sealing();
        if (stored.equals(KeyCustody.NONE)) {
            earlier.forEach(disk -> disks.put(disk, Holding.UNKNOWN));
        }
    }

    private static NamedValue<KeyCustody, RequestException> valueIn(MetadataClient client) {
        return KeyCustody.in(new MetadataService(client, WallClock.SYSTEM::now, ThreadLocalRandom::current, TIMEOUT));
    }

    /** The fingerprint of a version that the cluster key must have to open all of these metadata; empty before the first renewal. */
    static String neededVersion(MetadataClient client) throws RequestException {
        return valueIn(client).read().value().sealing();
    }

    /** The highest generation that any disk has had. */
    long lastGeneration() {
        return disks.values().stream().mapToLong(Holding::share).max().orElse(0);
    }

    /** Enables writes. Nothing is written until the store's version supports this named value. */
    void allow(boolean isKnown) {
        allowed = isKnown;
    }

    void noteExposed(List<DiskId> exposed) {
        exposed.forEach(disk -> disks.put(disk, new Holding(of(disk).share(), true, false)));
        if (!exposed.isEmpty()) {
            write();
        }
    }

    /** Records an arrangement of the key, and returns whether the metadata now have that record. */
    boolean note(KeyShares.Arrangement arrangement, ClusterKey key, List<DiskId> placed) {
        sealing = key.sealing().equals(key.first()) ? "" : KeyVersions.fingerprint(key);
        generation = arrangement.generation();
        whyWhole = arrangement.whyWhole();
        placed.forEach(disk -> disks.put(disk, new Holding(generation, of(disk).hadWholeKey(), false)));
        write();
        return stored.equals(present());
    }

    void noteErased(DiskId disk) {
        disks.put(disk, new Holding(0, of(disk).hadWholeKey(), true));
        write();
    }

    private Holding of(DiskId disk) {
        return disks.getOrDefault(disk, NEW);
    }

    private KeyCustody present() {
        return new KeyCustody(generation, whyWhole, sealing, disks);
    }

    private void write() {
        KeyCustody next = present();
        if (allowed && !next.equals(stored)) {
            try {
                stored = value.update(_ -> next).value();
            } catch (RefusedException | RequestException e) {
                LOG.debug("cannot record which disks have the cluster key", e);
            }
        }
    }
}
