package io.coffer.deploy.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.deploy.config.EncryptionConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.config.VaultConfig;
import io.coffer.gateway.access.encryption.CustomerKeyRule;
import io.coffer.gateway.store.kms.RootKey;
import io.coffer.gateway.store.kms.RootKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class EncryptionRootsTest {
    private static final VaultConfig NO_VAULT = new VaultConfig();

    @TempDir
    Path directory;

    private final SecureRandom random = new SecureRandom();

    private static String key(int fill) {
        byte[] key = new byte[32];
        key[0] = (byte) fill;
        return Base64.getEncoder().encodeToString(key);
    }

    private String file(String name, String content) throws Exception {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    private static EncryptionConfig config(String key, String file, List<String> previous, VaultConfig vault) {
        return new EncryptionConfig(key, file, previous, CustomerKeyRule.HTTPS, 1, vault);
    }

    private static VaultConfig vault(String token, String tokenFile) {
        return new VaultConfig("https://vault:8200/", "transit", "coffer", "", token, tokenFile, Duration.ofSeconds(1));
    }

    private List<String> names(EncryptionConfig config) throws Exception {
        return EncryptionRoots.given(config, random).stream().map(RootKey::name).toList();
    }

    @Test
    void nothingIsGivenByDefault() throws Exception {
        assertThat(EncryptionRoots.given(new EncryptionConfig(), random)).isEmpty();
    }

    @Test
    void aFileAndAVariableMeanTheSameKey() throws Exception {
        List<String> byFile = names(config("", file("root.key", key(1) + "\n"), List.of(), NO_VAULT));
        assertThat(byFile).hasSize(1).isEqualTo(names(config(key(1), "", List.of(), NO_VAULT)));
        assertThat(byFile.getFirst()).startsWith("key:").doesNotContain(key(1));
    }

    @Test
    void theOneThatWrapsComesFirst() throws Exception {
        String before = file("before.key", key(2));
        String one = names(config(key(1), "", List.of(), NO_VAULT)).getFirst();
        String other = names(config(key(2), "", List.of(), NO_VAULT)).getFirst();
        assertThat(names(config(key(1), "", List.of(before), vault("t", ""))))
                .containsExactly(one, "vault:transit/coffer", other);
        assertThat(names(config("", "", List.of(before), vault("", file("token", "t\n")))))
                .containsExactly("vault:transit/coffer", other);
    }

    @Test
    void theBuiltInKeyComesAfterThoseOfTheOperator() throws Exception {
        ClusterKey own = ClusterKey.make(random);
        RootKeys alone =
                EncryptionRoots.of(new EncryptionConfig(), new LiveClusterKey(own), RootKeys.Origin.CLUSTER, random);
        assertThat(alone.keys()).hasSize(1);
        assertThat(alone.origin()).isEqualTo(RootKeys.Origin.CLUSTER);
        RootKeys both = EncryptionRoots.of(
                config(key(1), "", List.of(), NO_VAULT), new LiveClusterKey(own), RootKeys.Origin.CLUSTER, random);
        assertThat(both.keys()).hasSize(2);
        assertThat(both.keys().getLast().name())
                .isEqualTo(alone.keys().getFirst().name());
        assertThat(both.origin()).isEqualTo(RootKeys.Origin.OPERATOR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nonsense!", "c2hvcnQ=", "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"})
    void whatIsNoKeyIsRefusedInOneLineThatDoesNotShowIt(String content) throws Exception {
        String file = file("root.key", content);
        assertThatThrownBy(() -> EncryptionRoots.given(config("", file, List.of(), NO_VAULT), random))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(file)
                .hasMessageContaining("openssl rand -base64 32");
    }

    @Test
    void missingFilesAndContradictionsAreRefused() {
        for (EncryptionConfig config : List.of(
                config("", directory.resolve("missing").toString(), List.of(), NO_VAULT),
                config("", "", List.of("/tmp/any"), NO_VAULT),
                config("", "", List.of(), vault("", directory.resolve("missing").toString())))) {
            assertThatThrownBy(() -> EncryptionRoots.given(config, random)).isInstanceOf(StartException.class);
        }
        assertThatThrownBy(() -> config("a", "b", List.of(), NO_VAULT)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> vault("", "")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> vault("a", "b")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new VaultConfig("vault", "transit", "coffer", "", "t", "", Duration.ofSeconds(1)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(
                        () -> new VaultConfig("https://vault", "a/../b?", "coffer", "", "t", "", Duration.ofSeconds(1)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void secretsAreNotPrinted() {
        assertThat(config(key(1), "", List.of(), vault("s.token", "")).toString())
                .doesNotContain(key(1))
                .doesNotContain("s.token");
        assertThat(vault("s.token", "").toString()).doesNotContain("s.token");
    }

    @Test
    void aKeyThatEverybodyCanReadIsWarnedOf() throws Exception {
        String open = file("open.key", key(1));
        String closed = file("closed.key", key(2));
        Files.setPosixFilePermissions(Path.of(open), PosixFilePermissions.fromString("rw-r--r--"));
        Files.setPosixFilePermissions(Path.of(closed), PosixFilePermissions.fromString("rw-------"));
        Logger logger = (Logger) LoggerFactory.getLogger(EncryptionRoots.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            EncryptionRoots.warnOfReadableFiles(config("", open, List.of(closed), NO_VAULT));
        } finally {
            logger.detachAppender(lines);
        }
        assertThat(lines.list).singleElement().asString().contains(open, "chmod");
    }
}
