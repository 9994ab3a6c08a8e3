package io.coffer.gateway.store.object;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.compression.Compressor;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.extent.ExtentCopier;
import io.coffer.gateway.store.extent.ExtentPlacer;
import io.coffer.gateway.store.extent.ExtentReader;
import io.coffer.gateway.store.extent.StandInCoder;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.gateway.store.placement.BackgroundRoom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a body durable: inlined when it is small, else cut into extents, each written to all members of a volume. Hashes the
 * bytes as they pass, and compresses and seals them if asked. Thread-safe. It runs on the request's thread and holds no memory beyond the buffer that the
 * body lends, the parity of one row, and one extent while that is being compressed.
 */
public final class ObjectWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectWriter.class);

    private final ExtentPlacer placer;
    private final ExtentReader reader;
    private final MetadataService metadata;
    private final Settings settings;
    private final Compressor compressor;
    private final LongAdder standIns;
    private final ClusterMapCache maps;
    private final BackgroundRoom room;

    /**
     * @param inlineLimit the longest body that goes into metadata, in bytes
     * @param extentLimit the most bytes of a body in one extent
     * @param defaultPolicy the protection policy of buckets that name none
     */
    public record Settings(int inlineLimit, long extentLimit, String defaultPolicy) {
        public Settings {
            if (extentLimit < 1 || extentLimit > ChunkDescriptor.MAX_WRITTEN_LENGTH) {
                throw new IllegalArgumentException("extent limit out of range: " + extentLimit);
            }
        }
    }

    public ObjectWriter(
            ChunkPlaces places,
            ObjectReader reader,
            DegradedWrites degraded,
            InstantSource clock,
            Supplier<RandomGenerator> random,
            Settings settings) {
        this(places, reader, degraded, clock, random, settings, new Compressor());
    }

    ObjectWriter(
            ChunkPlaces places,
            ObjectReader reader,
            DegradedWrites degraded,
            InstantSource clock,
            Supplier<RandomGenerator> random,
            Settings settings,
            Compressor compressor) {
        this.placer = new ExtentPlacer(places, degraded, clock, random);
        this.reader = reader.extents();
        this.metadata = reader.metadata();
        this.settings = settings;
        this.compressor = compressor;
        this.maps = places.maps();
        this.room = new BackgroundRoom(clock);
        this.standIns = places.metrics()
                .counter(
                        "coffer.writes.standins",
                        "Extents temporarily replicated because no erasure-coded volume accepted them, or a site was absent");
        places.metrics().include(compressor);
    }

    /**
     * Reads the body to its verified end and stores it.
     *
     * @param digests receives every original byte in order; must not keep the buffer
     * @param sealer encrypts the bytes; null to store them as they are
     * @param compress whether to compress the extents that gain by it, as {@link Compressibility} decides
     *
     * @throws RequestException the body's own refusal, or SlowDown when no volume takes it; nothing is left behind
     */
    public StoredBody write(
            Bucket bucket,
            String key,
            ObjectBody body,
            Consumer<ByteBuffer> digests,
            @Nullable BodySealer sealer,
            boolean compress)
            throws RequestException, IOException {
        long length = body.length();
        if (length < 0) {
            OpenEndedBody open = new OpenEndedBody(body);
            return open.length() >= 0
                    ? write(bucket, key, open, digests, sealer, compress)
                    : extents(
                            bucket,
                            key,
                            -1,
                            sealer,
                            extents -> open.cutInto(extents, compress ? compressor : null, digests));
        }
        return length == 0 || length <= settings.inlineLimit() && mayInline(bucket)
                ? inline(body, (int) length, digests, sealer)
                : extents(bucket, key, body, digests, sealer, compress);
    }

    /** A coder of stand-ins that shares this writer's memory and its view of the members' health. */
    public StandInCoder standInCoder(MetadataService metadata) {
        return new StandInCoder(metadata, placer, reader);
    }

    /** Claims room for bytes that no client sends. The error is InsufficientStorage. */
    public BackgroundRoom.Claim claimRoom(String policy, BackgroundRoom.Work work, long bytes) throws RequestException {
        return room.claim(maps.get(), policy, work, bytes);
    }

    /** The same for further bytes in a bucket. */
    BackgroundRoom.Claim claimRoom(Bucket bucket, long bytes) throws RequestException {
        return claimRoom(policyOf(bucket), BackgroundRoom.Work.GROWING, bytes);
    }

    /** A copier of extents that shares this writer's memory and its view of the members' health. */
    public ExtentCopier extentCopier() {
        return new ExtentCopier(placer, reader);
    }

    /** The protection policy under which a bucket's bytes are stored. */
    public String policyOf(Bucket bucket) {
        return bucket.policy().isEmpty() ? settings.defaultPolicy() : bucket.policy();
    }

    /** The policy that the store is configured with. */
    public String configuredPolicy() {
        return settings.defaultPolicy();
    }

    /** Metaservers are in any site, so bytes that must stay in some sites are never inlined. Nor are those of a policy that isn't known. */
    private boolean mayInline(Bucket bucket) throws RequestException {
        try {
            return bucket.policy().isEmpty()
                    || placer.policy(bucket.policy()).sites().isAny();
        } catch (ChunkException e) {
            return false;
        }
    }

    private static StoredBody inline(
            ObjectBody body, int length, Consumer<ByteBuffer> digests, @Nullable BodySealer sealer)
            throws RequestException, IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
            digests.accept(piece.duplicate());
            bytes.put(piece);
        }
        bytes.flip();
        Payload payload = sealer == null || !bytes.hasRemaining()
                ? new Payload.Inline(bytes)
                : sealed(bytes.duplicate(), sealer.run(bytes.remaining()));
        return new StoredBody(bytes.remaining(), payload, () -> {}, sealer);
    }

    private static Payload sealed(ByteBuffer bytes, BodySealer.Run run) {
        ByteBuffer sealed = ByteBuffer.allocate((int) SealedLayout.sealedLength(bytes.remaining()));
        for (ByteBuffer block = run.next(bytes); block != null; block = run.next(bytes)) {
            sealed.put(block);
        }
        sealed.put(run.tags());
        return new Payload.Inline(sealed.flip(), run.seal());
    }

    private StoredBody extents(
            Bucket bucket,
            String key,
            ObjectBody body,
            Consumer<ByteBuffer> digests,
            @Nullable BodySealer sealer,
            boolean compress)
            throws RequestException, IOException {
        return extents(bucket, key, body.length(), sealer, extents -> {
            try (BodyCutter cutter = new BodyCutter(extents, body.length(), compress ? compressor : null)) {
                for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
                    digests.accept(piece.duplicate());
                    cutter.write(piece);
                }
                if (body.mayBeShorter()) {
                    cutter.endEarly();
                }
                extents.awaitAllBut(0);
                return extents.slices();
            }
        });
    }

    /** Writes a body into extents, and returns its runs once they are durable. */
    @FunctionalInterface
    private interface Filling {
        List<ExtentSlice> of(ExtentSequence extents) throws RequestException, ChunkException, IOException;
    }

    private StoredBody extents(Bucket bucket, String key, long length, @Nullable BodySealer sealer, Filling filling)
            throws RequestException, IOException {
        GroupId owner = MetadataService.partitionOf(bucket, key).group();
        ExtentSequence extents =
                new ExtentSequence(placer, reader, policyOf(bucket), owner, bytesPerExtent(sealer), sealer);
        boolean done = false;
        try (extents) {
            List<ExtentSlice> slices = filling.of(extents);
            Payload payload = payload(slices);
            done = true;
            return new StoredBody(
                    slices.stream().mapToLong(ExtentSlice::length).sum(), payload, extents::discard, sealer);
        } catch (ChunkException e) {
            LOG.warn("a write of {} bytes to bucket {} failed: {}", length, bucket.qualifiedName(), e.getMessage());
            throw refusal(bucket, e);
        } finally {
            if (!done) {
                extents.discard();
            }
        }
    }

    /**
     * Before cluster version 9 the tags must fit into the limit too, and the extent then ends with a whole buffer, where reads are cheapest. That
     * also holds under a customer's key, because such extents are replicated as they are, perhaps to a cluster of an earlier release.
     */
    private long bytesPerExtent(@Nullable BodySealer sealer) {
        if (sealer == null || !sealer.hasCustomersKey() && metadata.isKnownToHaveReached(KnownVersions.RELEASE_0_6)) {
            return settings.extentLimit();
        }
        long fits = SealedLayout.openLength(settings.extentLimit());
        return fits < BufferPool.DEFAULT_DATA_BYTES ? fits : fits - fits % BufferPool.DEFAULT_DATA_BYTES;
    }

    /** SDKs retry SlowDown by themselves, whereas a full disk needs an operator. */
    private RequestException refusal(Bucket bucket, ChunkException e) throws RequestException {
        if (e.error() != ChunkError.DISK_FULL) {
            return new RequestException(RequestError.SLOW_DOWN);
        }
        return placer.limitingClass(policyOf(bucket))
                .map(full -> new RequestException(
                        RequestError.INSUFFICIENT_STORAGE,
                        "There is no room for the object: the disks of class " + full + " are full or read-only."))
                .orElseGet(() -> new RequestException(RequestError.INSUFFICIENT_STORAGE));
    }

    /**
     * Refuses a body that no volume would take now, and returns the greatest length that is not known to be refused. Full disks admit no inlined body
     * here, because they often hold the metadata too.
     */
    long room(Bucket bucket, long length) throws RequestException {
        try {
            long extent = Math.min(Math.max(length, settings.inlineLimit() + 1L), settings.extentLimit());
            return Math.max(length, placer.requireVolume(policyOf(bucket), extent));
        } catch (ChunkException e) {
            long room = e.error() != ChunkError.DISK_FULL && mayInline(bucket) ? settings.inlineLimit() : 0;
            if (length > room) {
                throw refusal(bucket, e).because(String.valueOf(e.getMessage()));
            }
            return room;
        }
    }

    /** Stores runs that are encrypted already, each in an extent of its own. The body has their stored bytes, one run after the other. */
    StoredBody writeSealed(Bucket bucket, String key, ObjectBody body, List<SealedRun> runs)
            throws RequestException, IOException {
        return extents(bucket, key, body.length(), null, extents -> {
            Iterator<SealedRun> next = runs.iterator();
            for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
                while (piece.hasRemaining()) {
                    if (!extents.isOpen()) {
                        extents.open(next.next().storedLength());
                    }
                    extents.append(piece);
                }
            }
            extents.awaitAllBut(0);
            List<ExtentSlice> stored = extents.slices();
            return IntStream.range(0, runs.size())
                    .mapToObj(i -> runs.get(i).in(stored.get(i)))
                    .toList();
        });
    }

    private Payload payload(List<ExtentSlice> slices) {
        for (ExtentSlice slice : slices) {
            standIns.add(slice.standsInFor() == null ? 0 : 1);
        }
        return slices.isEmpty() ? new Payload.Inline(ByteBuffer.allocate(0)) : new Payload.Extents(slices);
    }
}
