package io.coffer.metaserver;

import io.coffer.common.metric.MetricSet;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.consensus.RaftFigures;

/** The metrics of a server's member of a metadata group. */
final class GroupMetrics {
    private GroupMetrics() {}

    /** Adds them to the set of one scrape. */
    static void measure(GroupMembers.Member member, MetricSet all) {
        ConsensusGroup group = member.group();
        RaftFigures raft = group.figures();
        long applied = group.appliedIndex();
        MetricSet now = all.labelled("group", Integer.toString(group.id().value()));
        now.include(member.batcher());
        now.counter(
                "coffer.metadata.snapshot.pages",
                "Pages of snapshots read here for inventories",
                member.snapshotPages()::sum);
        now.gauge("coffer.metadata.leads", "1 on the server that leads the group, else 0", () -> group.leads() ? 1 : 0);
        now.gauge(
                "coffer.metadata.leader.known",
                "1 while this server knows a leader, else 0",
                () -> group.leader().isPresent() ? 1 : 0);
        now.gauge(
                "coffer.metadata.stopped",
                "1 if the group has stopped on this server, else 0",
                () -> group.failure().isPresent() ? 1 : 0);
        now.gauge(
                "coffer.metadata.damaged",
                "1 while files of the group are known to be damaged on this server, else 0",
                () -> group.damage().isPresent() ? 1 : 0);
        now.gauge(
                "coffer.metadata.differs",
                "1 if entries had different effects here and on the leader, else 0",
                () -> raft.differs() ? 1 : 0);
        now.gauge(
                "coffer.metadata.version",
                "The cluster version that the group has reached here; group 0 has that of the cluster",
                group::version);
        now.gauge("coffer.metadata.applied.index", "The last entry applied here", () -> applied);
        now.gauge("coffer.raft.members", "Members of the group", raft::members);
        now.gauge("coffer.raft.term", "The newest term seen; it rises with every election", raft::term);
        now.gauge("coffer.raft.commit.index", "The last entry known to be committed", raft::committed);
        now.gauge(
                "coffer.raft.uncommitted.entries",
                "Entries in the log here that aren't known to be committed",
                () -> Math.max(0, raft.lastEntry() - raft.committed()));
        now.gauge(
                "coffer.raft.unapplied.entries",
                "Committed entries that aren't applied here yet",
                () -> Math.max(0, raft.committed() - applied));
        now.gauge(
                "coffer.raft.follower.lag.entries",
                "On the leader, the entries that the slowest follower lacks; else 0",
                raft::followerLag);
        now.gauge("coffer.raft.log.entries", "Entries that the log here still holds", raft::logEntries);
        now.gauge(
                "coffer.raft.log.stalled.seconds",
                "Time for which entries have waited for the disk without any sync",
                raft::stalledSeconds);
        now.gauge(
                "coffer.raft.checkpoint.lag.entries",
                "Entries applied since the newest checkpoint",
                raft::checkpointLag);
        now.gauge(
                "coffer.raft.checkpoint.age.seconds",
                "Time since the newest checkpoint, or since the start if that is later",
                raft::checkpointSeconds);
    }
}
