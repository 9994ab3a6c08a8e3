package io.coffer.deploy.cli.bench;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.unit.DataSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** {@code coffer bench disks}: measures each disk alone, and then all together. Its files have no names, so they end with the process. */
final class DiskCheck {
    /** Placement avoids a disk with less free space than this, so the check must leave at least this much. */
    private static final int MIN_FREE_PERCENT = 10;

    private DiskCheck() {}

    static DiskReport run(List<String> paths, long bytes, Consumer<String> progress)
            throws IOException, InterruptedException {
        requireSuitable(paths, bytes);
        List<DiskProbe.Target> disks = new ArrayList<>();
        try {
            for (String path : paths) {
                disks.add(new DiskProbe.Target(path, RealFileSystem.at(path).createUnnamed()));
            }
            return measure(disks, new DiskProbe(bytes, Threads.PLATFORM), progress);
        } finally {
            for (DiskProbe.Target disk : disks) {
                disk.file().close();
            }
        }
    }

    static DiskReport measure(List<DiskProbe.Target> disks, DiskProbe probe, Consumer<String> progress)
            throws IOException, InterruptedException {
        List<DiskProbe.Figures> alone = new ArrayList<>();
        for (DiskProbe.Target disk : disks) {
            progress.accept("Measuring " + disk.path());
            alone.addAll(probe.measure(List.of(disk)));
        }
        if (disks.size() > 1) {
            progress.accept("Measuring all disks together");
        }
        List<DiskProbe.Figures> together = disks.size() > 1 ? probe.measure(disks) : alone;
        return new DiskReport(IntStream.range(0, disks.size())
                .mapToObj(i -> new DiskReport.Row(disks.get(i).path(), alone.get(i), together.get(i)))
                .toList());
    }

    private static void requireSuitable(List<String> paths, long bytes) throws IOException {
        Map<Object, String> devices = new HashMap<>();
        for (String path : paths) {
            RealFileSystem files = RealFileSystem.at(path);
            if (!files.exists("")) {
                throw new IOException(path + " does not exist. Give a directory on each disk.");
            }
            String other = devices.put(files.device().orElse(path), path);
            if (other != null) {
                throw new IOException("%s and %s are on the same file system. Give one directory for each disk."
                        .formatted(other, path));
            }
        }
        for (String path : paths) {
            FileSystem.Space space = RealFileSystem.at(path).space();
            if (space.usableBytes() - bytes < space.totalBytes() / 100 * MIN_FREE_PERCENT) {
                throw new IOException(
                        "A file of %s would leave less than %d %% of %s free. Leave this disk out, or give a smaller --size."
                                .formatted(DataSize.ofBytes(bytes).rounded(), MIN_FREE_PERCENT, path));
            }
        }
    }
}
