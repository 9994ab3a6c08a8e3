package io.coffer.metaserver;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.consensus.RaftNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes deleted plaintext from the files and checkpoints of this server's groups, because new members and the copies on new drives are made from
 * them. It works only while the {@link PlaintextTraces} await that, and reports its result there. Used by one thread.
 */
final class MetadataPurge implements Step {
    private static final Duration BETWEEN_GROUPS = Duration.ofSeconds(1);

    private final Calls calls;
    private final RaftNode raft;
    private final NodeId self;
    private final NamedValue<PlaintextTraces, MetadataUnavailableException> stored;
    private final Map<GroupId, ConsensusGroup.Purge> purges = new HashMap<>();
    private final Map<GroupId, Long> marks = new HashMap<>();

    /** The end of the walk after which the purges were made; 0 while none are wanted. */
    private volatile long walkedMillis;

    MetadataPurge(Calls calls, RaftNode raft, NodeId self) {
        this.calls = calls;
        this.raft = raft;
        this.self = self;
        this.stored = PlaintextTraces.in(calls.systemGroup());
    }

    /** Closing the job does not wait for a purge, which ends when its group is closed. */
    Job job(Duration interval) {
        return Job.of(JobKind.METADATA_PURGE, this, BETWEEN_GROUPS, interval)
                .watching(Changes.Kind.DATA)
                .awakeWhile(() -> walkedMillis != 0)
                .uninterrupted()
                .abandonedAfter(Duration.ZERO);
    }

    @Override
    public Progress run() throws IOException, MetadataUnavailableException, RefusedException, InterruptedException {
        PlaintextTraces traces = stored.read().value();
        long walked = traces.awaitsPurges() ? traces.walkedMillis() : 0;
        if (walked != walkedMillis) {
            walkedMillis = walked;
            purges.clear();
            marks.clear();
        }
        purges.values().removeIf(purge -> !purge.isValid().getAsBoolean());
        if (walked == 0) {
            return Progress.DONE;
        }
        List<ConsensusGroup> left =
                raft.groups().stream().filter(group -> !isPurged(group)).toList();
        stored.update(
                now -> now.awaitsPurges() && now.walkedMillis() == walked ? now.withPurged(self, left.isEmpty()) : now);
        for (ConsensusGroup group : left) {
            if (purges.containsKey(group.id())) {
                requestCheckpoint(group.id());
            } else if (hasCaughtUp(group)) {
                purges.put(group.id(), group.purgeDeleted());
                requestCheckpoint(group.id());
                return Progress.MORE;
            }
        }
        return Progress.DONE;
    }

    private boolean isPurged(ConsensusGroup group) {
        ConsensusGroup.Purge purge = purges.get(group.id());
        return purge != null && purge.isComplete().getAsBoolean();
    }

    /** A member that lags may still have rows that the leader has deleted, so it first reaches the time that the leader had at the first look. */
    private boolean hasCaughtUp(ConsensusGroup group)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (group.id().isSystem()) {
            return true;
        }
        if (!marks.containsKey(group.id())) {
            marks.put(
                    group.id(),
                    calls.ask(group.id(), ReclaimQuery.MeasureQueue.CLOCK).nowMillis());
        }
        return group.answer(ReclaimQuery.MeasureQueue.CLOCK).nowMillis()
                >= marks.getOrDefault(group.id(), Long.MAX_VALUE);
    }

    /** A checkpoint needs a new entry, so this adds one that changes nothing. */
    private void requestCheckpoint(GroupId group)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (group.isSystem()) {
            var _ = stored.rewrite(same -> same);
        } else {
            calls.submit(group, new RaiseGroupVersion(KnownVersions.RELEASE_0_6));
        }
        raft.requestCheckpoint(group);
    }
}
