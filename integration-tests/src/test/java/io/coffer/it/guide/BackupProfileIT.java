package io.coffer.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The profile for targets of backup software. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class BackupProfileIT {
    @TempDir
    static Path directory;

    @AutoClose
    static GuideStore store;

    @BeforeAll
    static void start() throws Exception {
        store = new GuideStore("backup", directory);
    }

    @Test
    void backupsAreLockedAndNothingIsPublic() throws Exception {
        assertThat(store.walk("backup")).isEmpty();
    }
}
