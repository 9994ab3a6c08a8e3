package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A client that writes one object after the other, into several groups, while the hosts go down. Each write follows the answer to the one before,
 * so a state that the cluster really had has a prefix of them. It has buckets of its own, and deletes them.
 */
final class LastWrites {
    private static final int BUCKETS = 3;

    private final Scene scene;
    private final Site store;
    private final String prefix;
    private final List<Long> acknowledgedNanos = new CopyOnWriteArrayList<>();
    private final Thread client =
            Thread.ofPlatform().daemon().name("last writes").unstarted(this::write);
    private volatile boolean hasEnded;

    LastWrites(Scene scene) {
        this.scene = scene;
        this.store = scene.store;
        this.prefix = "/last-writes-" + scene.clock.now().toEpochMilli() + "-";
    }

    private String pathOf(int number) {
        return prefix + number % BUCKETS + "/" + number;
    }

    /** Every fifth object is too long for the metadata. */
    private static String bodyOf(int number) {
        return (number + " ").repeat(number % 5 == 0 ? 20_000 : 1);
    }

    /** Returns once a write is acknowledged. */
    void begin() {
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            store.s3("PUT", prefix + bucket, "");
        }
        client.start();
        Waits.until("the last writes have begun", () -> !acknowledgedNanos.isEmpty());
    }

    /** It stays with the host that goes down last. */
    private void write() {
        while (!hasEnded) {
            int number = acknowledgedNanos.size();
            RawResponse answer = store.send(
                    store.hosts.getLast().root.request("PUT", pathOf(number)).body(bodyOf(number)));
            if (answer.status() == 200) {
                acknowledgedNanos.add(System.nanoTime());
            }
        }
    }

    /** Call it once all hosts are down. */
    void end() throws InterruptedException {
        hasEnded = true;
        client.join();
    }

    /** @param losesNone whether the hosts were stopped in order */
    void check(boolean losesNone) {
        int acknowledged = acknowledgedNanos.size();
        List<Integer> found = new ArrayList<>();
        for (int number = 0; number <= acknowledged; number++) {
            RawResponse answer = store.insist("GET", pathOf(number), "");
            if (answer.status() != 404) {
                assertThat(answer.text()).as(Promise.DISKS.words).isEqualTo(bodyOf(number));
                found.add(number);
                store.s3("DELETE", pathOf(number), "");
            }
        }
        scene.journal.note("the recovery has %d of the last %d writes, and lacks %d ms of them"
                .formatted(
                        found.size(),
                        acknowledged,
                        found.size() >= acknowledged
                                ? 0
                                : (acknowledgedNanos.getLast() - acknowledgedNanos.get(found.size())) / 1_000_000));
        assertThat(found).as(Promise.DISKS.words).isNotEmpty().endsWith(found.size() - 1);
        if (losesNone) {
            assertThat(found).as(Promise.DISKS.words).hasSizeGreaterThanOrEqualTo(acknowledged);
        }
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            store.s3("DELETE", prefix + bucket, "");
        }
    }
}
