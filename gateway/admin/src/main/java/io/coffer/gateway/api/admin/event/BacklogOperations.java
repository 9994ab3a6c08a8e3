package io.coffer.gateway.api.admin.event;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeTotals;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.event.BucketEvents;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.store.change.ChangeLogs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The waiting events in the admin API. Thread-safe. */
public final class BacklogOperations {
    private static final long MIN_BYTES = 64 << 10;

    private final ChangeLogs logs;
    private final NamedBuckets buckets;

    public record EventBacklog(
            @Meaning("Its name, or its id if it has been deleted.")
            String bucket,

            String target,

            @Meaning("The changes that the target has not acknowledged, including those that its rules will omit.")
            long waiting,

            @Meaning("The changes that were dropped, and of which the target has not been told yet.")
            long lost,

            @Meaning(
                    "The events that the target has always refused, and that are kept until they are resent or discarded.")
            long setAside,

            @Meaning("The time of the oldest waiting change; empty for none.")
            String oldest,

            @Meaning("The time of the last progress; empty for never.")
            String delivered,

            @Meaning("The cause of the last failure; empty after a success.")
            String failure) {}

    public record EventBacklogs(
            @Meaning("The size of the change logs in the fullest metadata group.")
            long bytes,

            @Meaning("The limit of each group.") long maxBytes,
            List<EventBacklog> backlogs) {}

    private record Subscriber(BucketId bucket, String consumer) {}

    BacklogOperations(AdminDependencies dependencies, AdminScopeCheck reach, BucketEvents events) {
        this.logs = events.logs();
        this.buckets = new NamedBuckets(dependencies, reach);
    }

    EventBacklogs ofCluster(AdminRequest request) throws RefusedException, RequestException {
        Map<Subscriber, ChangeLogsReply.Consumer> sums = new HashMap<>();
        List<ChangeTotals> totals = new ArrayList<>();
        for (GroupId group : logs.groups()) {
            totals.add(logs.visit(
                    group,
                    Long.MAX_VALUE,
                    log -> log.consumers().stream()
                            .filter(one -> (one.isBehind() || one.setAside() > 0) && isOfEvents(one))
                            .forEach(one -> sums.merge(
                                    new Subscriber(log.bucket(), one.cursor().consumer()), one, ChangeLogs::sum))));
        }
        List<Map.Entry<Subscriber, ChangeLogsReply.Consumer>> found = new ArrayList<>(sums.entrySet());
        found.sort(Comparator.comparingLong(one -> one.getValue().oldestMillis()));
        List<EventBacklog> backlogs = new ArrayList<>();
        for (Map.Entry<Subscriber, ChangeLogsReply.Consumer> one :
                found.subList(0, Math.min(found.size(), AdminRequest.MAX_LIMIT))) {
            BucketId bucket = one.getKey().bucket();
            backlogs.add(listed(
                    logs.bucket(bucket).map(Bucket::qualifiedName).orElse("(deleted bucket " + bucket.value() + ")"),
                    one.getValue(),
                    true));
        }
        return new EventBacklogs(
                totals.stream().mapToLong(ChangeTotals::bytes).max().orElse(0),
                totals.stream().mapToLong(ChangeTotals::maxBytes).min().orElse(ChangeTotals.EMPTY.maxBytes()),
                backlogs);
    }

    Page<EventBacklog> ofBucket(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = buckets.allowed(request);
        return Page.all(logs.consumers(bucket).stream()
                .filter(BacklogOperations::isOfEvents)
                .map(one -> listed(
                        bucket.qualifiedName(), one, request.caller().operator().isOfCluster()))
                .toList());
    }

    private static boolean isOfEvents(ChangeLogsReply.Consumer consumer) {
        return TargetId.ofConsumer(consumer.cursor().consumer()).isPresent();
    }

    private static EventBacklog listed(String bucket, ChangeLogsReply.Consumer consumer, boolean operator) {
        ChangeCursor cursor = consumer.cursor();
        TargetId target = TargetId.ofConsumer(cursor.consumer()).orElseThrow();
        return new EventBacklog(
                bucket,
                target.name(),
                consumer.waiting(),
                consumer.lost(),
                consumer.setAside(),
                time(consumer.oldestMillis()),
                time(cursor.deliveredMillis()),
                target.failureFor(operator, cursor.failure()));
    }

    private static String time(long millis) {
        return millis == 0 ? "" : Times.text(millis);
    }

    void limit(AdminRequest request) throws AdminException, RefusedException, RequestException {
        long maxBytes = request.amount("maxBytes", 0);
        if (maxBytes < MIN_BYTES) {
            throw AdminException.invalid("the limit must be at least " + MIN_BYTES + " bytes");
        }
        logs.limit(maxBytes);
    }
}
