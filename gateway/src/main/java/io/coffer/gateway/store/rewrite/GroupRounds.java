package io.coffer.gateway.store.rewrite;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GatewayShare;
import io.coffer.gateway.store.metadata.GroupRotation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongPredicate;

/** Goes through a queue in each bucket group, a page at a time. A failure holds up nothing else, and is thrown when the round ends. Used by one thread. */
final class GroupRounds implements Step {

    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(2);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    /** Without a class, only the remains of a removed one can be queued. */
    private static final Duration BETWEEN_ROUNDS_WITHOUT_CLASSES = Duration.ofSeconds(30);

    final GroupRotation rotation = new GroupRotation();

    private final Rewrites rewrites;
    private final GatewayShare.Source share;
    private final Queue queue;
    private final Deque<Job.Pass> round = new ArrayDeque<>();

    private String problem = "";
    private boolean hasFailed;
    private boolean hasClasses = true;
    private long lastRoundMillis;

    /** Begins the work on the queue of a group. */
    @FunctionalInterface
    interface Queue {
        void begin(GroupId group, LongPredicate isMine) throws RefusedException, RequestException;
    }

    GroupRounds(Rewrites rewrites, GatewayShare.Source share, Queue queue) {
        this.rewrites = rewrites;
        this.share = share;
        this.queue = queue;
    }

    @Override
    public Progress run() throws Exception {
        hasFailed = false;
        if (round.isEmpty()) {
            begin();
        }
        try {
            if (!round.isEmpty()) {
                round.removeFirst().run();
            }
        } catch (JobException | RefusedException | RequestException e) {
            fail(e);
        }
        if (round.isEmpty() && !problem.isEmpty()) {
            throw new JobException(problem);
        }
        return round.isEmpty() ? Progress.DONE : Progress.MORE;
    }

    private void begin() throws RequestException {
        problem = "";
        if (!rewrites.metadata.hasReached(KnownVersions.RELEASE_0_3)) {
            return;
        }
        long now = rewrites.clock.millis();
        boolean hadClasses = hasClasses;
        hasClasses = !rewrites.tiers.classes().all().isEmpty();
        if (hadClasses || hasClasses || Math.abs(now - lastRoundMillis) >= BETWEEN_ROUNDS_WITHOUT_CLASSES.toMillis()) {
            lastRoundMillis = now;
            LongPredicate isMine = share.get();
            for (GroupId group : rotation.round(rewrites.bucketGroups())) {
                round.add(() -> queue.begin(group, isMine));
            }
        }
    }

    /** Adds a step to this round, behind those of the other groups. */
    void then(Job.Pass step) {
        round.add(step);
    }

    void fail(Exception cause) {
        if (!Rewrites.isAfterSplit(cause)) {
            fail(String.valueOf(cause.getMessage()));
        }
    }

    void fail(String why) {
        problem = why;
        hasFailed = true;
    }

    /** Whether the last step has met a failure. */
    boolean hasFailed() {
        return hasFailed;
    }

    Job job(JobKind kind) {
        return Job.of(
                        kind,
                        this,
                        () -> round.isEmpty() ? AFTER_FAILURE : Duration.ZERO,
                        () -> problem.isEmpty() ? BETWEEN_ROUNDS : AFTER_FAILURE)
                .firstAfter(BETWEEN_ROUNDS);
    }
}
