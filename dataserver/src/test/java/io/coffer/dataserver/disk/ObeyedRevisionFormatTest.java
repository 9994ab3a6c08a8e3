package io.coffer.dataserver.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.fault.CrashableFileSystem;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The file {@code obeyed} of docs/internals/formats/disk-identity.md. */
final class ObeyedRevisionFormatTest {
    private static final byte[] GOLDEN = "coffer-obeyed: 1\nrevision: 70\n".getBytes(StandardCharsets.US_ASCII);

    private final CrashableFileSystem disk = new CrashableFileSystem();

    @Test
    void hasItsText() throws Exception {
        ObeyedRevision obeyed = ObeyedRevision.read(disk, "/a");
        obeyed.raise(70);
        assertThat(obeyed.store()).isTrue();
        assertThat(disk.readSmall("obeyed", 1000)).isEqualTo(GOLDEN);
        assertThat(ObeyedRevision.read(disk, "/a").revision()).isEqualTo(70);
    }

    @Test
    void whatANewerReleaseWroteCountsAsNothing() throws Exception {
        disk.replace("obeyed", "coffer-obeyed: 2\nrevision: 70\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(ObeyedRevision.read(disk, "/a").revision()).isZero();
    }
}
