package io.coffer.gateway.feature.inventory;

import io.coffer.common.id.NodeId;
import io.coffer.common.job.Scheduler;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.xml.InventoryConfiguration;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.object.ObjectService;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Reads and changes the inventories of buckets, and starts the job that makes their reports. Thread-safe. */
public final class Inventories implements Measured {
    private static final int FILE_BYTES = (int) HeapShare.INVENTORY_FILE.bytes();

    private final InventoryCounts counts = new InventoryCounts();
    private final Dependencies dependencies;
    private final StoredInventories stored;
    private final Destinations destinations;
    private volatile @Nullable Reports reports;

    /** @param random a source for the calling thread */
    public record Dependencies(
            MetadataService metadata,
            ClusterMapCache maps,
            BucketDocuments documents,
            BucketService buckets,
            ObjectService objects,
            ResourceFacts facts,
            AccessCheck access,
            WorkRights rights,
            ObjectEncryption encryption,
            SwitchSource switches,
            Lifecycles lifecycle,
            InstantSource clock,
            Supplier<RandomGenerator> random) {}

    /** Finds the lifecycle rules of a bucket; null if it has none. */
    @FunctionalInterface
    public interface Lifecycles {
        @Nullable
        LifecycleRules of(Bucket bucket) throws RequestException;
    }

    public Inventories(Dependencies dependencies) {
        this.dependencies = dependencies;
        stored = new StoredInventories(dependencies.documents(), dependencies.buckets());
        destinations = new Destinations(dependencies);
    }

    /** By their ids. */
    public List<Inventory> of(Bucket bucket) throws RequestException {
        return stored.of(bucket);
    }

    /** NoSuchConfiguration if there is none. */
    public Inventory require(Bucket bucket, String id) throws RequestException {
        return StoredInventories.require(
                bucket,
                of(bucket).stream()
                        .filter(one -> one.configuration().id().equals(id))
                        .findFirst()
                        .orElse(null));
    }

    /** The revision of the configurations of all inventories of a bucket. Reports do not change it. */
    public static String revisionOf(List<Inventory> all) {
        return Revisions.of(InventoryConfiguration.toXml(
                all.stream().map(Inventory::configuration).toList()));
    }

    /** Adds or replaces an inventory, if the request's sender may, and returns the new revision. The first report of a new one is due at once. */
    public String put(Bucket bucket, InventoryConfiguration asked, Request request) throws RequestException {
        return put(bucket, asked, destinations.accept(bucket, asked, request), ExpectedRevision.of(request.headers()));
    }

    String put(Bucket bucket, InventoryConfiguration asked, Inventory.Route route, ExpectedRevision expected)
            throws RequestException {
        String revision = stored.configure(
                bucket,
                asked.id(),
                expected,
                before -> before == null
                        ? Inventory.of(asked, route, dependencies.clock().millis())
                        : before.reconfigured(asked, route));
        wake();
        return revision;
    }

    /** Returns the new revision. The reports that were made stay. NoSuchConfiguration if there is no such inventory. */
    public String remove(Bucket bucket, String id, ExpectedRevision expected) throws RequestException {
        return stored.configure(bucket, id, expected, before -> {
            StoredInventories.require(bucket, before);
            return null;
        });
    }

    /** Makes a report due that shows the bucket as it is now or later. NoSuchConfiguration, and InvalidBucketState if it is disabled. */
    public void order(Bucket bucket, String id) throws RequestException {
        stored.change(bucket, id, before -> {
            Inventory found = StoredInventories.require(bucket, before);
            if (!found.configuration().enabled()) {
                throw new RequestException(RequestError.INVALID_BUCKET_STATE, "The inventory is disabled.");
            }
            return found.ordered(dependencies.clock().millis());
        });
        wake();
    }

    private void wake() {
        Reports started = reports;
        if (started != null) {
            started.wake();
        }
    }

    public AutoCloseable start(Scheduler scheduler, NodeId self, WorkAssignment.Source share) {
        Reports started = reports(self.toString(), share, FILE_BYTES);
        reports = started;
        Scheduler.Running job = scheduler.start(started.job());
        return () -> {
            try (started) {
                job.close();
            }
        };
    }

    Reports reports(String gateway, WorkAssignment.Source share, int fileBytes) {
        return new Reports(new Report.Context(dependencies, stored, destinations, gateway, fileBytes), counts, share);
    }

    @Override
    public MetricSet metrics() {
        return counts.metrics();
    }
}
