package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.io.MountPoints;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A store of one process is given a directory that the table of file systems lists, and at which nothing is mounted. */
@EnabledOnOs(OS.LINUX)
final class EmptyMountPointTest {
    @TempDir
    private Path temp;

    private Path fstab;
    private Path point;

    @BeforeEach
    void listMountPoint() throws Exception {
        point = Files.createDirectory(temp.resolve("b"));
        fstab = Files.writeString(temp.resolve("fstab"), "UUID=1 " + point + " xfs nofail 0 2\n");
        System.setProperty(MountPoints.FSTAB_PROPERTY, fstab.toString());
    }

    @AfterEach
    void forgetTable() {
        System.clearProperty(MountPoints.FSTAB_PROPERTY);
    }

    @Test
    void noStoreIsFoundedThere() {
        assertThatThrownBy(() -> start("a", "b").close())
                .isInstanceOf(StartException.class)
                .hasMessageContaining("nothing is mounted there: mount it");
        assertThat(temp.resolve("a")).doesNotExist();
        assertThat(point).isEmptyDirectory();
    }

    @Test
    void anExistingStoreStartsWithoutItAndTakesItInLater() throws Exception {
        start("a").close();
        try (CofferServer _ = start("a", "b")) {
            assertThat(point).isEmptyDirectory();

            Files.writeString(fstab, "");
            Path identity = point.resolve(StoreDirectory.DISK).resolve(DiskIdentity.FILE_NAME);
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(identity));
        }
    }

    private CofferServer start(String... directories) throws Exception {
        List<String> paths = Stream.of(directories)
                .map(name -> "'" + temp.resolve(name) + "'")
                .toList();
        String yaml = "directories: " + paths + "\ns3:\n  address: 127.0.0.1:0\nadmin:\n  address: 127.0.0.1:0\n";
        return CofferServer.start(
                ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of())),
                Map.of("COFFER_ROOT_ACCESS_KEY", "ROOTKEY", "COFFER_ROOT_SECRET_KEY", "secret-0123456789"),
                AcceptedLosses.NONE);
    }
}
