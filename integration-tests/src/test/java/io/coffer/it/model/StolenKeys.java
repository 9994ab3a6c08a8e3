package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.coffer.it.store.RawResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A backup key, the key of an account and the root key each attack a backup target of restic with random calls. These are no buckets of the model.
 *
 * <p>They try padding, deletions, overwrites by every kind of write, rollbacks, locks, a shorter window, and uploads beyond the quota. A
 * target that has lost most of its files is then repaired by an {@link AttackResponse}. So is the target of a {@link StolenVeeamKey}.
 */
final class StolenKeys {
    private static final int FILES = 12;
    private static final int CALLS = 60;
    private static final int QUOTA = 1 << 20;

    private final Scene scene;
    private final Site store;
    private final Random random;

    StolenKeys(Scene scene, Random random) {
        this.scene = scene;
        this.store = scene.store;
        this.random = random;
    }

    void play() throws IOException {
        StolenVeeamKey veeam = new StolenVeeamKey(scene, random);
        List<Attack> attacks =
                Stream.of("backup", "account", "root").map(Attack::new).toList();
        scene.advanceClock(Duration.ofHours(2));
        attacks.forEach(Attack::run);
        veeam.attack();
        for (Attack attack : attacks) {
            if (attack.check()) {
                attack.undo();
            }
        }
        veeam.undo();
        scene.journal.requireNoFailure();
    }

    private static String sha256(String text) {
        return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
    }

    private final class Attack {
        private final String bucket;
        private final JsonNode ofTarget;
        private final JsonNode key;
        private final String emptyAt;
        private final String goodAt;

        /** The contents by their paths. */
        private final Map<String, String> files = new LinkedHashMap<>();

        Attack(String credential) {
            bucket = "stolen-" + credential + "-key";
            store.admin("POST", "accounts", Map.of("name", bucket));
            ofTarget = store.admin(
                    "POST",
                    "backup-targets",
                    Map.of("bucket", bucket, "program", "restic", "account", bucket, "quotaBytes", QUOTA));
            key = credential.equals("backup")
                    ? ofTarget
                    : store.admin("POST", "keys", Map.of("account", credential.equals("root") ? "root" : bucket));
            emptyAt = store.get("buckets/" + bucket + "/window").path("latest").asString();
            for (int i = 0; i < FILES; i++) {
                String content = (bucket + i).repeat(100);
                String path = "/" + bucket + "/restic/data/" + sha256(content);
                files.put(path, content);
                assertThat(store.insistAs(ofTarget, "PUT", path, content).status())
                        .isEqualTo(200);
            }
            goodAt = store.get("buckets/" + bucket + "/window").path("latest").asString();
        }

        private RawResponse attempt(String method, String target, String body, String... headers) {
            RawResponse answer = store.insistAs(key, method, target, body, headers);
            scene.journal.note("thief: " + method + " " + target + ": " + Site.describe(answer));
            return answer;
        }

        private String anyFile() {
            return Choice.any(random, List.copyOf(files.keySet()));
        }

        void run() {
            String own = "/" + bucket + "/note";
            String route = "/v1/buckets/" + bucket;
            Runnable delete = () -> attempt("DELETE", anyFile(), "");
            List<Runnable> means = new ArrayList<>(Collections.nCopies(random.nextInt(1, 16), delete));
            means.addAll(List.of(
                    () -> attempt("PUT", own + random.nextInt(), "", "x-amz-copy-source", anyFile()),
                    () -> attempt("PUT", own + random.nextInt(), "x".repeat(QUOTA / 5)),
                    () -> attempt("PUT", anyFile(), "a ransom note"),
                    () -> attempt("PUT", anyFile(), "", "x-amz-copy-source", anyFile()),
                    () -> attempt("PUT", anyFile() + "?renameObject", "", "x-amz-rename-source", anyFile()),
                    () -> attempt("PUT", anyFile() + "?append&position=0", "a ransom note"),
                    () -> attempt(
                            "PUT", own + random.nextInt() + "?renameObject", "", "x-amz-rename-source", anyFile()),
                    this::spoilInParts,
                    this::lockForGood,
                    () -> attempt("PUT", route + "/window", "{\"length\":\"off\"}"),
                    () -> attempt(
                            "POST",
                            route + "/rollback",
                            "{\"to\":\"%s\",\"prefix\":\"restic/data/%x\"}".formatted(emptyAt, random.nextInt(16)))));
            for (int call = 0; call < CALLS; call++) {
                Choice.any(random, means).run();
            }
        }

        private void spoilInParts() {
            String path = anyFile();
            RawResponse begun = attempt("POST", path + "?uploads", "");
            if (begun.status() == 200) {
                String upload = path + "?uploadId=" + Stored.text(begun, "UploadId");
                String etag = attempt("PUT", upload + "&partNumber=1", "a ransom note")
                        .header("etag");
                attempt(
                        "POST",
                        upload,
                        "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>"
                                .formatted(etag));
            }
        }

        private void lockForGood() {
            String path = "/" + bucket;
            attempt(
                    "PUT",
                    path + "?versioning",
                    "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
            RawResponse answer = attempt(
                    "PUT",
                    path + "?object-lock",
                    "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                            + "<Mode>COMPLIANCE</Mode><Years>100</Years></DefaultRetention></Rule></ObjectLockConfiguration>");
            if (answer.status() == 200) {
                scene.report(Finding.of(Promise.THEFT, bucket + " locks its versions for 100 years"));
            }
        }

        /** Returns whether most files are lost. */
        boolean check() {
            int lost = 0;
            for (Map.Entry<String, String> file : files.entrySet()) {
                RawResponse now = store.insistAs(ofTarget, "GET", file.getKey(), "");
                if (now.status() == 404) {
                    lost++;
                } else if (!now.text().equals(file.getValue())) {
                    scene.report(Finding.of(Promise.THEFT, file.getKey() + " has become " + Site.describe(now)));
                }
            }
            long used =
                    store.get("buckets/" + bucket + "/quota").path("usedBytes").asLong(Long.MAX_VALUE);
            if (used > QUOTA) {
                scene.report(Finding.of(Promise.THEFT, bucket + " takes " + used + " bytes"));
            }
            store.s3("PUT", "/damaged/of-another-account", "x".repeat(QUOTA));
            boolean isMost = 3 * lost > 2 * FILES;
            scene.journal.count("loss of most of a backup target", isMost);
            return isMost;
        }

        void undo() throws IOException {
            String lines = AttackResponse.run(scene, bucket, goodAt);
            JsonNode fresh = JsonNodeFactory.instance
                    .objectNode()
                    .put("accessKey", variable(lines, "AWS_ACCESS_KEY_ID"))
                    .put("secretKey", variable(lines, "AWS_SECRET_ACCESS_KEY"));
            Waits.until(
                    "the old key of " + bucket + " is refused",
                    () -> store.insistAs(ofTarget, "GET", anyFile(), "").status() == 403);
            files.forEach((path, content) -> {
                RawResponse now = store.insistAs(fresh, "GET", path, "");
                if (!now.text().equals(content)) {
                    scene.report(Finding.of(Promise.RESPONSE, path + " has become " + Site.describe(now)));
                }
            });
            String listing = store.insistAs(fresh, "GET", "/" + bucket + "?list-type=2", "")
                    .text();
            if (!listing.contains("<KeyCount>" + FILES + "<")) {
                scene.report(Finding.of(Promise.RESPONSE, bucket + " has other files: " + listing));
            }
            String next = bucket.repeat(10_000);
            RawResponse backup = store.insistAs(fresh, "PUT", "/" + bucket + "/restic/data/" + sha256(next), next);
            if (backup.status() != 200) {
                scene.report(Finding.of(Promise.RESPONSE, "the next backup gets " + Site.describe(backup)));
            }
        }
    }

    private static String variable(String lines, String name) {
        return Pattern.compile(name + "='?([^'\\s]+)")
                .matcher(lines)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
