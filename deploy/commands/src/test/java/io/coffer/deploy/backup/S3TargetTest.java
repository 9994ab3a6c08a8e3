package io.coffer.deploy.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.BackupOwner;
import io.coffer.common.backup.BackupReader;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.BackupTargetContract;
import io.coffer.common.backup.BackupWriter;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.id.ClusterId;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.core.outbound.Trust;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a store of this project, which checks signatures and digests. */
@Tag(Suite.UPGRADE)
final class S3TargetTest extends BackupTargetContract {
    private static final String ACCESS_KEY = "AKIACOFFERTEST000000";
    private static final String SECRET_KEY = "a-secret-for-tests";
    /** Some pages for what the contract lists. */
    private static final int PAGE = 7;

    private static final AtomicInteger PREFIXES = new AtomicInteger();

    @TempDir
    private static Path directory;

    private static CofferServer server;

    @BeforeAll
    static void start() throws Exception {
        String yaml =
                "directories: ['" + directory + "']\ns3:\n  address: 127.0.0.1:0\nadmin:\n  address: 127.0.0.1:0\n";
        ServerConfig config =
                ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of()));
        server = CofferServer.start(
                config,
                Map.of("COFFER_ROOT_ACCESS_KEY", ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", SECRET_KEY),
                AcceptedLosses.NONE);
        LocalStores.send(server, "PUT", "", new byte[0]);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static S3Location location(String place, String secret) throws BackupException {
        return S3Location.parse("s3://" + place, server.s3(), "us-east-1", ACCESS_KEY, secret, Trust.SYSTEM);
    }

    private static BackupTarget target(String place, String secret) throws BackupException {
        return new S3Target(location(place, secret), Duration.ofMillis(100), PAGE);
    }

    @Override
    protected BackupTarget target() throws Exception {
        return target("bucket/a prefix & <more>/" + PREFIXES.incrementAndGet() + '/', SECRET_KEY);
    }

    @Test
    void aRepositoryIsKeptThere() throws Exception {
        BackupOwner owner = new BackupOwner(new ClusterId(new UUID(1, 2)), new UUID(3, 4));
        BackupKey key = BackupKey.ofPassphrase("correct horse");
        byte[] large = new byte[9 << 20];
        large[large.length - 1] = 7;
        try (BackupTarget target = target()) {
            BackupRepository repository = BackupRepository.open(target, key, owner, WallClock.SYSTEM);
            String first = backUp(repository, new byte[5]).id();
            BackupSummary second = backUp(repository, large);
            repository.delete(first);
            BackupReader reader = BackupRepository.openToRead(target, key).read(second.id());
            reader.verify(read -> {});
            try (InputStream bytes = reader.open("file")) {
                assertThat(Arrays.equals(bytes.readAllBytes(), large)).isTrue();
            }
            assertThat(target.list("leases")).isEmpty();
        }
    }

    private static BackupSummary backUp(BackupRepository repository, byte[] content) throws IOException {
        try (BackupWriter writer = repository.write()) {
            writer.add("file", content.length, new ByteArrayInputStream(content));
            return writer.finish(new ClusterPoint("1.2.3", 1, new TreeMap<>()));
        }
    }

    @Test
    void onlyPlacesInBucketsAndPlainEndpointsAreTaken() {
        for (String place : List.of("/a", "s3://", "s3:///a", "s3://b//a")) {
            assertThatThrownBy(() -> S3Location.parse(place, server.s3(), "r", "a", "s", Trust.SYSTEM))
                    .as(place)
                    .isInstanceOf(BackupException.class);
        }
        for (String endpoint : List.of("ftp://h", "https://user:secret@h", "https://h/path", "h:1")) {
            assertThatThrownBy(() -> S3Location.parse("s3://b/p", URI.create(endpoint), "r", "a", "s", Trust.SYSTEM))
                    .as(endpoint)
                    .hasMessageEndingWith("isn't an endpoint such as https://s3.example.com");
        }
    }

    @Test
    void whatWontPassIsToldAtOnce() throws Exception {
        assertThatThrownBy(() -> target("missing", SECRET_KEY).list("a"))
                .isInstanceOf(BackupException.class)
                .hasMessage("there is no bucket 'missing' at " + server.s3());
        assertThatThrownBy(() -> target("bucket", "wrong").put("a", new byte[1]))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("403 SignatureDoesNotMatch");
    }
}
