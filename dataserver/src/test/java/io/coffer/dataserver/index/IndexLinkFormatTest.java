package io.coffer.dataserver.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.fault.CrashableFileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class IndexLinkFormatTest {
    @Test
    void theLinkHasThreeLines() throws IOException {
        IndexLink link = new IndexLink("/flash/index", 10, -2);
        byte[] golden = "coffer-index: 1\nstamps: 000000000000000a fffffffffffffffe\ndirectory: /flash/index\n"
                .getBytes(StandardCharsets.UTF_8);
        CrashableFileSystem disk = new CrashableFileSystem();
        disk.createDirectories("index");
        disk.replace("index/link", golden);

        assertThat(link.encode()).isEqualTo(golden);
        assertThat(IndexLink.read(disk)).isEqualTo(link);
        disk.replace("index/link", Arrays.copyOf(golden, 30));
        assertThat(IndexLink.read(disk)).isNull();
    }
}
