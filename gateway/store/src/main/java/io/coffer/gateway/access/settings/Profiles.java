package io.coffer.gateway.access.settings;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The switches of every level, for requests. A gateway asks once a second whether anything was changed, and otherwise answers from memory.
 * {@link ProfileChanges} changes them. Thread-safe.
 */
public final class Profiles implements SwitchSource {
    /** After this time one request asks again. */
    private static final long FRESH_MILLIS = 1000;

    /** Until this time the others go on with what is known. */
    private static final long USABLE_MILLIS = 2000;

    /** After this time everything is read again, in case a change was stored by a caller that failed before it could announce it. */
    private static final long REREAD_MILLIS = 60_000;

    private final StoredLayers stored;
    private final BucketDocuments documents;
    private final Layer configured;
    private final Switches configuredSwitches;
    private final InstantSource clock;
    private final AtomicBoolean asking = new AtomicBoolean();
    private final AtomicLong questions = new AtomicLong();
    private final AtomicReference<@Nullable Seen> seen = new AtomicReference<>();

    /** @param question counts up, so that an answer that was overtaken is not taken for the newest */
    private record Seen(Resolution resolution, long madeMillis, long askedMillis, long question) {}

    /** @param configured the switches in the configuration */
    public Profiles(
            MetadataService metadata, BucketDocuments documents, Sealer sealer, Layer configured, InstantSource clock) {
        this.stored = new StoredLayers(metadata, sealer);
        this.documents = documents;
        this.configured = configured;
        this.configuredSwitches = Switches.of(configured);
        this.clock = clock;
    }

    /** Seals the addresses of purge hooks that are plain text, or sealed with a former version of the cluster key. */
    public void sealHooks() throws RefusedException, RequestException {
        stored.sealHooks();
    }

    @Override
    public Switches ofCluster() throws RequestException {
        return recent().ofCluster();
    }

    @Override
    public Switches lastOfCluster() {
        Seen last = seen.get();
        return last == null ? configuredSwitches : last.resolution().ofCluster();
    }

    @Override
    public Switches ofAccount(AccountId account) throws RequestException {
        return recent().ofAccount(account);
    }

    @Override
    public Switches ofAccountNow(AccountId account) throws RequestException {
        return now().ofAccountNow(account);
    }

    @Override
    public Switches ofBucket(Bucket bucket) throws RequestException {
        return recent().ofBucket(bucket, Objects.requireNonNullElse(layerOf(bucket), Layer.EMPTY));
    }

    @Override
    public void accountMoved() throws RequestException {
        if (now().revision() != 0) {
            announce();
        }
    }

    @Nullable
    Layer layerOf(Bucket bucket) throws RequestException {
        return documents.find(
                bucket, DocumentKind.SWITCHES, Layer.class, bytes -> Layer.ofLines(NamedTexts.text(bytes)));
    }

    StoredLayers stored() {
        return stored;
    }

    Layer configured() {
        return configured;
    }

    /** Tells all gateways that something was changed; at this one it is in force on return. */
    void announce() throws RequestException {
        stored.announce();
        now();
    }

    private Resolution recent() throws RequestException {
        Seen last = seen.get();
        if (last == null) {
            return now();
        }
        long at = clock.millis();
        if (isWithin(last.askedMillis(), FRESH_MILLIS, at)) {
            return last.resolution();
        }
        if (!asking.compareAndSet(false, true)) {
            return isWithin(last.askedMillis(), USABLE_MILLIS, at) ? last.resolution() : now();
        }
        try {
            return now();
        } finally {
            asking.set(false);
        }
    }

    /** Asks whether anything was changed. */
    Resolution now() throws RequestException {
        long question = questions.incrementAndGet();
        long at = clock.millis();
        NamedValue.Stored<String> catalog = stored.texts().read(StoredLayers.CATALOG);
        Seen last = seen.get();
        boolean holds = last != null
                && last.resolution().revision() == catalog.revision()
                && (catalog.revision() == 0 || isWithin(last.madeMillis(), REREAD_MILLIS, at));
        Seen found = last != null && holds
                ? new Seen(last.resolution(), last.madeMillis(), at, question)
                : new Seen(new Resolution(stored, catalog, configured), at, at, question);
        seen.updateAndGet(other -> other != null && other.question() > question ? other : found);
        return found.resolution();
    }

    /** A negative age is a clock that was set back; then nothing is known of the age. */
    private static boolean isWithin(long since, long millis, long at) {
        return at >= since && at - since < millis;
    }
}
