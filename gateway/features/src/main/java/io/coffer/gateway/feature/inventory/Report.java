package io.coffer.gateway.feature.inventory;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.bucket.SnapshotListing;
import io.coffer.gateway.store.object.IncomingBody;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.WriteEncryption;
import io.coffer.gateway.store.payload.BytesBody;
import io.coffer.gateway.store.payload.ExpectedDigests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One attempt at a report. It claims the inventory, writes the data files, and publishes the manifest only when all of them are stored and the
 * claim still holds. The stored inventory stays due until the end, so whoever finds it after a kill begins again. Used by one thread.
 */
final class Report implements AutoCloseable {
    /** Another gateway takes a report over if it has not been renewed for this long. */
    static final Duration LEASE = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(Report.class);

    private final Context context;
    private final Inventories.Dependencies dependencies;
    private final Bucket source;
    private final Inventory claimed;
    private final Inventory.Attempt attempt;
    private final long begunMillis;
    private final ReportKeys keys;
    private final SnapshotListing listing;
    private final ArrayNode files = JsonMapper.shared().createArrayNode();
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();

    /** An earlier attempt whose files are still to be deleted. */
    private final Inventory.@Nullable Attempt abandoned;

    private @Nullable ReportRows columns;
    private @Nullable GZIPOutputStream gzip;
    private long renewedMillis;
    private boolean publishing;
    private long rows;
    private long bytes;

    /**
     * @param gateway the id of this gateway
     * @param fileBytes the compressed size at which a data file is complete
     */
    record Context(
            Inventories.Dependencies dependencies,
            StoredInventories stored,
            Destinations destinations,
            String gateway,
            int fileBytes) {}

    /** Claims an inventory. NoSuchConfiguration if it has changed since it was found to be due. */
    Report(Context context, Bucket bucket, Inventory due) throws RequestException {
        this.context = context;
        dependencies = context.dependencies();
        claimed = due;
        abandoned = due.attempt();
        begunMillis = dependencies.clock().millis();
        renewedMillis = begunMillis;
        Inventory.Attempt own = new Inventory.Attempt(
                dependencies.random().get().nextLong(), context.gateway(), begunMillis + LEASE.toMillis(), false);
        attempt = own;
        source = context.stored()
                .change(
                        bucket,
                        due.configuration().id(),
                        now -> StoredInventories.require(bucket, due.equals(now) ? now : null)
                                .with(own));
        keys = ReportKeys.of(source, due.configuration());
        listing = new SnapshotListing(
                dependencies.metadata(),
                dependencies.maps(),
                source,
                due.configuration().listedPrefix(),
                own.seed());
    }

    boolean isOf(Bucket bucket, Inventory inventory) {
        return source.id().equals(bucket.id())
                && claimed.configuration().id().equals(inventory.configuration().id());
    }

    /** Lists one page, and returns whether the report is complete. NoSuchConfiguration if it is no longer wanted from this attempt. */
    boolean step(LongAdder listed) throws RequestException, IOException {
        if (columns == null) {
            Bucket target = context.destinations().require(source, claimed);
            if (abandoned != null && !abandoned.publishing()) {
                deleteFiles(target, abandoned.seed());
            }
            dependencies.objects().lookup().requireAllKnown(source);
            columns = new ReportRows(dependencies, source, claimed.configuration());
        }
        if (dependencies.clock().millis() - renewedMillis > LEASE.toMillis() / 4) {
            renew();
        }
        StringBuilder lines = new StringBuilder();
        for (ObjectVersion version : listing.next()) {
            listed.increment();
            if (columns.includes(version)) {
                columns.append(version, lines);
                rows++;
            }
        }
        if (!lines.isEmpty()) {
            gzip = gzip == null ? new GZIPOutputStream(file) : gzip;
            gzip.write(lines.toString().getBytes(StandardCharsets.UTF_8));
        }
        if (gzip != null && (file.size() >= context.fileBytes() || !listing.hasNext())) {
            gzip.close();
            gzip = null;
            storeFile();
        }
        if (!listing.hasNext()) {
            publish(columns.schema());
        }
        return !listing.hasNext();
    }

    private void storeFile() throws RequestException, IOException {
        renew();
        byte[] content = file.toByteArray();
        file.reset();
        String key = keys.data(attempt.seed(), files.size());
        put(context.destinations().require(source, claimed), key, "application/x-gzip", content);
        files.addObject().put("key", key).put("size", content.length).put("MD5checksum", md5(content));
        bytes += content.length;
    }

    /** Readers wait for {@code manifest.checksum}, so it comes last. */
    private void publish(String schema) throws RequestException, IOException {
        Bucket target = context.destinations().require(source, claimed);
        publishing = true;
        long minute = update(own ->
                        own.publishing(attempt.until(dependencies.clock().millis() + LEASE.toMillis()), begunMillis))
                .folderMinute();
        String links = files.valueStream()
                .map(one -> "s3://" + target.name() + "/" + one.path("key").asString() + "\n")
                .collect(Collectors.joining());
        put(target, keys.symlink(minute), "text/plain", links.getBytes(StandardCharsets.UTF_8));
        ObjectNode json = JsonMapper.shared()
                .createObjectNode()
                .put("sourceBucket", source.name())
                .put("destinationBucket", "arn:aws:s3:::" + target.name())
                .put("version", "2016-11-30")
                .put("creationTimestamp", Long.toString(begunMillis))
                .put("fileFormat", "CSV")
                .put("fileSchema", schema)
                .set("files", files);
        byte[] manifest = json.toPrettyString().getBytes(StandardCharsets.UTF_8);
        put(target, keys.manifest(minute), "application/json", manifest);
        put(target, keys.checksum(minute), "text/plain", (md5(manifest) + "\n").getBytes(StandardCharsets.US_ASCII));
        Inventory.Result result =
                new Inventory.Result(begunMillis, dependencies.clock().millis(), rows, bytes, keys.manifest(minute));
        update(own -> own.completed(result, claimed.orderedMillis()));
    }

    private void put(Bucket target, String key, String type, byte[] content) throws RequestException, IOException {
        WriteEncryption encryption =
                context.destinations().encryption(claimed.configuration(), claimed.route(), target);
        ObjectAttributes attributes = new ObjectAttributes(Map.of("content-type", type), Map.of());
        dependencies
                .objects()
                .put(
                        new NewObject(
                                target,
                                key,
                                target.owner(),
                                attributes,
                                encryption,
                                WriteCondition.NONE,
                                Switches.DEFAULT),
                        new IncomingBody(new BytesBody(content), ExpectedDigests.NONE));
    }

    private static String md5(byte[] content) {
        return HexFormat.of().formatHex(ChecksumAlgorithm.MD5.digest(content));
    }

    private void renew() throws RequestException {
        renewedMillis = dependencies.clock().millis();
        update(own -> own.with(attempt.until(renewedMillis + LEASE.toMillis())));
    }

    /** Changes the stored inventory as long as this attempt has the claim, and returns the result. */
    private Inventory update(UnaryOperator<Inventory> change) throws RequestException {
        AtomicReference<Inventory> changed = new AtomicReference<>(claimed);
        context.stored().change(source, claimed.configuration().id(), now -> {
            changed.set(change.apply(
                    StoredInventories.require(source, now != null && now.belongsTo(attempt.seed()) ? now : null)));
            return changed.get();
        });
        return Objects.requireNonNull(changed.get());
    }

    /**
     * Stores the failure and deletes the files. Any step that fails now is left to the next attempt.
     *
     * @return whether the failure was stored, which it is not if the inventory has been changed or deleted
     */
    boolean fail(String why) {
        boolean stored = false;
        try {
            update(own -> own.failed(why, dependencies.clock().millis()));
            stored = true;
            LOG.warn(
                    "the inventory {} of {} has failed: {}",
                    claimed.configuration().id(),
                    source.qualifiedName(),
                    why);
        } catch (RequestException e) {
            LOG.debug("cannot record the failure of an inventory of {}: {}", source.qualifiedName(), e.getMessage());
        }
        try {
            if (!publishing && columns != null) {
                deleteFiles(context.destinations().require(source, claimed), attempt.seed());
            }
        } catch (RequestException e) {
            LOG.debug("cannot delete the files of an inventory of {}: {}", source.qualifiedName(), e.getMessage());
        }
        return stored;
    }

    /** Deletes the last file first, so that an interruption leaves no gap. Locked files stay. */
    private void deleteFiles(Bucket target, long seed) throws RequestException {
        List<DeleteTarget> found = new ArrayList<>();
        while (true) {
            ObjectVersion version =
                    dependencies.objects().lookup().find(target, keys.data(seed, found.size()), VersionSelector.LATEST);
            if (version == null || version.deleteMarker()) {
                break;
            }
            found.add(new DeleteTarget(
                    version.key(), new VersionSelector.Exact(version.version()), WriteCondition.NONE, -1, -1, false));
        }
        dependencies.objects().deleteAll(target, found.reversed());
    }

    @Override
    public void close() {
        listing.close();
    }
}
