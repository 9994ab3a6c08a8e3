package io.coffer.deploy.role;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.Tool;
import io.coffer.dataserver.format.DataserverLimits;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether the disk of a directory responds, before a start depends on it. It reads the directory, sets its modification time to the current value
 * and syncs it, so no file appears in an empty mount point. An error counts as a response, and the start reports it later. Thread-safe.
 */
public final class DirectoryProbe {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryProbe.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    private final String path;
    private final Thread thread;

    private DirectoryProbe(String path, List<String> inside) {
        this.path = path;
        this.thread = Threads.PLATFORM.unstarted("probe " + path, () -> probe(path, inside));
        thread.start();
    }

    /**
     * Probes directories side by side, and returns those that have not answered in time.
     *
     * @param inside the names of subdirectories, which may be on other disks
     * @param needsOne whether to keep waiting while none answers
     */
    public static List<DirectoryProbe> hanging(List<String> paths, List<String> inside, boolean needsOne)
            throws InterruptedException {
        List<DirectoryProbe> all =
                paths.stream().map(path -> new DirectoryProbe(path, inside)).toList();
        List<DirectoryProbe> hanging = unanswered(all);
        while (needsOne && !hanging.isEmpty() && hanging.size() == all.size()) {
            LOG.error("the start keeps waiting, because no directory answers: {}", String.join(", ", paths));
            hanging = unanswered(all);
        }
        for (DirectoryProbe probe : hanging) {
            LOG.error(
                    "going on without {}: its disk has not answered for {} seconds",
                    probe.path,
                    DataserverLimits.HUNG_DISK_FAILS_SECONDS);
        }
        return hanging;
    }

    /**
     * Finds the hanging directories with child processes, because a command could not exit while one of its own threads
     * waits for a disk.
     */
    public static Set<String> hangingForCommand(List<String> paths) {
        Tool shell = new Tool("sh", Duration.ofSeconds(DataserverLimits.HUNG_DISK_FAILS_SECONDS));
        Set<String> hanging = new ConcurrentSkipListSet<>();
        Parallel.forEach("probe", Math.max(1, paths.size()), paths, path -> {
            try {
                var _ = shell.run(List.of("-c", "cd -- \"$0\" && ls > /dev/null && touch -r . . && sync .", path));
            } catch (IOException e) {
                if (e.getCause() instanceof TimeoutException) {
                    hanging.add(path);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return hanging;
    }

    /**
     * Waits for the probes, and returns those that still run. It counts ticks and not time, so that a pause of the
     * whole process does not count.
     */
    private static List<DirectoryProbe> unanswered(List<DirectoryProbe> probes) throws InterruptedException {
        int ticks = 0;
        for (DirectoryProbe probe : probes) {
            while (ticks < DataserverLimits.HUNG_DISK_FAILS_SECONDS && !probe.thread.join(TICK)) {
                ticks++;
            }
        }
        return probes.stream().filter(probe -> probe.thread.isAlive()).toList();
    }

    private static void probe(String path, List<String> inside) {
        try {
            File root = new File(DirectoryNames.canonical(path));
            touch(root);
            for (String name : inside) {
                touch(new File(root, name));
            }
        } catch (IOException e) {
            LOG.debug("probing {} failed", path, e);
        }
    }

    private static void touch(File directory) throws IOException {
        if (directory.list() != null && directory.setLastModified(directory.lastModified())) {
            RealFileSystem.at(directory.getPath()).syncDirectory("");
        }
    }

    /** The path as it was given. */
    public String path() {
        return path;
    }

    /** Runs a task on a thread of its own when the disk has answered. */
    public void whenAnswered(Runnable task) {
        Threads.PLATFORM
                .unstarted("await " + path, () -> {
                    try {
                        thread.join();
                        task.run();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                })
                .start();
    }
}
