package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** The key of a backup target with versions harms every block. After the response, the lifecycle job must remove exactly the thief's data. */
final class StolenVeeamKey {
    private static final String BUCKET = "stolen-veeam-key";
    private static final int BLOCKS = 12;
    private static final String RANSOM = "a ransom note";

    private final Scene scene;
    private final Site store;
    private final Random random;
    private final JsonNode key;
    private final String goodAt;

    /** The contents by the paths of their versions. */
    private final Map<String, String> versions = new LinkedHashMap<>();

    StolenVeeamKey(Scene scene, Random random) {
        this.scene = scene;
        this.store = scene.store;
        this.random = random;
        store.admin("POST", "accounts", Map.of("name", BUCKET));
        key = store.admin(
                "POST",
                "backup-targets",
                Map.of("bucket", BUCKET, "program", "veeam", "account", BUCKET, "quotaBytes", 1 << 20));
        for (int i = 0; i < 2 * BLOCKS; i++) {
            String path = block(i % BLOCKS);
            String content = "backup " + i;
            versions.put(path + "?versionId=" + send("PUT", path, content).header("x-amz-version-id"), content);
        }
        goodAt = store.get("buckets/" + BUCKET + "/window").path("latest").asString();
    }

    private static String block(int number) {
        return "/%s/block-%02d".formatted(BUCKET, number);
    }

    private RawResponse send(String method, String target, String body) {
        RawResponse answer = store.insistAs(key, method, target, body);
        scene.journal.note("Veeam's key: " + method + " " + target + ": " + Site.describe(answer));
        assertThat(answer.status()).isLessThan(300);
        return answer;
    }

    void attack() {
        List<String> good = List.copyOf(versions.keySet());
        int splitAfter = random.nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS; i++) {
            String path = block(i);
            String newest = good.get(BLOCKS + i);
            List<Runnable> harms = List.of(
                    () -> send("PUT", path, RANSOM), () -> send("DELETE", path, ""), () -> send("DELETE", newest, ""));
            IntStream.range(0, random.nextInt(1, 4))
                    .forEach(_ -> Choice.any(random, harms).run());
            send("DELETE", good.get(i), "");
            if (random.nextBoolean()) {
                send("PUT", path + "-junk", RANSOM);
                send("POST", path + "-junk?uploads", "");
            }
            if (i == splitAfter && store.isCluster()) {
                RawResponse answer =
                        store.insistAdmin("POST", "buckets/" + BUCKET + "/split", Map.of("key", "block-06"));
                scene.journal.count("split of an attacked target", answer.status() < 300);
            }
        }
    }

    void undo() throws IOException {
        AttackResponse.run(scene, BUCKET, goodAt);
        JsonNode owner = store.admin("POST", "keys", Map.of("account", BUCKET));
        scene.advanceClock(Duration.ofDays(2));
        Waits.untilNone(Promise.RESPONSE.words, () -> {
            String left =
                    store.insistAs(owner, "GET", "/" + BUCKET + "?versions", "").text()
                            + store.insistAs(owner, "GET", "/" + BUCKET + "?uploads", "")
                                    .text();
            boolean isClean = left.contains("block-00")
                    && !left.contains("-junk")
                    && !left.contains("<Size>" + RANSOM.length() + "<");
            return isClean ? "" : left;
        });
        versions.forEach((path, content) -> require(owner, path, content));
        IntStream.range(0, BLOCKS).forEach(i -> require(owner, block(i), "backup " + (BLOCKS + i)));
    }

    private void require(JsonNode reader, String path, String content) {
        RawResponse now = store.insistAs(reader, "GET", path, "");
        if (!now.text().equals(content)) {
            scene.report(Finding.of(Promise.RESPONSE, path + " has become " + Site.describe(now)));
        }
    }
}
