package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.identity.Daemon;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the activity of four idle nodes together. Timers cause it, so a slow machine does not raise it. The nodes are told that they have two
 * cores, and any quiet window will do, because a slow machine needs longer for the work that follows the start.
 */
@OwnCluster
@Tag(Suite.CLUSTER)
class IdleClusterIT {
    private static final int MAX_THREADS = 350;
    private static final int MAX_WAKE_UPS_PER_SECOND = 750;

    /** TCP segments with data. An idle node's messages are short, so each takes one segment unless several are sent at once. */
    private static final int MAX_MESSAGES_PER_SECOND = 130;

    private static final Duration WINDOW = Duration.ofSeconds(10);
    private static final Pattern SOCKET = Pattern.compile("(\\S+ +\\S+) +users:.*?pid=(\\d+),.* data_segs_out:(\\d+)");

    @Test
    void idleNodesStayQuiet(@TempDir Path directory) throws Exception {
        Daemon.assumeOnPath("ss");
        Map<String, String> twoCores =
                Map.of(CofferCommand.JAVA_OPTS, CofferCommand.SHORT_LIVED + " -XX:ActiveProcessorCount=2");
        try (ClusterProcesses cluster = ClusterProcesses.startNodes(directory, twoCores, 4, "ec-2+2")) {
            List.of("node-1", "node-2", "node-3").forEach(cluster::awaitMember);
            List<ProcessHandle> nodes = cluster.status().stream()
                    .map(node -> ProcessHandle.of(node.pid()).orElseThrow())
                    .toList();
            Awaitility.await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> checkWindow(nodes));
        }
    }

    private static void checkWindow(List<ProcessHandle> nodes) throws IOException, InterruptedException {
        long began = System.nanoTime();
        ProcessUse before = ProcessUse.of(nodes);
        Map<String, Long> sentBefore = segmentsSent(nodes);
        Thread.sleep(WINDOW);
        long segments = segmentsSent(nodes).entrySet().stream()
                .mapToLong(socket -> socket.getValue() - sentBefore.getOrDefault(socket.getKey(), 0L))
                .sum();
        List<ProcessUse.Task> threads = ProcessUse.of(nodes).since(before).stream()
                .filter(thread -> !thread.name().contains("Compiler"))
                .toList();
        double seconds = (System.nanoTime() - began) / 1e9;
        double wakeUps = threads.stream().mapToLong(ProcessUse.Task::wakeUps).sum() / seconds;
        double messages = segments / seconds;

        System.out.printf("%d threads, %.0f wake-ups/s, %.0f messages/s%n", threads.size(), wakeUps, messages);
        assertThat(threads.size()).as("threads").isLessThanOrEqualTo(MAX_THREADS);
        assertThat(wakeUps).as("wake-ups a second").isPositive().isLessThanOrEqualTo(MAX_WAKE_UPS_PER_SECOND);
        assertThat(messages).as("messages a second").isPositive().isLessThanOrEqualTo(MAX_MESSAGES_PER_SECOND);
    }

    /** The counts of the nodes' connections, by their two addresses. */
    private static Map<String, Long> segmentsSent(List<ProcessHandle> nodes) throws IOException {
        Process ss = new ProcessBuilder("ss", "--tcp", "--info", "--numeric", "--processes", "--oneline").start();
        Matcher socket = SOCKET.matcher(new String(ss.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        Map<String, Long> sent = new HashMap<>();
        while (socket.find()) {
            long pid = Long.parseLong(socket.group(2));
            if (nodes.stream().anyMatch(node -> node.pid() == pid)) {
                sent.put(socket.group(1).replaceAll(" +", " "), Long.valueOf(socket.group(3)));
            }
        }
        return sent;
    }
}
