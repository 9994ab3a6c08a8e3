package io.coffer.gateway.store.metadata;

import com.google.common.collect.Comparators;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Goes through a queue in each bucket group, a page at a time. A failure holds up nothing else, and is thrown when the round ends. Used by one thread. */
public final class GroupRounds implements Step {

    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(2);
    private static final Duration WHILE_BUSY = Duration.ofMillis(100);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    private final GroupRotation rotation = new GroupRotation();
    private final Groups groups;
    private final Queue queue;
    private final Deque<Job.Pass> round = new ArrayDeque<>();

    private String problem = "";
    private boolean hasFailed;

    /** The pause after this round. It doubles with each round for which no more work is expected. */
    private volatile Duration pause = BETWEEN_ROUNDS;

    /** The groups that may have work; none to skip the round. */
    @FunctionalInterface
    public interface Groups {
        List<GroupId> get() throws RequestException;
    }

    /** Begins the work on the queue of a group. */
    @FunctionalInterface
    public interface Queue {
        void begin(GroupId group) throws Exception;
    }

    public GroupRounds(Groups groups, Queue queue) {
        this.groups = groups;
        this.queue = queue;
    }

    @Override
    public Progress run() throws Exception {
        hasFailed = false;
        if (round.isEmpty()) {
            problem = "";
            pause = Comparators.min(pause.multipliedBy(2), BETWEEN_ROUNDS);
            List<GroupId> all = groups.get();
            // A skipped round must not make the rotation forget the busy groups.
            if (!all.isEmpty()) {
                rotation.round(all).forEach(group -> round.add(() -> queue.begin(group)));
            }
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

    /** See {@link GroupRotation#found}. */
    public <T> List<T> found(GroupId group, List<T> work) {
        return rotation.found(group, work);
    }

    /** See {@link GroupRotation#mayHaveWork}. */
    public boolean mayHaveWork() {
        return rotation.mayHaveWork();
    }

    /** Adds a step to this round, behind those of the other groups. */
    public void then(Job.Pass step) {
        round.add(step);
    }

    /** Lets the next round follow soon, because work is joining the queues. Any thread may call it. */
    public void expectMore() {
        pause = WHILE_BUSY;
    }

    Duration pause() {
        return problem.isEmpty() ? pause : AFTER_FAILURE;
    }

    public void fail(Exception cause) {
        if (!Refusals.isAfterSplit(cause)) {
            fail(String.valueOf(cause.getMessage()));
        }
    }

    public void fail(String why) {
        problem = why;
        hasFailed = true;
    }

    /** Whether the last step has met a failure. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /**
     * A job that begins a round every few seconds.
     *
     * @param step calls {@link #run}
     */
    public Job job(JobKind kind, Step step) {
        return Job.of(kind, step, () -> round.isEmpty() ? AFTER_FAILURE : Duration.ZERO, this::pause)
                .firstAfter(BETWEEN_ROUNDS);
    }
}
