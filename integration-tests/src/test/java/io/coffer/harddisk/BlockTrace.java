package io.coffer.harddisk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.hardware.HardDiskModel;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.it.LoopFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Traces the requests of one loop device, and counts the seeks that the modelled disk would need for them. Concurrent reads of neighbouring
 * ranges overtake each other there, whereas they would wait and be sorted for a hard disk. Such a late read counts as no seek.
 */
final class BlockTrace implements AutoCloseable {
    private static final Pattern REQUEST = Pattern.compile("block_rq_issue: \\S+ (\\w+) (\\d+) \\(.*?\\) (\\d+) \\+");
    private static final long SEEK_BYTES = HardDiskModel.BYTES_PER_SECOND * HardDiskModel.SEEK.toMillis() / 1000;
    private static final int SECTOR = 512;

    /** The two ends of as many reads as a disk has threads. */
    private static final int RECENT_EDGES = 16;

    private final Path mount;
    private final Path instance;

    /** @param device its directory in /sys/block */
    BlockTrace(Path device) throws IOException {
        String[] number = Files.readString(device.resolve("dev")).strip().split(":", 2);
        mount = Files.createTempDirectory("coffer-trace");
        LoopFileSystem.run(List.of("mount", "-t", "tracefs", "none", mount.toString()));
        instance = Files.createDirectory(mount.resolve("instances").resolve(mount.getFileName()));
        Path event = instance.resolve("events/block/block_rq_issue");
        Files.writeString(
                event.resolve("filter"), "dev == " + (Long.parseLong(number[0]) << 20 | Long.parseLong(number[1])));
        Files.writeString(event.resolve("enable"), "1");
    }

    void clear() throws IOException {
        Files.writeString(instance.resolve("trace"), "");
    }

    /** The counts since {@link #clear}, without times and commits. */
    DiskCounts counts() throws IOException {
        String trace = Files.readString(instance.resolve("trace"));
        assertThat(trace).as("no event was dropped").containsPattern("entries-written: (\\d+)/\\1 ");
        long seeks = 0;
        long flushes = 0;
        long read = 0;
        long written = 0;
        long head = 0;
        List<Long> edges = new ArrayList<>();
        for (Matcher request = REQUEST.matcher(trace); request.find(); ) {
            char kind = request.group(1).charAt(0);
            long bytes = Long.parseLong(request.group(2));
            flushes += kind == 'F' ? 1 : 0;
            if (bytes > 0) {
                long address = Long.parseLong(request.group(3)) * SECTOR;
                List<Long> ends = List.of(address, address + bytes);
                List<Long> recent = edges.subList(Math.max(0, edges.size() - RECENT_EDGES), edges.size());
                boolean overtaken = kind == 'R'
                        && address < head
                        && head - address < SEEK_BYTES
                        && !Collections.disjoint(recent, ends);
                if (!overtaken) {
                    seeks += address < head || address - head >= SEEK_BYTES ? 1 : 0;
                    head = address + bytes;
                }
                edges.addAll(ends);
                read += kind == 'R' ? bytes : 0;
                written += kind == 'W' ? bytes : 0;
            }
        }
        return new DiskCounts(1, seeks, flushes, 0, read, written, 0, 0);
    }

    @Override
    public void close() throws IOException {
        try {
            Files.delete(instance);
        } finally {
            LoopFileSystem.run(List.of("umount", mount.toString()));
            Files.delete(mount);
        }
    }
}
