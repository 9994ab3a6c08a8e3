package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A metadata backup in a bucket of another store, made with the calls of the console. */
@OwnStore
@Tag(Suite.UPGRADE)
final class BackupInBucketIT {
    private static final String OTHER_KEY = "OTHERSTORE";
    private static final String CONTENT = "too large for the metadata ".repeat(4000);

    @Test
    void itIsScheduledVerifiedAndRestored(@TempDir Path temp) throws Exception {
        Path data = temp.resolve("data");
        Path passphrase = Files.writeString(temp.resolve("passphrase"), "four words and more");
        try (StoreProcess other = StoreProcess.start(
                        List.of(temp.resolve("other")), Map.of("COFFER_ROOT_ACCESS_KEY", OTHER_KEY));
                Store safe = client(other, OTHER_KEY)) {
            String location = "s3://" + safe.newBucket() + "/meta";
            String order = """
                    {"location": "%s", "endpoint": "%s", "region": "us-east-1", "accessKey": "%s", "secretKey": "%s",
                     "key": "%s", "every": "1h", "last": 24, "days": 30}
                    """.formatted(
                            location,
                            other.s3(),
                            OTHER_KEY,
                            StoreProcess.SECRET_KEY,
                            Base64.getEncoder().encodeToString(Files.readAllBytes(passphrase)));
            String object;
            try (StoreProcess process = StoreProcess.start(List.of(data));
                    Store store = client(process, StoreProcess.ACCESS_KEY)) {
                call(store, "POST", "backup", order.replace(StoreProcess.SECRET_KEY, "wrong"));
                assertThat(ended(store, "FAILED").path("problem").asString()).contains("SignatureDoesNotMatch");
                call(store, "POST", "backup", order);
                String first = ended(store, "DONE").path("id").asString();
                call(store, "PUT", "backup/schedule", order);

                // Only the second backup has the object, and it is made with the keys that the schedule has stored.
                object = "/" + store.newBucket() + "/object";
                assertThat(store.request("PUT", object).body(CONTENT).send().status())
                        .isEqualTo(200);
                call(store, "POST", "backup/schedule/run", "");
                String second = ended(store, "DONE").path("id").asString();
                await().untilAsserted(() -> assertThat(listed(store, "id")).containsExactlyInAnyOrder(first, second));
                call(store, "POST", "backups/" + second + "/verify", "");
                await().untilAsserted(() ->
                        assertThat(listed(store, "state")).containsExactlyInAnyOrder("STORED", "VERIFIED"));
                assertThat(process.stop()).isZero();
            }

            RealFileSystem.at(data).deleteRecursively("meta");
            assertThat(CofferCommand.run(
                            Map.of("AWS_ACCESS_KEY_ID", OTHER_KEY, "AWS_SECRET_ACCESS_KEY", StoreProcess.SECRET_KEY),
                            "restore",
                            location,
                            data.toString(),
                            "--endpoint=" + other.s3(),
                            "--key-file=" + passphrase))
                    .contains("Nothing of the backup is lost");
            try (StoreProcess process = StoreProcess.start(List.of(data));
                    Store store = client(process, StoreProcess.ACCESS_KEY)) {
                assertThat(store.request("GET", object).send().text()).isEqualTo(CONTENT);
            }
        }
    }

    private static Store client(StoreProcess process, String accessKey) {
        return new Store(process.s3(), process.admin(), accessKey, StoreProcess.SECRET_KEY);
    }

    /** Waits for the end of the running backup, and requires its state. */
    private static JsonNode ended(Store store, String state) {
        JsonNode backup = await().until(
                        () -> call(store, "GET", "backup", ""),
                        found -> !found.path("state").asString().equals("RUNNING"));
        assertThat(backup.path("state").asString()).as(backup.toString()).isEqualTo(state);
        return backup;
    }

    private static List<String> listed(Store store, String field) {
        return call(store, "GET", "backups", "").path("items").findValuesAsString(field);
    }

    private static JsonNode call(Store store, String method, String route, String body) {
        RawResponse answer = store.admin(method, "/v1/" + route).body(body).send();
        assertThat(answer.status()).as(answer.text()).isBetween(200, 299);
        return JsonMapper.shared().readTree(answer.text());
    }
}
