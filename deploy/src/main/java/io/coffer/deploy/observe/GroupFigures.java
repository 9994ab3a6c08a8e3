package io.coffer.deploy.observe;

import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.deploy.observe.FigureTable.Figure;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.MetaServer.GroupStatus;
import io.coffer.metaserver.background.BackupHold;
import io.coffer.metaserver.background.LifecycleTally;
import io.coffer.metaserver.consensus.MetadataScrubber;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What a metaserver tells of its members of metadata groups. */
final class GroupFigures {
    static final List<Figure<GroupStatus>> GROUP = List.of(
            Figure.gauge(
                    "coffer.metadata.leads",
                    "1 on the server that leads the group, else 0",
                    group -> group.leads() ? 1 : 0),
            Figure.gauge(
                    "coffer.metadata.leader.known",
                    "1 while this server knows a leader, else 0",
                    group -> group.leader().isPresent() ? 1 : 0),
            Figure.gauge(
                    "coffer.metadata.stopped",
                    "1 if the group has stopped on this server, else 0",
                    group -> group.failure().isPresent() ? 1 : 0),
            Figure.gauge(
                    "coffer.metadata.damaged",
                    "1 while files of the group are known to be damaged on this server, else 0",
                    group -> group.damaged() ? 1 : 0),
            Figure.gauge(
                    "coffer.metadata.differs",
                    "1 if entries had different effects here and on the leader, else 0",
                    group -> group.raft().differs() ? 1 : 0),
            Figure.gauge(
                    "coffer.metadata.version",
                    "The cluster version that the group has reached here; group 0 has that of the cluster",
                    GroupStatus::version),
            Figure.gauge("coffer.metadata.applied.index", "The last entry applied here", GroupStatus::appliedIndex),
            Figure.gauge(
                    "coffer.metadata.waiting",
                    "Commands that wait for a proposal",
                    group -> group.load().waiting()),
            Figure.gauge(
                    "coffer.metadata.waiting.bytes",
                    "Bytes of the commands that wait",
                    group -> group.load().waitingBytes()),
            Figure.gauge(
                    "coffer.metadata.proposals.in.flight",
                    "Proposals in flight",
                    group -> group.load().inFlight()),
            Figure.counter(
                    "coffer.metadata.commands",
                    "Commands accepted by this server",
                    group -> group.load().commands()),
            Figure.counter(
                    "coffer.metadata.proposals",
                    "Proposals, each of one or more commands",
                    group -> group.load().proposals()),
            Figure.counter(
                    "coffer.metadata.turned.away",
                    "Commands refused because the queue was full",
                    group -> group.load().turnedAway()),
            Figure.gauge(
                    "coffer.raft.members",
                    "Members of the group",
                    group -> group.raft().members()),
            Figure.gauge(
                    "coffer.raft.term",
                    "The newest term seen; it rises with every election",
                    group -> group.raft().term()),
            Figure.gauge(
                    "coffer.raft.commit.index",
                    "The last entry known to be committed",
                    group -> group.raft().committed()),
            Figure.gauge(
                    "coffer.raft.uncommitted.entries",
                    "Entries in the log here that aren't known to be committed",
                    group -> Math.max(0, group.raft().lastEntry() - group.raft().committed())),
            Figure.gauge(
                    "coffer.raft.unapplied.entries",
                    "Committed entries that aren't applied here yet",
                    group -> Math.max(0, group.raft().committed() - group.appliedIndex())),
            Figure.gauge(
                    "coffer.raft.follower.lag.entries",
                    "On the leader, the entries that the slowest follower lacks; else 0",
                    group -> group.raft().followerLag()),
            Figure.gauge(
                    "coffer.raft.log.entries",
                    "Entries that the log here still holds",
                    group -> group.raft().logEntries()),
            Figure.gauge(
                    "coffer.raft.log.stalled.seconds",
                    "Time for which entries have waited for the disk without any sync",
                    group -> group.raft().stalledSeconds()),
            Figure.gauge(
                    "coffer.raft.checkpoint.lag.entries",
                    "Entries applied since the newest checkpoint",
                    group -> group.raft().checkpointLag()),
            Figure.gauge(
                    "coffer.raft.checkpoint.age.seconds",
                    "Time since the newest checkpoint, or since the start if that is later",
                    group -> group.raft().checkpointSeconds()));

    /** What lifecycle rules have done on a server, whatever it leads. */
    static final List<Figure<LifecycleTally.Figures>> LIFECYCLE = List.of(
            Figure.counter(
                    "coffer.lifecycle.looked",
                    "Versions and uploads checked against lifecycle rules",
                    LifecycleTally.Figures::looked),
            Figure.counter(
                    "coffer.lifecycle.objects.expired",
                    "Objects deleted by rules, or hidden behind a delete marker",
                    LifecycleTally.Figures::expired),
            Figure.counter(
                    "coffer.lifecycle.versions.removed",
                    "Noncurrent versions removed by rules",
                    LifecycleTally.Figures::versions),
            Figure.counter(
                    "coffer.lifecycle.markers.removed",
                    "Expired delete markers removed by rules",
                    LifecycleTally.Figures::markers),
            Figure.counter(
                    "coffer.lifecycle.uploads.aborted", "Uploads aborted by rules", LifecycleTally.Figures::uploads),
            Figure.counter(
                    "coffer.lifecycle.kept",
                    "Removals refused because of a lock or a concurrent change",
                    LifecycleTally.Figures::kept),
            Figure.counter("coffer.lifecycle.scans", "Completed partition scans", LifecycleTally.Figures::scans),
            Figure.gauge(
                    "coffer.lifecycle.scans.under.way",
                    "Partition scans in progress",
                    LifecycleTally.Figures::scansUnderWay),
            Figure.gauge(
                    "coffer.lifecycle.last.scan.seconds",
                    "The duration of the last completed scan",
                    figures -> figures.lastScanMillis() / 1000.0));

    /** What the search for orphaned chunks has left to an operator. */
    static final List<Figure<HeldOrphans>> ORPHANS = List.of(Figure.gauge(
            "coffer.orphans.held.bytes",
            "Orphan chunks that await an operator's decision; on the leader of the system group",
            HeldOrphans::bytes));

    /** The deleted data that are kept for the newest backup. */
    static final List<Figure<BackupHold.Figures>> KEPT = List.of(
            Figure.gauge(
                    "coffer.backup.kept.bytes",
                    "Deleted and replaced data kept for the newest backup, without copies and parity, in the groups that this server leads",
                    BackupHold.Figures::keptBytes),
            Figure.counter(
                    "coffer.backup.given.up.bytes",
                    "Data that were kept for the newest backup and deleted for lack of space",
                    BackupHold.Figures::givenUpBytes));

    static final List<Figure<MetadataScrubber>> SCRUB = List.of(Figure.counter(
            "coffer.metadata.scrubbed.bytes",
            "Bytes of metadata and their copies that were read to find damage",
            MetadataScrubber::scrubbedBytes));

    private final MetaServer meta;

    GroupFigures(MetaServer meta) {
        this.meta = meta;
    }

    Map<Tags, LifecycleTally.Figures> lifecycle() {
        return meta.lifecycle().map(figures -> Map.of(Tags.empty(), figures)).orElse(Map.of());
    }

    Map<Tags, MetadataScrubber> scrubber() {
        return Map.of(Tags.empty(), meta.scrubber());
    }

    Map<Tags, HeldOrphans> orphans() {
        return meta.heldOrphans().map(held -> Map.of(Tags.empty(), held)).orElse(Map.of());
    }

    Map<Tags, BackupHold.Figures> kept() {
        return meta.keptForBackup().map(kept -> Map.of(Tags.empty(), kept)).orElse(Map.of());
    }

    Map<Tags, GroupStatus> groups() {
        Map<Tags, GroupStatus> groups = new HashMap<>();
        for (GroupStatus group : meta.status()) {
            groups.put(Tags.of("group", Integer.toString(group.group().value())), group);
        }
        return groups;
    }
}
