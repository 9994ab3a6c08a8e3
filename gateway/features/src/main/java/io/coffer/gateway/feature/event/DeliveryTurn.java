package io.coffer.gateway.feature.event;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangesPage;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.event.sender.EventMessage;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.EventTargets;
import io.coffer.gateway.feature.event.sender.PauseRequestedException;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers the waiting entries of one log to one target, for a few seconds and the time of its last messages. Used once. */
final class DeliveryTurn {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryTurn.class);

    /** Messages that are under way at a time. The events of one key always take the same shard. */
    private static final int SHARDS = 8;

    /** A shard begins only its first message later than this, so that other buckets get their turns. */
    private static final Duration LENGTH = Duration.ofSeconds(5);

    private final Dependencies dependencies;
    private final Turn turn;
    private final BucketId bucket;
    private final TargetId targetId;
    private final long endNanos = System.nanoTime() + LENGTH.toNanos();
    private final AtomicReference<String> failure = new AtomicReference<>("");

    /** The longest pause that the target has asked for. */
    private final LongAccumulator pauseMillis = new LongAccumulator(Math::max, 0);

    record Dependencies(
            MetadataService metadata,
            EventTargets targets,
            EventRights rights,
            TargetConnections connections,
            EventCounts counts,
            ShardMarks marks,
            ExecutorService threads) {}

    DeliveryTurn(Dependencies dependencies, Turn turn, TargetId targetId) {
        this.dependencies = dependencies;
        this.turn = turn;
        this.bucket = turn.bucket();
        this.targetId = targetId;
    }

    /** A refusal means that the cursor is gone, or belongs to another gateway. */
    void run() throws RefusedException, RequestException, InterruptedException, ExecutionException {
        ChangeCursor cursor = advance(0);
        boolean wasFailing = cursor.failures() > 0;
        Map<Integer, ShardMarks.Mark> marks = dependencies.marks().take(turn, cursor);
        while (!isOver()) {
            ChangesPage page = turn.read(cursor.position());
            if (page.last() == cursor.position()) {
                return;
            }
            cursor = advance(deliver(page, cursor, marks));
        }
        dependencies.marks().keep(turn, cursor, marks);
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
        return turn.advance(position, failure(), Duration.ofMillis(pauseMillis.get()));
    }

    /** Returns the position up to which the target has acknowledged everything that was not set aside. */
    private long deliver(ChangesPage page, ChangeCursor cursor, Map<Integer, ShardMarks.Mark> marks)
            throws RefusedException, RequestException, InterruptedException, ExecutionException {
        long position = cursor.position();
        EventRules rules = EventRules.decode(page.definition());
        EventTarget target = dependencies
                .targets()
                .find(targetId)
                .filter(found -> found.isOpenTo(rules.owner()))
                .orElse(null);
        if (target == null) {
            failure.set("the target was removed, or the bucket's account may no longer use it");
            return position;
        }
        String stop = dependencies.rights().stop(bucket, targetId, rules.owner(), rules.author());
        if (!stop.isEmpty()) {
            failure.set(stop);
            return position;
        }
        if (RefusalCheck.isDue(target, cursor)) {
            // The check may repeat an earlier event of a key, which the later ones must then follow.
            marks.clear();
            try {
                return new RefusalCheck(dependencies, turn, target, cursor).run(page);
            } catch (IOException e) {
                fail(e);
                return position;
            }
        }
        long lost = page.first() - 1 - position;
        if (lost > 0) {
            EventMessage notice = EventJson.loss(
                    bucket,
                    turn.group(),
                    rules,
                    position + 1,
                    page.first() - 1,
                    dependencies.metadata().dateClock().millis());
            if (!LeasedWork.<Boolean>run(turn, dependencies.threads(), List.of(() -> send(target, notice)))
                    .getFirst()) {
                return position;
            }
            countLoss(dependencies, target, rules, lost);
        }
        Map<Integer, List<Integer>> shards = IntStream.range(0, page.changes().size())
                .boxed()
                .collect(Collectors.groupingBy(
                        index -> Math.floorMod(page.changes().get(index).key().hashCode(), SHARDS)));
        List<Callable<Integer>> work = new ArrayList<>();
        String cluster = dependencies.metadata().clusterId();
        Function<EventRules.Event, EventMessage> messages =
                event -> EventJson.message(cluster, bucket, rules, event, target);
        ChangesPage disclosed = dependencies.rights().disclosed(bucket, target, page);
        shards.forEach((shard, indexes) ->
                work.add(() -> deliverShard(disclosed, new Shard(shard, indexes, marks), rules, target, messages)));
        int delivered = LeasedWork.run(turn, dependencies.threads(), work).stream()
                .reduce(page.changes().size(), Math::min);
        return page.first() + delivered - 1;
    }

    static void countLoss(Dependencies dependencies, EventTarget target, EventRules rules, long lost) {
        LOG.error(
                "the target {} has missed {} changes of bucket {}, because the change log was full or too old",
                target.id().name(),
                lost,
                rules.bucket());
        dependencies.counts().lost.add(lost);
    }

    /** @param indexes those of its entries in the page */
    private record Shard(int number, List<Integer> indexes, Map<Integer, ShardMarks.Mark> marks) {}

    /** Returns the index of the first entry that it has not delivered. */
    private int deliverShard(
            ChangesPage page,
            Shard shard,
            EventRules rules,
            EventTarget target,
            Function<EventRules.Event, EventMessage> messages) {
        ShardMarks.Mark earlier = shard.marks().get(shard.number());
        boolean begun = false;
        for (int index : shard.indexes()) {
            ObjectChange change = page.changes().get(index);
            long number = page.first() + index;
            Optional<EventRules.Event> event = rules.select(change, target.format());
            if (event.isPresent() && (earlier == null || !earlier.covers(number, change.tick()))) {
                if (begun && isOver() || !send(target, messages.apply(event.get()))) {
                    return index;
                }
                begun = true;
                shard.marks().put(shard.number(), new ShardMarks.Mark(number, change.tick()));
                dependencies.counts().delivered.increment();
            }
        }
        return page.changes().size();
    }

    private boolean send(EventTarget target, EventMessage message) {
        try {
            dependencies.connections().send(target, message);
            return true;
        } catch (IOException e) {
            dependencies.counts().failed.increment();
            fail(e);
            return false;
        }
    }

    private void fail(IOException cause) {
        if (cause instanceof PauseRequestedException request) {
            pauseMillis.accumulate(request.pause().toMillis());
            failure.set(String.valueOf(cause.getMessage()));
        } else {
            failure.compareAndSet("", String.valueOf(cause.getMessage()));
        }
    }
}
