package io.coffer.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.config.HostPort;
import io.coffer.common.io.FileSystem;
import io.coffer.deploy.cli.server.ServerCommand;
import io.coffer.deploy.single.StoreDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class MinioConventionsTest {
    @Test
    void aPortAloneIsOnAllInterfaces() {
        assertThat(MinioConventions.address(":9001")).isEqualTo(new HostPort("0.0.0.0", 9001));
        assertThat(MinioConventions.address("[::1]:9001")).isEqualTo(new HostPort("::1", 9001));
    }

    @ParameterizedTest
    @CsvSource({
        "MINIO_KMS_SECRET_KEY, name:c2VjcmV0",
        "MINIO_KMS_SECRET_KEY_FILE, /run/secrets/kms",
        "MINIO_KMS_KES_ENDPOINT, https://kes.example"
    })
    void aKeyOfMinioIsNamedAsUnusedUnlessCofferHasOneToo(String variable, String value) {
        EncryptionConfig none = new EncryptionConfig();
        assertThat(MinioConventions.unusedKeys(Map.of(variable, value), none))
                .get()
                .asString()
                .contains(variable.replace("_FILE", ""), "COFFER_ENCRYPTION_ROOT_KEY_FILE")
                .doesNotContain("c2VjcmV0");

        assertThat(MinioConventions.unusedKeys(
                        Map.of(variable, value),
                        new EncryptionConfig("", "/key", List.of(), none.customerKeys(), 1, none.vault())))
                .isEmpty();
        // MinIO's image sets the first variable, for a file that need not exist.
        assertThat(MinioConventions.unusedKeys(
                        Map.of("MINIO_KMS_SECRET_KEY_FILE", "kms_master_key", "MINIO_KMS_AUTO_ENCRYPTION", "on"), none))
                .isEmpty();
    }

    @Test
    void rangesOfDirectoriesAreCounted() {
        assertThat(MinioConventions.directories(List.of("/data{1...3}", "/more")))
                .containsExactly("/data1", "/data2", "/data3", "/more");
        assertThat(MinioConventions.directories(List.of("/d{09...10}/{1...2}")))
                .containsExactly("/d09/1", "/d09/2", "/d10/1", "/d10/2");
        assertThat(MinioConventions.directories(List.of("/data{1..3}"))).containsExactly("/data{1..3}");
    }

    @Test
    void s3IsServedEverywhereOnlyWhereMinioWasMeantAndNoAddressIsGiven() {
        Map<String, String> minio = Map.of("MINIO_ROOT_USER", "admin", "MINIO_ROOT_PASSWORD", "long enough");
        assertThat(MinioConventions.isIn(minio, List.of())).isTrue();
        assertThat(MinioConventions.isIn(Map.of(), List.of())).isFalse();
        assertThat(MinioConventions.isIn(
                        Map.of(
                                "MINIO_ROOT_USER",
                                "a",
                                "MINIO_ROOT_PASSWORD",
                                "b",
                                "COFFER_S3_ADDRESS",
                                "127.0.0.1:9000"),
                        List.of()))
                .isFalse();
        assertThat(MinioConventions.isIn(Map.of("MINIO_ROOT_USER", "a", "COFFER_ROOT_ACCESS_KEY", "b"), List.of()))
                .isFalse();
    }

    @Test
    void theKeyPairMayBeInFilesAsContainersHaveIt(@TempDir Path temp) throws Exception {
        Map<String, String> files = Map.of(
                "MINIO_ROOT_USER_FILE",
                Files.writeString(temp.resolve("user"), "admin\n").toString(),
                "MINIO_ROOT_PASSWORD_FILE",
                Files.writeString(temp.resolve("password"), "long enough\r\n").toString());
        RootCredentials given = RootCredentials.given(files).orElseThrow();
        assertThat(given.accessKey()).isEqualTo("admin");
        assertThat(given.secretKey()).isEqualTo("long enough");
        assertThat(MinioConventions.isIn(files, List.of())).isTrue();

        Map<String, String> own = Map.of(
                "COFFER_ROOT_ACCESS_KEY",
                "coffer-root",
                "COFFER_ROOT_SECRET_KEY_FILE",
                temp.resolve("password").toString());
        assertThat(RootCredentials.own(own).orElseThrow().secretKey()).isEqualTo("long enough");
        assertThat(ServerCommand.OTHER_VARIABLES).containsAll(own.keySet());
    }

    /** A store must not make itself another key pair because a secret wasn't mounted; the names in MinIO's image mean nothing where they aren't. */
    @Test
    void aSecretThatIsntThereIsMissed(@TempDir Path temp) throws Exception {
        String gone = temp.resolve("gone").toString();
        assertThatThrownBy(() ->
                        RootCredentials.given(Map.of("MINIO_ROOT_USER_FILE", gone, "MINIO_ROOT_PASSWORD_FILE", gone)))
                .hasMessageStartingWith("can't read " + gone + ", which MINIO_ROOT_USER_FILE names");
        Map<String, String> image =
                Map.of("MINIO_ROOT_USER_FILE", "access_key", "MINIO_ROOT_PASSWORD_FILE", "secret_key");
        assertThat(RootCredentials.given(image)).isEmpty();
        assertThat(MinioConventions.isIn(image, List.of())).isFalse();
        assertThatThrownBy(() -> RootCredentials.given(Map.of("COFFER_ROOT_ACCESS_KEY_FILE", "access_key")))
                .hasMessageContaining("COFFER_ROOT_ACCESS_KEY_FILE");
    }

    /** Its variables may be there for a MinIO beside the store. */
    @Test
    void aStoreWithAKeyPairOfItsOwnGoesOnAsItWas(@TempDir Path temp) throws Exception {
        FileSystem keys = StoreDirectory.at(temp.toString()).inside(StoreDirectory.KEYS);
        RootCredentials kept = RootCredentials.find(Map.of(), keys, new SecureRandom());
        Map<String, String> minio = Map.of("MINIO_ROOT_USER", "minioadmin", "MINIO_ROOT_PASSWORD", "minioadmin");
        assertThat(RootCredentials.find(minio, keys, new SecureRandom()).accessKey())
                .isEqualTo(kept.accessKey());
        assertThat(MinioConventions.isIn(minio, List.of(temp.toString()))).isFalse();
        assertThat(RootCredentials.own(minio)).isEmpty();
    }

    @Test
    void theOriginsOfMinioCountUnlessCoffersAreSet() {
        String minio = "MINIO_API_CORS_ALLOW_ORIGIN";
        String own = "COFFER_S3_CORS_ORIGINS";
        assertThat(MinioConventions.translated(Map.of())).isEmpty();
        assertThat(MinioConventions.translated(Map.of(minio, "*"))).containsEntry(own, "*");
        assertThat(MinioConventions.translated(Map.of(minio, "*", own, ""))).containsEntry(own, "");
    }

    @Test
    void theOriginsOfMinioNeitherStopAStartNorOverrideAFile(@TempDir Path temp) throws Exception {
        Map<String, String> minio =
                Map.of("MINIO_API_CORS_ALLOW_ORIGIN", "a.example, https://b.example/, https://c.example");
        Path file = Files.writeString(temp.resolve("c.yaml"), "s3.cors-origins: [https://own.example]");

        assertThat(origins(minio, "data")).containsExactly("https://c.example");
        assertThat(origins(minio, "--config", file.toString())).containsExactly("https://own.example");
    }

    private static List<String> origins(Map<String, String> environment, String... arguments) throws Exception {
        return CommandLine.populateCommand(new ServerCommand(), arguments)
                .config(environment)
                .s3()
                .corsOrigins();
    }
}
