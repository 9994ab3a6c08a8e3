package io.coffer.gateway.feature.event;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangesPage;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.event.sender.EventMessage;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.EventTargets;
import io.coffer.gateway.feature.event.sender.TargetConnections;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.store.change.Turn;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers the waiting entries of one log to one target, for a few seconds at most. Used once. */
final class DeliveryTurn {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryTurn.class);

    /** Messages that are under way at a time. The events of one key always take the same lane. */
    private static final int LANES = 8;

    /** A lane begins only its first message later than this, so that the turn ends within the lease. */
    private static final Duration LENGTH = Duration.ofSeconds(5);

    private final Parts parts;
    private final Turn turn;
    private final BucketId bucket;
    private final TargetId targetId;
    private final long endNanos = System.nanoTime() + LENGTH.toNanos();
    private final AtomicReference<String> failure = new AtomicReference<>("");

    record Parts(
            MetadataService metadata,
            EventTargets targets,
            EventRights rights,
            TargetConnections connections,
            EventCounts counts,
            ExecutorService threads) {}

    DeliveryTurn(Parts parts, Turn turn, TargetId targetId) {
        this.parts = parts;
        this.turn = turn;
        this.bucket = turn.bucket();
        this.targetId = targetId;
    }

    /** A refusal means that the cursor is gone, or belongs to another gateway. */
    void run() throws RefusedException, RequestException, InterruptedException, ExecutionException {
        ChangeCursor cursor = advance(0);
        boolean wasFailing = cursor.failures() > 0;
        while (!isOver()) {
            ChangesPage page = turn.read(cursor.position());
            if (page.last() == cursor.position()) {
                return;
            }
            cursor = advance(deliver(page, cursor));
        }
        if (!failure().isEmpty() && !wasFailing) {
            LOG.warn(
                    "events wait for the target {}: {}; 'coffer admin event backlog' lists them",
                    targetId.name(),
                    failure());
        }
    }

    private boolean isOver() {
        return !failure().isEmpty() || System.nanoTime() - endNanos >= 0;
    }

    private String failure() {
        return Objects.requireNonNull(failure.get());
    }

    private ChangeCursor advance(long position) throws RefusedException, RequestException {
        return turn.advance(position, failure());
    }

    /** Returns the position up to which the target has acknowledged everything that was not set aside. */
    private long deliver(ChangesPage page, ChangeCursor cursor)
            throws RefusedException, RequestException, InterruptedException, ExecutionException {
        long position = cursor.position();
        EventRules rules = EventRules.decode(page.definition());
        EventTarget target = parts.targets()
                .find(targetId)
                .filter(found -> found.isOpenTo(rules.owner()))
                .orElse(null);
        if (target == null) {
            failure.set("the target was removed, or the bucket's account may no longer use it");
            return position;
        }
        String stop = parts.rights().stop(bucket, targetId, rules.owner(), rules.author());
        if (!stop.isEmpty()) {
            failure.set(stop);
            return position;
        }
        if (RefusalCheck.isDue(target, cursor)) {
            try {
                return new RefusalCheck(parts, turn, target, cursor).run(page);
            } catch (IOException e) {
                failure.set(String.valueOf(e.getMessage()));
                return position;
            }
        }
        long lost = page.first() - 1 - position;
        if (lost > 0) {
            if (!send(
                    target,
                    EventJson.loss(
                            bucket,
                            turn.group(),
                            rules,
                            position + 1,
                            page.first() - 1,
                            parts.metadata().idClock().millis()))) {
                return position;
            }
            countLoss(parts, target, rules, lost);
        }
        Map<Integer, List<Integer>> lanes = IntStream.range(0, page.changes().size())
                .boxed()
                .collect(Collectors.groupingBy(
                        index -> Math.floorMod(page.changes().get(index).key().hashCode(), LANES)));
        List<Callable<Integer>> work = new ArrayList<>();
        lanes.values().forEach(lane -> work.add(() -> deliverLane(page, lane, rules, target)));
        int delivered = page.changes().size();
        for (Future<Integer> lane : parts.threads().invokeAll(work)) {
            delivered = Math.min(delivered, lane.get());
        }
        return page.first() + delivered - 1;
    }

    static void countLoss(Parts parts, EventTarget target, EventRules rules, long lost) {
        LOG.error(
                "the target {} has missed {} changes of bucket {}, because the change log was full or too old",
                target.id().name(),
                lost,
                rules.bucket());
        parts.counts().lost.add(lost);
    }

    /** Returns the index of the first entry that it has not delivered. */
    private int deliverLane(ChangesPage page, List<Integer> lane, EventRules rules, EventTarget target) {
        boolean begun = false;
        for (int index : lane) {
            Optional<EventRules.Event> event = rules.select(page.changes().get(index), target.format());
            if (event.isPresent()) {
                if (begun && isOver() || !send(target, EventJson.message(bucket, rules, event.get(), target))) {
                    return index;
                }
                begun = true;
                parts.counts().delivered.increment();
            }
        }
        return page.changes().size();
    }

    private boolean send(EventTarget target, EventMessage message) {
        try {
            parts.connections().send(target, message);
            return true;
        } catch (IOException e) {
            parts.counts().failed.increment();
            failure.compareAndSet("", String.valueOf(e.getMessage()));
            return false;
        }
    }
}
