package io.coffer.deploy.observe;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MemberProgress;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerStats;
import io.coffer.dataserver.DataServerStats.PerDisk;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.rpc.ChunkServer;
import io.coffer.deploy.observe.FigureTable.Figure;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What a dataserver tells of itself. */
final class DataFigures {
    static final List<Figure<PerDisk>> DISK = List.of(
            Figure.gauge(
                    "coffer.disk.total.bytes",
                    "Size of the disk",
                    disk -> disk.status().totalBytes()),
            Figure.gauge(
                    "coffer.disk.free.bytes",
                    "Free space for chunks",
                    disk -> disk.status().freeBytes()),
            Figure.gauge(
                    "coffer.disk.live.bytes",
                    "Bytes of chunks that can be read",
                    disk -> disk.status().liveBytes()),
            Figure.gauge(
                    "coffer.disk.healthy",
                    "1 while the disk reads and writes, else 0",
                    disk -> disk.status().state() == Disk.State.HEALTHY ? 1 : 0),
            Figure.counter(
                    "coffer.disk.written.bytes",
                    "Bytes written",
                    disk -> disk.counters().writtenBytes()),
            Figure.counter(
                    "coffer.disk.read.bytes",
                    "Bytes read for callers",
                    disk -> disk.counters().readBytes()),
            Figure.counter(
                    "coffer.disk.syncs",
                    "Commits of the disk, each for a group of writes",
                    disk -> disk.counters().commitGroups()),
            Figure.counter(
                    "coffer.disk.deletes",
                    "Chunks deleted",
                    disk -> disk.counters().deletes()),
            Figure.counter(
                    "coffer.disk.corruptions",
                    "Chunks found damaged",
                    disk -> disk.counters().corruptions()),
            Figure.counter(
                    "coffer.disk.scrubbed.bytes",
                    "Bytes read to find damage",
                    disk -> disk.counters().scrubbedBytes()),
            Figure.counter(
                    "coffer.disk.compacted.bytes",
                    "Bytes moved by compaction",
                    disk -> disk.counters().movedBytes()));

    static final List<Figure<DataServerStats>> MEMORY = List.of(
            Figure.gauge(
                    "coffer.index.memory.bytes", "Memory of the disks' indexes", DataServerStats::indexMemoryBytes),
            Figure.gauge(
                    "coffer.chunk.buffer.bytes",
                    "Memory allocated for chunks in transit",
                    DataServerStats::bufferBytes),
            Figure.gauge(
                    "coffer.disks.unopened",
                    "Configured disks that are not mounted, belong to another node or cannot be opened",
                    DataServerStats::unopenedDisks));

    static final List<Figure<RepairEngine>> REPAIR = List.of(
            Figure.gauge(
                    "coffer.repair.waiting",
                    "Damaged and missing chunks that wait to be rebuilt",
                    RepairEngine::waitingChunks),
            Figure.counter(
                    "coffer.repair.done",
                    "Damaged and missing chunks that were rebuilt",
                    repair -> repair.done().repaired()),
            Figure.counter(
                    "coffer.repair.failed",
                    "Damaged and missing chunks that could not be rebuilt at once",
                    repair -> repair.done().failed()),
            Figure.gauge(
                    "coffer.catchup.members.behind",
                    "Volume members on this node that lack chunks",
                    RepairEngine::waitingMembers),
            Figure.gauge(
                    "coffer.catchup.left.bytes",
                    "Bytes that resynchronising members still lack; NaN until they are counted",
                    DataFigures::left),
            Figure.counter(
                    "coffer.catchup.copied.bytes",
                    "Bytes copied to members that were behind",
                    repair -> repair.done().copiedBytes()),
            Figure.counter(
                    "coffer.catchup.members.done",
                    "Volume members that were resynchronised",
                    repair -> repair.done().finished()),
            Figure.counter(
                    "coffer.catchup.postponed",
                    "Resynchronisations that must be retried",
                    repair -> repair.done().postponed()),
            Figure.counter(
                    "coffer.crosscheck.members",
                    "Volume members that were compared with their peers",
                    repair -> repair.done().crossChecked()),
            Figure.counter(
                    "coffer.crosscheck.missing",
                    "Chunks that were missing on a member that counted as complete, found by comparing it",
                    repair -> repair.done().missing()));

    static final List<Figure<ChunkServer.Load>> CHUNK_SERVER = List.of(
            Figure.gauge("coffer.chunks.connections", "Connections of callers", ChunkServer.Load::connections),
            Figure.gauge("coffer.chunks.streams", "Requests in progress", ChunkServer.Load::streams),
            Figure.gauge(
                    "coffer.chunks.write.budget.used.bytes",
                    "Memory reserved for writes",
                    ChunkServer.Load::writeBytes),
            Figure.gauge(
                    "coffer.chunks.write.budget.bytes",
                    "The limit of memory for writes",
                    ChunkServer.Load::maxWriteBytes),
            Figure.gauge(
                    "coffer.chunks.read.budget.used.bytes",
                    "Bytes read that are on their way to callers",
                    ChunkServer.Load::readBytes),
            Figure.gauge(
                    "coffer.chunks.read.budget.bytes", "The limit of memory for reads", ChunkServer.Load::maxReadBytes),
            Figure.counter("coffer.chunks.requests", "Requests accepted", ChunkServer.Load::requests),
            Figure.counter(
                    "coffer.chunks.turned.away",
                    "Requests refused during overload or shutdown",
                    ChunkServer.Load::turnedAway));

    private final DataServer data;

    DataFigures(DataServer data) {
        this.data = data;
    }

    Map<Tags, PerDisk> disks() {
        Map<Tags, PerDisk> disks = new HashMap<>();
        for (PerDisk disk : data.stats().disks()) {
            disks.put(
                    Tags.of(
                            "disk",
                            disk.status().disk().toString(),
                            "path",
                            disk.status().path()),
                    disk);
        }
        return disks;
    }

    private static double left(RepairEngine repair) {
        List<MemberProgress> now = repair.progress();
        if (now.isEmpty()) {
            return 0;
        }
        return now.stream().anyMatch(member -> member.leftBytes() == MemberProgress.UNKNOWN)
                ? Double.NaN
                : now.stream().mapToLong(MemberProgress::leftBytes).sum();
    }
}
