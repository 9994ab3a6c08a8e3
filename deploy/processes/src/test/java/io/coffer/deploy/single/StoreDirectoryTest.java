package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreDirectoryTest {
    @TempDir
    private Path temp;

    @Test
    void aDirectoryWithSomebodyElsesFilesIsRefused() throws Exception {
        Files.writeString(temp.resolve("thesis.tex"), "years of work");
        assertThatThrownBy(() -> StoreDirectory.at(temp.toString()))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("thesis.tex");
    }

    @Test
    void aPlainFileIsRefused() throws Exception {
        Path file = Files.writeString(temp.resolve("file"), "");
        assertThatThrownBy(() -> StoreDirectory.at(file.toString())).isInstanceOf(StartException.class);
    }

    /** The next start would refuse the store for the files of the backup, and a lost disk would take both. */
    @Test
    void aDamagedIdentityIsRefused() throws Exception {
        Files.writeString(temp.resolve("store"), "coffer-store: 3\n");
        assertThatThrownBy(() -> StoreDirectory.at(temp.toString()).identity())
                .isInstanceOf(StartException.class)
                .hasMessageContaining("damaged");
    }

    @Test
    void rootCredentialsAreMadeOnceAndOnlyTheOwnerReadsThem() throws Exception {
        var keys = StoreDirectory.at(temp.toString()).inside(StoreDirectory.KEYS);
        RootCredentials made = RootCredentials.find(Map.of(), keys, new SecureRandom());
        RootCredentials kept = RootCredentials.find(Map.of(), keys, new SecureRandom());
        assertThat(made.made()).isTrue();
        assertThat(kept.made()).isFalse();
        assertThat(kept.accessKey()).isEqualTo(made.accessKey());
        assertThat(kept.secretKey()).isEqualTo(made.secretKey()).hasSize(40);
        assertThat(made.toString()).doesNotContain(made.secretKey());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(temp.resolve("keys/root"))))
                .isEqualTo("rw-------");
    }

    @Test
    void rootCredentialsOfTheEnvironmentWinAndAreNotWrittenDown() throws Exception {
        var keys = StoreDirectory.at(temp.toString()).inside(StoreDirectory.KEYS);
        RootCredentials given = RootCredentials.find(
                Map.of("COFFER_ROOT_ACCESS_KEY", "myself", "COFFER_ROOT_SECRET_KEY", "long enough"),
                StoreDirectory.at(temp.toString()).inside(StoreDirectory.KEYS),
                new SecureRandom());
        assertThat(given.made()).isFalse();
        assertThat(keys.list("")).isEmpty();
    }

    @Test
    void rootCredentialsOfMinioAreTakenWhereThereAreNoOthers() throws Exception {
        Map<String, String> minio = Map.of("MINIO_ROOT_USER", "admin@home", "MINIO_ROOT_PASSWORD", "long enough");
        assertThat(RootCredentials.given(minio)).hasValueSatisfying(pair -> {
            assertThat(pair.accessKey()).isEqualTo("admin@home");
            assertThat(pair.secretKey()).isEqualTo("long enough");
        });
        Map<String, String> both = new HashMap<>(minio);
        both.put("COFFER_ROOT_ACCESS_KEY", "own");
        both.put("COFFER_ROOT_SECRET_KEY", "own secret");
        assertThat(RootCredentials.given(both))
                .hasValueSatisfying(pair -> assertThat(pair.accessKey()).isEqualTo("own"));
        assertThatThrownBy(() -> RootCredentials.given(Map.of("MINIO_ROOT_USER", "admin")))
                .hasMessage("MINIO_ROOT_USER and MINIO_ROOT_PASSWORD go together");
    }

    @Test
    void halfOrUnusableRootCredentialsAreRefused() throws Exception {
        var keys = StoreDirectory.at(temp.toString()).inside(StoreDirectory.KEYS);
        for (Map<String, String> environment : java.util.List.of(
                Map.of("COFFER_ROOT_ACCESS_KEY", "access"),
                Map.of("COFFER_ROOT_SECRET_KEY", "long enough"),
                Map.of("COFFER_ROOT_ACCESS_KEY", "a/b", "COFFER_ROOT_SECRET_KEY", "long enough"),
                Map.of("COFFER_ROOT_ACCESS_KEY", "access", "COFFER_ROOT_SECRET_KEY", "short"))) {
            assertThatThrownBy(() -> RootCredentials.find(environment, keys, new SecureRandom()))
                    .isInstanceOf(StartException.class);
        }
    }
}
