package io.coffer.deploy.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.BackupException;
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

    private static BackupPlace at(String location) {
        return new BackupPlace(location, "", BackupPlace.Access.NONE);
    }
}
