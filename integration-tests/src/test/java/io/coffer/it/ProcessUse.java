package io.coffer.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The resources of some processes together at one moment, as Linux reports them.
 *
 * @param threads by their ids
 */
public record ProcessUse(Duration processorTime, long residentBytes, Map<String, Task> threads) {
    /**
     * One thread.
     *
     * @param name its first 15 characters
     * @param wakeUps the number of times that it has waited for something
     * @param preemptions the number of times that it had to give up its core
     */
    public record Task(String name, long wakeUps, long preemptions) {}

    public static ProcessUse of(List<ProcessHandle> processes) throws IOException {
        Duration time = Duration.ZERO;
        long resident = 0;
        Map<String, Task> threads = new HashMap<>();
        for (ProcessHandle process : processes) {
            Path directory = Path.of("/proc", Long.toString(process.pid()));
            time = time.plus(process.info()
                    .totalCpuDuration()
                    .orElseThrow(() -> new IOException("process " + process.pid() + " has ended")));
            resident += number(Files.readAllLines(directory.resolve("status")), "VmRSS") << 10;
            try (Stream<Path> tasks = Files.list(directory.resolve("task"))) {
                for (Path task : tasks.toList()) {
                    add(task, threads);
                }
            }
        }
        return new ProcessUse(time, resident, threads);
    }

    private static void add(Path task, Map<String, Task> threads) throws IOException {
        try {
            List<String> status = Files.readAllLines(task.resolve("status"));
            threads.put(
                    task.getFileName().toString(),
                    new Task(
                            field(status, "Name"),
                            number(status, "voluntary_ctxt_switches"),
                            number(status, "nonvoluntary_ctxt_switches")));
        } catch (IOException e) {
            // The thread may have ended since the listing.
            if (Files.exists(task)) {
                throw e;
            }
        }
    }

    private static long number(List<String> status, String name) throws IOException {
        return Long.parseLong(field(status, name).split(" ", 2)[0]);
    }

    private static String field(List<String> status, String name) throws IOException {
        return status.stream()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElseThrow(() -> new IOException("the kernel reports no " + name));
    }

    /** The present threads, with their counts since an earlier moment. */
    public List<Task> since(ProcessUse earlier) {
        List<Task> tasks = new ArrayList<>();
        threads.forEach((id, now) -> {
            Task then = earlier.threads.getOrDefault(id, new Task(now.name, 0, 0));
            tasks.add(new Task(now.name, now.wakeUps - then.wakeUps, now.preemptions - then.preemptions));
        });
        return tasks;
    }
}
