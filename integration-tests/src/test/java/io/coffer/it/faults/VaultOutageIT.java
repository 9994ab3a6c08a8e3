package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the clients' view when the Vault with the encryption key is in trouble while a gateway starts. */
@OwnStore
@Tag(Suite.FEATURES)
class VaultOutageIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Pattern AVAILABLE = Pattern.compile("\ncoffer_s3_requests_available ([0-9.]+)");

    private final VaultStandIn vault = new VaultStandIn();

    @TempDir
    private Path temp;

    VaultOutageIT() throws Exception {}

    @AfterEach
    void close() {
        vault.close();
    }

    private StoreProcess start() throws Exception {
        return StoreProcess.start(
                List.of(temp.resolve("store")),
                Map.of(
                        "COFFER_ENCRYPTION_VAULT_ADDRESS", vault.address(),
                        "COFFER_ENCRYPTION_VAULT_TOKEN_FILE",
                                temp.resolve("token").toString(),
                        "COFFER_ENCRYPTION_VAULT_TIMEOUT", "1s"));
    }

    private static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private static double availableRequests(Store store) {
        Matcher metric =
                AVAILABLE.matcher(store.adminRequest("GET", "/metrics").send().text());
        assertThat(metric.find()).isTrue();
        return Double.parseDouble(metric.group(1));
    }

    @Test
    void noRequestIsHeldForeverAndAllIsWellWhenVaultIs() throws Exception {
        Path token = Files.writeString(temp.resolve("token"), "first");
        try (StoreProcess process = start();
                Store store = client(process)) {
            store.s3().createBucket(create -> create.bucket("vault"));
            assertThat(store.request("PUT", "/vault/x").body("secret").send().header("x-amz-server-side-encryption"))
                    .isEqualTo("AES256");
            process.stop();
        }
        vault.stalls = true;
        try (StoreProcess process = start();
                Store store = client(process)) {
            double before = availableRequests(store);
            assertThat(readTogether(store, 20)).extracting(RawResponse::status).containsOnly(503);
            Awaitility.await("requests that may begin")
                    .atMost(PATIENCE)
                    .until(() -> availableRequests(store) == before);
            vault.stalls = false;
            Awaitility.await("the object")
                    .atMost(PATIENCE)
                    .until(() -> store.request("GET", "/vault/x").send().text().equals("secret"));
            process.stop();
        }
        Path elsewhere = temp.resolve("elsewhere");
        try (StoreProcess process = start();
                Store store = client(process)) {
            Files.move(token, elsewhere);
            assertThat(store.request("GET", "/vault/x").send().status())
                    .as("without a token for a moment")
                    .isEqualTo(503);
            Files.move(elsewhere, token);
            Awaitility.await("the object")
                    .atMost(PATIENCE)
                    .until(() -> store.request("GET", "/vault/x").send().text().equals("secret"));
        }
    }

    private static List<RawResponse> readTogether(Store store, int readers) throws Exception {
        List<RawResponse> answers = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<RawResponse>> all = new ArrayList<>();
            for (int i = 0; i < readers; i++) {
                all.add(threads.submit(() -> store.request("GET", "/vault/x").send()));
            }
            for (Future<RawResponse> one : all) {
                answers.add(one.get());
            }
        }
        return answers;
    }
}
