package io.coffer.metaserver.background.node;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand.ReportDisk;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.background.reclaim.OrphanNotes;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.background.volume.DiskStatuses;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the nodes' disk statuses to the cluster map. It does so when a change is large enough to matter for placement, and periodically
 * while a disk is written to, because the recorded sequence distinguishes the disk from an old image of it.
 */
public final class DiskReporter implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(DiskReporter.class);

    private final Calls calls;
    private final DiskStatuses statuses;
    private final Groups groups;
    private final OrphanNotes notes;
    private final Ticker ticker;
    private final SlowDisks slowDisks;
    private final Map<DiskId, Reported> reported = new HashMap<>();

    /** The time since which each disk has been absent from its node's reports. */
    private final Map<DiskId, Long> unnamedSinceNanos = new HashMap<>();

    private record Reported(long sequence, long atNanos) {}

    public DiskReporter(Calls calls, DiskStatuses statuses, Groups groups, OrphanNotes notes, Ticker ticker) {
        this.calls = calls;
        this.statuses = statuses;
        this.groups = groups;
        this.notes = notes;
        this.ticker = ticker;
        this.slowDisks = new SlowDisks(calls, ticker);
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            return Progress.DONE;
        }
        ClusterMap map = calls.map();
        reported.keySet().retainAll(map.disks().keySet());
        unnamedSinceNanos.keySet().retainAll(map.disks().keySet());
        Map<NodeId, List<Disk>> disks = map.disks().values().stream().collect(Collectors.groupingBy(Disk::node));
        List<DiskStatus> all = new ArrayList<>();
        for (Node node : map.nodes().values().stream()
                .sorted(Comparator.comparing(node -> node.id().value()))
                .toList()) {
            List<DiskStatus> named = statuses.of(node);
            all.addAll(named);
            notes.compare(named);
            if (!named.isEmpty()) {
                giveUpUnnamed(disks.getOrDefault(node.id(), List.of()), named);
            }
            for (DiskStatus status : named) {
                Disk known = map.disks().get(status.disk());
                if (known != null && known.node().equals(node.id()) && (differs(known, status) || isDue(status))) {
                    report(known, status);
                }
            }
        }
        slowDisks.review(map, all);
        return Progress.DONE;
    }

    /**
     * Marks disks as failed that their node no longer reports. The node does the same at startup, but a late report from its previous process
     * can undo that.
     */
    private void giveUpUnnamed(List<Disk> disks, List<DiskStatus> named)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (Disk known : disks) {
            if (known.state() == Disk.State.FAILED) {
                continue;
            }
            if (named.stream().anyMatch(status -> status.disk().equals(known.id()))) {
                unnamedSinceNanos.remove(known.id());
                continue;
            }
            long now = ticker.nanos();
            long since = unnamedSinceNanos.computeIfAbsent(known.id(), disk -> now);
            if (now - since >= NodeLimits.DISK_GONE_AFTER.toNanos()) {
                LOG.warn("disk {}, last at {}, is not there any more", known.id(), known.path());
                calls.submit(
                        GroupId.SYSTEM,
                        new ReportDisk(known.id(), Disk.State.FAILED, known.totalBytes(), known.freeBytes(), 0));
            }
        }
    }

    private static boolean differs(Disk known, DiskStatus status) {
        return known.state() != status.state()
                || known.totalBytes() != status.totalBytes()
                || Math.abs(known.freeBytes() - status.freeBytes())
                        > status.totalBytes() / DiskStatuses.REPORTED_FRACTION;
    }

    private boolean isDue(DiskStatus status) {
        Reported last = reported.computeIfAbsent(status.disk(), any -> new Reported(0, ticker.nanos()));
        return status.sequence() > last.sequence()
                && ticker.nanos() - last.atNanos() >= NodeLimits.SEQUENCE_REPORTED_EVERY.toNanos();
    }

    private void report(Disk known, DiskStatus status)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (known.state() != status.state()) {
            LOG.warn(
                    "disk {} ({}) is {} now{}",
                    status.disk(),
                    status.path(),
                    status.state(),
                    status.reason().isEmpty() ? "" : ": " + status.reason());
        }
        calls.submit(
                GroupId.SYSTEM,
                new ReportDisk(
                        status.disk(), status.state(), status.totalBytes(), status.freeBytes(), status.sequence()));
        reported.put(status.disk(), new Reported(status.sequence(), ticker.nanos()));
    }
}
