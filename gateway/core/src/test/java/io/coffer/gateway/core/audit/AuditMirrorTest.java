package io.coffer.gateway.core.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.CrashableFileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class AuditMirrorTest {
    private static final String ID = "00000000-0000-0000-0000-000000000001";

    private final FileSystem inUse = new CrashableFileSystem();
    private final FileSystem other = new CrashableFileSystem();

    @Test
    void aCopyFollowsRotationsAndDeletions() throws IOException {
        inUse.replace(".id", bytes(ID + "\n"));
        FileSink sink = new FileSink(inUse, 100, 2);
        for (int i = 0; i < 40; i++) {
            sink.write(Series.CHANGES, List.of(bytes("{\"request\":\"r%03d\"}\n".formatted(i))));
            if (i % 3 == 0) {
                AuditMirror.exchange(inUse, other);
                assertThat(content(other.subdirectory(".copies/" + ID))).isEqualTo(content(inUse));
            }
        }
        assertThat(content(inUse)).containsKey("changes.kept").doesNotContainKey("changes-000001.log");
    }

    @Test
    void everyBatchIsInTheCopyWhenItsWriteReturns() throws IOException {
        inUse.replace(".id", bytes(ID + "\n"));
        FileSink sink = new FileSink(inUse, 100, 2);
        sink.mirrorWith(series ->
                assertThatCode(() -> AuditMirror.follow(inUse, other, series)).doesNotThrowAnyException());
        for (int i = 0; i < 60; i++) {
            sink.write(
                    i % 3 == 0 ? Series.SESSIONS : Series.CHANGES,
                    List.of(bytes("{\"request\":\"r%03d\"}\n".formatted(i))));
            assertThat(content(other.subdirectory(".copies/" + ID))).isEqualTo(content(inUse));
        }
    }

    @Test
    void theOwnLogOfTheOtherDirectoryIsKeptEvenIfItHasTheSameId() throws IOException {
        for (FileSystem directory : List.of(inUse, other)) {
            directory.replace(".id", bytes(ID + "\n"));
        }
        inUse.replace("changes.log", bytes("one\n"));
        other.replace("changes.log", bytes("two\n"));

        AuditMirror.exchange(inUse, other);

        assertThat(content(other)).containsEntry("changes.log", "two\n");
        assertThat(AuditMirror.copiesIn(inUse)).hasSize(1).doesNotContainKey(UUID.fromString(ID));
        assertThat(content(AuditMirror.copiesIn(inUse).values().iterator().next()))
                .isEqualTo(content(other));
    }

    @Test
    void aNewDirectoryGetsTheLogOfALostOne() throws IOException {
        FileSystem lost = new CrashableFileSystem();
        lost.replace("changes.log", bytes("one\n"));
        AuditMirror.exchange(lost, other);

        AuditMirror.exchange(inUse, other);

        assertThat(AuditMirror.copiesIn(inUse).values())
                .map(AuditMirrorTest::content)
                .containsExactly(content(lost));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, String> content(FileSystem log) throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (String name : log.list("")) {
            if (!name.startsWith(".")) {
                files.put(name, new String(log.readSmall(name, 1 << 20), StandardCharsets.UTF_8));
            }
        }
        return files;
    }
}
