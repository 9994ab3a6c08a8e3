package io.coffer.deploy.backup;

import static io.coffer.deploy.backup.LocalStores.admin;
import static io.coffer.deploy.backup.LocalStores.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.single.CofferServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks serve whatever metadata an operator ends with: those of a second restore, or those that he had put aside. */
@Tag(Suite.UPGRADE)
final class RestoredStoreTest {
    /** Too large for the metadata: a disk has it. */
    private static final byte[] OBJECT = new byte[200_000];

    @TempDir
    private Path temp;

    private Path data;
    private Path aside;

    /** A store with an object, a backup of its metadata, and the metadata out of the way. */
    @BeforeEach
    void loseTheMetadata() throws Exception {
        data = temp.resolve("data");
        aside = temp.resolve("aside");
        Arrays.fill(OBJECT, (byte) 7);
        try (CofferServer server = start()) {
            send(server, "PUT", "", new byte[0]);
            send(server, "PUT", "object", OBJECT);
            admin(server, "backup", "create", temp.resolve("backups").toString(), "--unencrypted");
        }
        Files.move(data.resolve("meta"), aside);
    }

    private CofferServer start() throws Exception {
        return LocalStores.start(List.of(data));
    }

    private String restore() {
        return LocalStores.restore(temp.resolve("backups").toString(), data.toString(), "--unencrypted");
    }

    @Test
    @Tag(Suite.CI)
    void aBackupCanBeRestoredAgainAfterTheStoreHasGoneOnFromIt() throws Exception {
        assertThat(restore())
                .startsWith("0 ")
                .contains(
                        "Nothing of the backup is lost (objects and older versions: 1)",
                        "The backup that was completed at ");
        try (CofferServer server = start()) {
            send(server, "PUT", "later", OBJECT);
        }
        Files.move(data.resolve("meta"), temp.resolve("lost again"));
        assertThat(restore())
                .startsWith("0 ")
                .contains("Nothing of the backup is lost (objects and older versions: 1)", "are not in the backup");
        try (CofferServer server = start()) {
            assertThat(send(server, "GET", "object", new byte[0])).isEqualTo(OBJECT);
        }
    }

    @Test
    void aRestoreThatFailsAtItsEndLeavesTheDisksToTheFormerMetadata() throws Exception {
        Path keys = data.resolve("keys");
        Files.move(keys, temp.resolve("keys"));
        Files.createFile(keys);
        assertThat(restore())
                .startsWith("1 ")
                .contains("Nothing of the backup is lost (objects and older versions: 1)");
        Files.delete(keys);
        Files.move(temp.resolve("keys"), keys);
        assertThat(data.resolve("meta")).doesNotExist();
        Files.move(aside, data.resolve("meta"));
        try (CofferServer server = start()) {
            assertThat(send(server, "GET", "object", new byte[0])).isEqualTo(OBJECT);
        }
    }
}
