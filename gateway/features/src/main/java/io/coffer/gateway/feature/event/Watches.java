package io.coffer.gateway.feature.event;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.ChangesPage;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.access.work.Need;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.NotificationConfiguration;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Streams the events of a bucket to a client, as MinIO's {@code mc watch} expects them. Thread-safe. */
public final class Watches {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PING = Duration.ofSeconds(5);

    /** The client then connects again, perhaps to another gateway. */
    private static final Duration LIFETIME = Duration.ofMinutes(15);

    private static final String NO_EVENTS = "{\"Records\":null}\n";

    private final MetadataService metadata;
    private final BucketService buckets;
    private final ChangeLogs logs;
    private final FairShares shares;
    private final WorkRights rights;
    private volatile boolean ended;

    Watches(MetadataService metadata, BucketService buckets, ChangeLogs logs, FairShares shares, WorkRights rights) {
        this.shares = shares;
        this.metadata = metadata;
        this.buckets = buckets;
        this.logs = logs;
        this.rights = rights;
    }

    /**
     * The body has a line of JSON for each later change. Its cursors end by themselves.
     *
     * @param attributed whether the events name the principal and the address of each writer
     * @param needs those of the watch, for the bucket as it is then. They are checked before each line, and the watch ends without them
     */
    public S3Response.Body open(
            Bucket bucket, NotificationConfiguration.Rule rule, boolean attributed, Function<Bucket, List<Need>> needs)
            throws RequestException {
        buckets.settle(
                bucket.settings().hasChangeLog()
                        ? bucket
                        : buckets.change(
                                bucket,
                                DocumentKind.SUBSCRIPTIONS,
                                before -> Objects.requireNonNullElse(before, Subscription.encode(List.of()))));
        String consumer = "watch:" + UUID.randomUUID();
        Map<GroupId, Long> positions = new LinkedHashMap<>();
        try {
            renew(bucket, consumer, positions);
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.ENTITY_IN_USE
                    ? new RequestException(RequestError.SLOW_DOWN, "Too many clients watch this bucket.")
                    : Refusals.toS3(e);
        }
        EventRules rules = EventRules.of(bucket, List.of(new EventRules.Placed(0, rule)));
        String cluster = metadata.clusterId();
        // A watch needs no right to read objects, so it must not show their metadata.
        Function<ObjectChange, String> lines = change -> rules.select(
                        (attributed ? change : change.withoutCaller()).withoutAttributes(), EventTarget.Format.MINIO)
                .map(event -> EventJson.watched(cluster, rules, event) + "\n")
                .orElse("");
        return sink -> {
            try {
                stream(bucket, consumer, positions, lines, needs, sink);
            } catch (RefusedException | RequestException e) {
                throw new IOException("the watch has ended", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        };
    }

    /** Ends all watches, which would otherwise delay the stop of their server. */
    public void end() {
        ended = true;
    }

    /** Also follows the groups that have forked. Each has a copy of the cursor as it was last renewed, so a few events may come twice. */
    private void renew(Bucket bucket, String consumer, Map<GroupId, Long> positions)
            throws RefusedException, RequestException {
        Map<Partition, ChangeCursor> cursors = logs.inEachPartition(
                bucket,
                partition -> metadata.submit(
                        partition.group(),
                        new ChangeCommand.WatchChanges(
                                bucket.id(), consumer, positions.getOrDefault(partition.group(), 0L))));
        positions.clear();
        cursors.forEach((partition, cursor) -> positions.put(partition.group(), cursor.position()));
    }

    /** Null if the partition has moved to another group. */
    private @Nullable ChangesPage read(Bucket bucket, String consumer, GroupId group, long after)
            throws RefusedException, RequestException {
        try {
            return metadata.query(group, new ChangeQuery.ReadChanges(bucket.id(), consumer, after));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_ENTITY
                    && metadata.again(bucket).partitionIn(group).isEmpty()) {
                return null;
            }
            throw e;
        }
    }

    /** The lines for the changes up to a position, with the memory that they hold until the client has taken them. */
    private record Batch(ByteBuffer lines, long last, MemoryLease memory) {
        void writeTo(ResponseSink sink) throws IOException {
            try (memory) {
                if (lines.hasRemaining()) {
                    sink.write(lines);
                    sink.flush();
                    sink.awaitTaken(() -> 0);
                }
            }
        }
    }

    /** Null as for {@link #read}. While the bucket's tenant has no turn or no memory left, the batch is empty and the changes stay in the log. */
    private @Nullable Batch next(
            Bucket bucket,
            String consumer,
            GroupId group,
            long after,
            Function<ObjectChange, String> lines,
            Function<Bucket, List<Need>> needs)
            throws RefusedException, RequestException {
        Party party = shares.owners().partyOf(bucket.owner());
        try (Turns.Turn _ = shares.listings().enter(party)) {
            ChangesPage page = read(bucket, consumer, group, after);
            if (page == null) {
                return null;
            }
            byte[] bytes = page.changes().stream()
                    .map(lines)
                    .collect(Collectors.joining())
                    .getBytes(StandardCharsets.UTF_8);
            if (bytes.length > 0) {
                requireRights(bucket, needs);
            }
            return new Batch(
                    ByteBuffer.wrap(bytes), page.last(), shares.answers().hold(party, bytes.length));
        } catch (RequestException e) {
            if (e.error() != RequestError.SLOW_DOWN) {
                throw e;
            }
            return new Batch(ByteBuffer.allocate(0), after, MemoryLease.NONE);
        }
    }

    private void stream(
            Bucket bucket,
            String consumer,
            Map<GroupId, Long> positions,
            Function<ObjectChange, String> lines,
            Function<Bucket, List<Need>> needs,
            ResponseSink sink)
            throws RefusedException, RequestException, IOException, InterruptedException {
        long began = System.nanoTime();
        long pinged = began;
        write(sink, NO_EVENTS);
        while (!ended && System.nanoTime() - began < LIFETIME.toNanos()) {
            boolean idle = true;
            boolean moved = false;
            for (Map.Entry<GroupId, Long> position : positions.entrySet()) {
                Batch page = next(bucket, consumer, position.getKey(), position.getValue(), lines, needs);
                if (page == null) {
                    moved = true;
                } else {
                    page.writeTo(sink);
                    idle &= page.last() == position.getValue();
                    position.setValue(page.last());
                }
            }
            if (moved || System.nanoTime() - pinged >= PING.toNanos()) {
                pinged = System.nanoTime();
                requireRights(bucket, needs);
                write(sink, NO_EVENTS);
                renew(bucket, consumer, positions);
            }
            if (idle) {
                Thread.sleep(POLL);
            }
        }
        sink.finish();
    }

    private void requireRights(Bucket bucket, Function<Bucket, List<Need>> needs) throws RequestException {
        rights.require(
                bucket.owner(), null, needs.apply(buckets.find(bucket.id()).orElse(bucket)));
    }

    private static void write(ResponseSink sink, String lines) throws IOException {
        sink.write(StandardCharsets.UTF_8.encode(lines));
        sink.flush();
    }
}
