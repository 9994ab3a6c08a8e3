package io.coffer.dataserver.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.fault.CrashableFileSystem;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class CheckCursorsFormatTest {
    private static final String EXTENT = "0123456789abcdef0123456789abcdef";
    private static final String GOLDEN = "coffer-checks: 1\nscrub: 1,2,,4\ncross-check: 5,6," + EXTENT + ",7\n";

    private final CrashableFileSystem files = new CrashableFileSystem();

    @Test
    void theCursorsHaveTheirBytesAndAreWrittenOnlyAfterAChange() throws Exception {
        CheckCursors written = new CheckCursors(files, "/d");
        written.scrub().set(new CheckCursor(1, 2, "", 4));
        written.crossCheck().set(new CheckCursor(5, 6, EXTENT, 7));
        written.store();
        assertThat(files.readSmall(CheckCursors.FILE_NAME, 512)).asString().isEqualTo(GOLDEN);
        CheckCursors read = new CheckCursors(files, "/d");
        assertThat(read.scrub()).hasValue(written.scrub().get());
        assertThat(read.crossCheck()).hasValue(written.crossCheck().get());
        assertThat(read.store()).isFalse();
    }

    @Test
    void aDamagedFileStartsNewPasses() throws Exception {
        files.replace(CheckCursors.FILE_NAME, GOLDEN.replace("abc", "a").getBytes(StandardCharsets.US_ASCII));
        assertThat(new CheckCursors(files, "/d").crossCheck()).hasValue(CheckCursor.NONE);
    }
}
