package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** Does what {@code docs/use/encryption.md} says, in its words. */
@OwnStore
@Tag(Suite.FEATURES)
class EncryptionPageIT {
    private static final String BODY = "the backup server's secret";

    @TempDir
    Path directory;

    private String page = "";
    private String id = "";

    @BeforeEach
    void readPage() throws IOException {
        page = Files.readString(Checkout.directory().resolve("docs/use/encryption.md"));
    }

    /** The commands of the page that begin like this, in order. */
    private List<String> commands(String beginning) {
        return page.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(beginning))
                .toList();
    }

    private void shell(String command) throws Exception {
        Process process = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .inheritIO()
                .start();
        assertThat(process.waitFor()).as(command).isZero();
    }

    /** Runs a command of the page with the key's id in it; answers what it printed. */
    private String coffer(StoreProcess store, String command) throws Exception {
        List<String> words = new ArrayList<>();
        Matcher matcher = Pattern.compile("\"([^\"]*)\"|(\\S+)").matcher(command.replaceFirst("^coffer ", ""));
        while (matcher.find()) {
            words.add(matcher.group(1) == null ? matcher.group(2).replace("ID", id) : matcher.group(1));
        }
        words.add("--json");
        return CofferCommand.run(Map.of("COFFER_ADMIN", store.admin().toString()), words.toArray(String[]::new));
    }

    private StoreProcess start(String root, String previous) throws Exception {
        return StoreProcess.start(
                List.of(directory.resolve("disk")),
                Map.of(
                        "COFFER_ENCRYPTION_ROOT_KEY_FILE",
                        directory.resolve(root).toString(),
                        "COFFER_ENCRYPTION_PREVIOUS_ROOT_KEY_FILES",
                        previous.isEmpty() ? "" : directory.resolve(previous).toString()));
    }

    private static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    @Test
    void itsStepsDoWhatItSays() throws Exception {
        List<String> makeKey = commands("(umask 077; openssl rand");
        assertThat(makeKey).hasSize(2);
        shell(makeKey.getFirst());
        List<String> keys = commands("coffer admin kms key");
        assertThat(keys).hasSize(8);
        String builtIn;
        try (StoreProcess process = StoreProcess.start(List.of(directory.resolve("disk")));
                Store store = client(process)) {
            Matcher made = Pattern.compile("\"keyId\":\"([^\"]*)\"").matcher(coffer(process, keys.getFirst()));
            assertThat(made.find()).isTrue();
            id = made.group(1);
            store.s3().createBucket(create -> create.bucket("backups"));
            assertThat(store.s3()
                            .putObject(put -> put.bucket("backups").key("default"), RequestBody.fromString(BODY))
                            .serverSideEncryption())
                    .isEqualTo(ServerSideEncryption.AES256);
            store.s3()
                    .putObject(
                            put -> put.bucket("backups")
                                    .key("dump.tar")
                                    .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                                    .ssekmsKeyId("alias/backup"),
                            RequestBody.fromString(BODY));
            assertThat(coffer(process, keys.get(1))).contains(id, "alias/backup", "the backup server's");
            assertThat(coffer(process, keys.get(2))).contains("\"versions\":2");
            assertThat(read(store)).isEqualTo(BODY);
            coffer(process, keys.get(3));
            assertThat(store.request("GET", "/backups/dump.tar").send().code()).isEqualTo("KMS.DisabledException");
            coffer(process, keys.get(4));
            assertThat(read(store)).isEqualTo(BODY);
            store.admin("POST", "/v1/accounts").body("{\"name\":\"ann\"}").send();
            assertThat(coffer(process, keys.get(5))).contains("\"users\":\"ann,root\"");
            coffer(process, keys.get(6));
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> coffer(process, keys.get(7)).contains("\"state\":\"done\""));
            assertThat(coffer(process, keys.get(1))).contains("\"dataVersions\":\"2..2\"");
            builtIn = encryptionKeys(process).getFirst();
            assertThat(read(store)).isEqualTo(BODY);
        }
        String first;
        try (StoreProcess process = start("encryption.key", "");
                Store store = client(process)) {
            awaitOneEncryptionKeyOtherThan(builtIn, process);
            first = encryptionKeys(process).getFirst();
            assertThat(read(store)).isEqualTo(BODY);
        }
        shell(makeKey.getLast());
        try (StoreProcess process = start("encryption-2.key", "encryption.key");
                Store store = client(process)) {
            assertThat(read(store)).isEqualTo(BODY);
            awaitOneEncryptionKeyOtherThan(first, process);
        }
        try (StoreProcess process = start("encryption-2.key", "");
                Store store = client(process)) {
            assertThat(read(store)).isEqualTo(BODY);
        }
    }

    private List<String> encryptionKeys(StoreProcess process) throws Exception {
        return Pattern.compile("key:[0-9a-f]{16}")
                .matcher(coffer(process, "coffer admin kms key list"))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    private void awaitOneEncryptionKeyOtherThan(String former, StoreProcess process) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> encryptionKeys(process), keys -> keys.size() == 1 && !keys.contains(former));
    }

    private static String read(Store store) {
        return store.s3()
                .getObjectAsBytes(get -> get.bucket("backups").key("dump.tar"))
                .asUtf8String();
    }
}
