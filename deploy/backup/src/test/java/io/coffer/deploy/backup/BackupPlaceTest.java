package io.coffer.deploy.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.BackupException;
import io.coffer.common.io.ReadOnlyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupPlaceTest {
    @Test
    void noBackupGoesIntoADirectoryOfTheStore(@TempDir Path temp) throws Exception {
        String one = temp.resolve("one").toString();
        Path two = Files.createDirectory(temp.resolve("two"));
        Path link = Files.createSymbolicLink(temp.resolve("link"), two);
        List<String> store = List.of(one, two.toString());
        for (String place : List.of(one, one + "/backups", one + "/../two/a/b", link + "/backups")) {
            assertThatThrownBy(() -> at(place).requireOutside(store))
                    .as(place)
                    .isInstanceOf(BackupException.class)
                    .hasMessageContaining("is in a directory of the store");
        }
        at(one + "-backups").requireOutside(store);
        at(temp.toString()).requireOutside(store);
    }

    @Test
    void aDirectoryThatTheServerMayNotWriteToIsExplained() {
        IOException denied = new IOException("/backup: permission denied");
        for (IOException failure : List.of(new ReadOnlyException("/backup: Read-only file system"), denied)) {
            assertThat(at("/backup/coffer").explain(failure))
                    .contains(failure.getMessage(), "its owner", "systemctl edit", "ReadWritePaths=-/backup/coffer");
        }
        assertThat(at("s3://bucket/prefix").explain(denied)).endsWith("permission denied");
        assertThat(at("/backup").explain(new IOException("it broke")))
                .isEqualTo("the backup to /backup failed: it broke");
    }

    private static BackupPlace at(String location) {
        return new BackupPlace(location, "", BackupPlace.Access.NONE);
    }
}
