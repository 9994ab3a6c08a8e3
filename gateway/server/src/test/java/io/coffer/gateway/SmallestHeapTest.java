package io.coffer.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Adds up the limits of a node's large allocations in the heap. They are constants of the process, so a second one reads them. */
final class SmallestHeapTest {
    private static final long BUDGET = 512L << 20;

    /** The launcher gives the smallest budget this heap. */
    private static final long HEAP = 170L << 20;

    private static final int AUDIT_DESTINATIONS = 3;

    /** @param path the fields that lead from the class to the number of bytes */
    private record Limit(int times, String type, String path) {
        long bytes() throws ReflectiveOperationException {
            Class<?> holder = Class.forName("io.coffer." + type);
            Object value = holder;
            for (String name : path.split("/", -1)) {
                Field field = holder.getDeclaredField(name);
                field.setAccessible(true);
                value = field.get(value);
                holder = value.getClass();
            }
            return times * ((Number) value).longValue();
        }
    }

    /** The first bounds all pools of requests, which also hold the calls of a paired cluster. */
    private static final List<Limit> LIMITS = List.of(
            new Limit(1, "gateway.access.share.SharedBytes", "HEAP/capacity"),
            new Limit(1, "gateway.store.remote.RemoteAnswers", "PROCESS/maxBytes"),
            new Limit(2 * AUDIT_DESTINATIONS, "gateway.core.audit.Destination", "CHANGES_BYTES"),
            new Limit(3 * AUDIT_DESTINATIONS, "gateway.core.audit.Destination", "OTHER_BYTES"),
            new Limit(1, "gateway.feature.accesslog.LogLedger$Room", "DEFAULT/memoryBytes"),
            new Limit(1, "gateway.feature.inventory.Inventories", "FILE_BYTES"),
            new Limit(1, "gateway.api.admin.inspect.SupportBundle", "MAX_BYTES"),
            new Limit(1, "metaserver.rpc.RpcLimits", "KEPT_CHANGE_BYTES"));

    @Test
    void theLargeAllocationsTogetherLeaveAnEighthOfTheHeap() throws Exception {
        Process process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Dcoffer.memory=" + BUDGET,
                        "-Xmx" + HEAP,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Reader.class.getName())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(said).isZero();
        assertThat(Long.parseLong(said.lines().toList().getLast())).as(said).isLessThan(HEAP * 7 / 8);
    }

    /** Prints each limit, and then their sum. */
    static final class Reader {
        public static void main(String[] args) throws ReflectiveOperationException {
            long sum = 0;
            for (Limit limit : LIMITS) {
                System.out.println(limit.type() + " " + limit.path() + ": " + limit.bytes());
                sum += limit.bytes();
            }
            System.out.println(sum);
        }
    }
}
