package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VersionId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.job.JobException;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.extent.RemoteExtents;
import io.coffer.gateway.store.extent.StandInCoder;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.metadata.MemberHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectReader;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.object.StoredBody;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.rewrite.Rewrites;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.gateway.store.tier.Tiers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** A gateway's real writer, reader and coder of stand-ins in a simulated cluster. It does one thing at a time, and starts anew after it has died. */
final class SimulatedGateway extends SimulatedNetwork.Host {
    /** Whether a disk has lost something during what this gateway is doing. */
    boolean metLoss;

    private final SimulatedCluster cluster;
    private final SimulatedNetwork network;
    private final Ledger ledger;
    private final Random random;
    private final long extentLimit;
    private final String location;

    private final BufferPool buffers = BufferPool.ofCount(BufferPool.DEFAULT_BUFFER_BYTES, 8);

    private MetadataService metadata;
    private ObjectReader reader;
    private MetricSet metrics = new MetricSet();
    private ObjectWriter writer;
    private StandInCoder coder;
    private Rewrites rewrites;
    private Step converter;

    SimulatedGateway(SimulatedCluster cluster, long extentLimit) {
        this(cluster, extentLimit, "");
    }

    SimulatedGateway(SimulatedCluster cluster, long extentLimit, String location) {
        this.location = location;
        this.cluster = cluster;
        this.network = cluster.network;
        this.ledger = cluster.ledger;
        this.random = cluster.random;
        this.extentLimit = extentLimit;
        start();
    }

    private void start() {
        InstantSource clock = () -> Instant.ofEpochMilli(network.time.millis());
        metadata = new MetadataService(cluster.metadata, clock, () -> random, Duration.ofSeconds(1));
        ChunkPlaces places = new ChunkPlaces(
                new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY),
                cluster,
                new MemberHealth(network.time),
                this::report,
                location,
                new MetricSet(),
                RemoteExtents.NONE);
        metrics = places.metrics();
        reader = new ObjectReader(metadata, places, buffers);
        writer = new ObjectWriter(
                places,
                reader,
                new DegradedWrites(metadata),
                clock,
                () -> random,
                new ObjectWriter.Settings(0, extentLimit, cluster.policy.name()));
        coder = writer.standInCoder(metadata);
        rewrites = new Rewrites(
                metadata,
                places.maps(),
                new BucketService(metadata, new BucketCache(metadata, clock)),
                writer,
                new Tiers(
                        metadata,
                        places.maps(),
                        _ -> {
                            throw new AssertionError("the simulation has no remote tier");
                        },
                        () -> random,
                        Ticker.SYSTEM),
                new KeyStore(metadata, new RootKeys(List.of(), RootKeys.Origin.CLUSTER), "", clock, new SecureRandom()),
                new LockSettings(),
                Runnable::run,
                clock);
        converter = rewrites.conversion(() -> hash -> true);
        dead = false;
    }

    private void report(Volume volume, ExtentId extent, int index) {
        Member member = volume.members().get(index);
        SimulatedChunks store = cluster.node(member.node()).running;
        if (store != null) {
            store.reportMissing(new ChunkAddress(member.disk(), volume.id(), volume.epoch(), extent, index));
        }
    }

    private void serve(SimulatedNetwork.Attempt request) {
        if (network.isBusy(this)) {
            return;
        }
        if (dead) {
            start();
        }
        network.attempt(this, this, request);
        metLoss = false;
        buffers.requireNoneInUse();
    }

    void write(int length) {
        serve(() -> {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            String key = ledger.announce(bytes);
            try (StoredBody stored = writer.write(cluster.bucket, key, body(bytes), digest -> {}, null, false)) {
                stored.commit(() -> put(key, stored.payload()));
                network.tally.saw(Tally.Seen.OBJECT_WRITTEN);
                ledger.extents(key).forEach(extent -> noteClass(extent.slice()));
                if (ledger.extents(key).stream().anyMatch(extent -> lacksASite(extent.slice()))) {
                    network.tally.saw(Tally.Seen.WRITTEN_WITHOUT_SITE);
                }
            }
        });
    }

    private void noteClass(ExtentSlice slice) {
        DiskClass used = cluster.metadata.map().volumes().get(slice.volume()).diskClass();
        if (!used.equals(cluster.policy.kindFor(slice.extentLength()).diskClass())) {
            assertThat(used).isEqualTo(cluster.policy.largeClass());
            network.tally.saw(Tally.Seen.OVERFLOWED);
        } else if (!used.isDefault()) {
            network.tally.saw(Tally.Seen.WRITTEN_TO_FLASH);
        }
    }

    private boolean lacksASite(ExtentSlice slice) {
        return !VolumeKind.of(cluster.metadata.map().volumes().get(slice.volume()))
                .sites()
                .equals(cluster.policy.sites());
    }

    /** Makes another object of the same extents. */
    void copy(String source) {
        serve(() -> {
            byte[] bytes = ledger.bytes(source);
            VersionId version = ledger.find(source, 0, 1).version().version();
            try {
                put(ledger.announce(bytes), new Payload.Shared(ledger.partition(), source, version, 0, bytes.length));
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.SOURCE_CHANGED) {
                    throw e;
                }
            }
        });
    }

    private Reply put(String key, Payload payload) throws RefusedException, RequestException {
        return metadata.submit(
                GroupId.ONLY_BUCKETS,
                new ObjectCommand.PutObject(
                        ledger.partition(),
                        key,
                        SimulatedCluster.OWNER,
                        "0".repeat(32),
                        ledger.bytes(key).length,
                        null,
                        ObjectAttributes.EMPTY,
                        payload,
                        WriteCondition.NONE,
                        Versioning.UNVERSIONED));
    }

    void delete(String key) {
        serve(() -> metadata.submit(
                GroupId.ONLY_BUCKETS,
                new ObjectCommand.DeleteObject(
                        ledger.partition(),
                        new DeleteTarget(key, null, WriteCondition.NONE, -1, -1, false),
                        Versioning.UNVERSIONED,
                        SimulatedCluster.OWNER)));
    }

    /** Tries the oldest stand-in mostly, so that gateways meet at it. */
    void codeStandIn() {
        serve(() -> {
            List<ExtentSlice> waiting = ledger.standIns();
            if (!waiting.isEmpty() && coder.code(random.nextInt(4) > 0 ? waiting.getFirst() : waiting.getLast())) {
                network.tally.saw(Tally.Seen.STAND_IN_CODED);
            }
        });
    }

    /** Takes some steps of the conversion. */
    void convert() {
        serve(() -> rewrite(converter, "coffer.conversion.rewritten.bytes", Tally.Seen.CONVERTED_AMID_FAULTS));
    }

    /** Takes some steps of a new sweep, for which objects are cold at once. */
    void pack() {
        serve(() -> rewrite(
                rewrites.packing(() -> hash -> true, Duration.ZERO),
                "coffer.packing.rewritten.bytes",
                Tally.Seen.PACKED_AMID_FAULTS));
    }

    private void rewrite(Step job, String metric, Tally.Seen seen) throws RequestException {
        long before = rewrites.metrics().value(metric);
        try {
            for (int steps = 1; job.run() == Step.Progress.MORE && steps < 8; steps++) {
                network.tally.event();
            }
        } catch (RequestException | RuntimeException e) {
            throw e;
        } catch (RefusedException e) {
            // The bucket has got another policy, or the copy or its command took too long.
            assertThat(e.refusal()).isIn(Refusal.SOURCE_CHANGED, Refusal.EXTENT_TOO_OLD, Refusal.REQUEST_TOO_OLD);
        } catch (JobException e) {
            // Full disks are among the faults, and a conversion reports that it waits for them.
            assertThat(e).hasMessageEndingWith(BackgroundRoom.WAITS);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        if (network.chaos && rewrites.metrics().value(metric) > before) {
            network.tally.saw(seen);
        }
    }

    /** Reads an object or any range of it. Whatever arrives must be right, even if the rest doesn't arrive. */
    void read(String key, boolean mustSucceed) {
        serve(() -> {
            byte[] bytes = ledger.bytes(key);
            int offset = random.nextBoolean() ? 0 : random.nextInt(bytes.length);
            int length = offset == 0 ? bytes.length : 1 + random.nextInt(bytes.length - offset);
            Client client = new Client(key, ByteBuffer.wrap(bytes, offset, length));
            long rebuilt = metrics.value("coffer.reads.rebuilt.bytes");
            try (S3Response.Body body = reader.body(cluster.bucket, key, ledger.find(key, offset, length), null)) {
                body.writeTo(client);
                network.tally.saw(
                        metrics.value("coffer.reads.rebuilt.bytes") > rebuilt
                                ? Tally.Seen.READ_REBUILT
                                : Tally.Seen.OBJECT_READ);
            } catch (IOException | RequestException e) {
                if (mustSucceed) {
                    throw new AssertionError(key + " can't be read, although enough of its chunks can", e);
                }
            }
        });
    }

    private record Client(String key, ByteBuffer expected) implements ResponseSink {
        @Override
        public void write(PooledBuffer buffer) {
            try (buffer) {
                write(buffer.buffer());
            }
        }

        @Override
        public void write(ByteBuffer bytes) {
            int length = Math.min(bytes.remaining(), expected.remaining());
            if (!bytes.equals(expected.slice(expected.position(), length))) {
                throw new AssertionError(key + " was read with wrong bytes from " + expected.position() + " on");
            }
            expected.position(expected.position() + length);
        }

        @Override
        public void flush() {}

        @Override
        public void finish() {
            if (expected.hasRemaining()) {
                throw new AssertionError(key + " was read without its end");
            }
        }

        @Override
        public void close() {}
    }

    private static ObjectBody body(byte[] bytes) {
        return new ObjectBody() {
            private int position;

            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public @Nullable ByteBuffer read() {
                if (position == bytes.length) {
                    return null;
                }
                int take = Math.min(Math.max(700, bytes.length / 5), bytes.length - position);
                ByteBuffer piece = ByteBuffer.wrap(bytes, position, take);
                position += take;
                return piece;
            }

            @Override
            public @Nullable String trailer(String name) {
                return null;
            }
        };
    }
}
