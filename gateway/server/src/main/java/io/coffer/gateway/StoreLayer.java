package io.coffer.gateway;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.id.NodeId;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.extent.StandInCoder;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.RootKeyWatch;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.metadata.MemberHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.object.ObjectReader;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.rewrite.Rewrites;
import io.coffer.gateway.store.tier.S3TierBucket;
import io.coffer.gateway.store.tier.Tiers;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Wires the layer {@code store}: metadata, objects, buckets and keys, without HTTP. */
final class StoreLayer {
    final MetadataService metadata;
    final ClusterMapCache maps;
    final ChunkPlaces places;
    final ObjectReader reader;
    final ObjectWriter writer;
    final StandInCoder coder;
    final BucketCache buckets;
    final BucketDocuments documents;
    final ObjectService objects;
    final BucketService bucketService;
    final Rewrites rewrites;
    final ExecutorService rewriting = Executors.newVirtualThreadPerTaskExecutor();
    final Protections protections;
    final Remotes remotes;
    final Tiers tiers;
    final KeyStore keys;
    final RootKeyWatch rootKeys;

    /** The reason why requests cannot be served now; empty if they can. */
    final Supplier<Optional<String>> readiness;

    private final ChunkStores stores;

    StoreLayer(Gateway.Settings settings, Gateway.Dependencies dependencies) {
        InstantSource clock = dependencies.clock();
        stores = dependencies.stores();
        metadata =
                new MetadataService(dependencies.metadata(), clock, dependencies.random(), settings.metadataDeadline());
        maps = new ClusterMapCache(metadata, clock, dependencies.map());
        remotes = new Remotes(
                metadata,
                dependencies.sealer().sealer(),
                dependencies.outbound().configured());
        tiers = new Tiers(
                metadata,
                maps,
                S3TierBucket.at(remotes, settings.locks(), clock),
                dependencies.random(),
                Ticker.SYSTEM);
        places = new ChunkPlaces(
                maps,
                dependencies.stores(),
                new MemberHealth(Ticker.SYSTEM),
                dependencies.repairs(),
                settings.location(),
                new MetricSet(),
                tiers.reads());
        DegradedWrites degraded = new DegradedWrites(metadata);

        reader = new ObjectReader(metadata, places, dependencies.buffers());
        writer = new ObjectWriter(
                places, reader, degraded, metadata.idClock(), dependencies.random(), settings.writes());
        coder = writer.standInCoder(metadata);
        buckets = new BucketCache(metadata, clock);
        documents = new BucketDocuments(metadata, buckets);
        keys = new KeyStore(
                metadata, dependencies.roots(), settings.encryption().region(), clock, dependencies.secrets());
        readiness = () -> dependencies.readiness().get().or(keys.takeover()::notReady);
        objects = new ObjectService(
                metadata,
                reader,
                writer,
                tiers.classes(),
                new ObjectService.Rules(settings.locks(), documents, keys),
                dependencies.random());
        bucketService = new BucketService(metadata, buckets);
        rewrites = new Rewrites(metadata, maps, bucketService, writer, tiers, keys, settings.locks(), rewriting, clock);
        protections = new Protections(
                metadata,
                maps,
                settings.writes().defaultPolicy(),
                settings.patience().volumes());
        rootKeys = new RootKeyWatch(dependencies.roots(), Ticker.SYSTEM);
    }

    /** Returns the report of a node on its disks; empty if it does not answer. */
    Optional<List<DiskStatus>> disksOf(NodeId node) {
        try {
            Optional<ChunkStore> chunks = stores.of(node);
            return chunks.isPresent() ? Optional.of(chunks.get().disks()) : Optional.empty();
        } catch (ChunkException e) {
            return Optional.empty();
        }
    }
}
