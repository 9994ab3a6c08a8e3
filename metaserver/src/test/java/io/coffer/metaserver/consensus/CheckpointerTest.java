package io.coffer.metaserver.consensus;

import static io.coffer.metaserver.consensus.Groups.DATA;
import static io.coffer.metaserver.consensus.Groups.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.metaserver.consensus.ratis.Retention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckpointerTest {
    @TempDir
    Path directory;

    /** A scrub may be reading it, and would take its deletion for damage. */
    @Test
    void aCheckpointThatAwaitsItsAnnouncementIsNotTakenAgain() throws IOException {
        FileSystem group = RealFileSystem.at(directory);
        GuardedState state = new GuardedState(DATA, new GroupIntegrity(DATA, () -> {}), () -> null);
        state.open(new StateDirectory(DATA, group, TextState::open), opened -> opened.skip(new LogPosition(1, 7)));
        Checkpointer checkpointer =
                new Checkpointer(group, state, new Retention(SETTINGS.absence()), SETTINGS, () -> {});
        assertThat(checkpointer.take()).isTrue();
        Path mark = Files.createFile(directory.resolve("sm/1_7/mark"));

        assertThat(checkpointer.take()).as("the announcement is still due").isTrue();
        assertThat(mark).exists();

        state.useOrThrow(open -> open.skip(new LogPosition(1, 8)));
        assertThat(checkpointer.take()).isTrue();
        assertThat(directory.resolve("sm/1_8")).isDirectory();
    }
}
