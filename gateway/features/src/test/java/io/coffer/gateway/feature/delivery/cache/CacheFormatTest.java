package io.coffer.gateway.feature.delivery.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.seal.Sealer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The files of the cache on disk, and the orders to purge it. */
final class CacheFormatTest {
    private static final HexFormat HEX = HexFormat.of();

    @Test
    void aBlockHasThisNameAndTheseBytes() throws IOException {
        BlockFile block = new BlockFile(
                new BlockId(new ContentId(new BucketId(7), "k", 2, 3, "e"), 0),
                new Sealer(new byte[32], new SecureRandom()));
        String head = "43444302" + "0024" + "00016b" + "0000000000000007" + "0000000000000002" + "0000000000000003"
                + "0000000000000000" + "65";
        byte[] golden = HEX.parseHex(head + "01000000000000000000000000d20b311f906fc93551587ce83cfe135607b983");
        CrashableFileSystem disk = new CrashableFileSystem();
        disk.replace("golden", golden);
        ByteBuffer bytes = ByteBuffer.allocate(3);

        try (StorageFile old = disk.open("golden", OpenMode.READ);
                StorageFile written = disk.open("written", OpenMode.CREATE)) {
            block.read(old, bytes);
            block.write(written, bytes);
        }

        assertThat(bytes.array()).containsExactly(1, 2, 3);
        assertThat(HEX.formatHex(disk.readSmall("written", 100)))
                .startsWith(head + "01")
                .hasSize(2 * golden.length);
        assertThat(block.size()).isEqualTo(golden.length);
        assertThat(block.name()).isEqualTo("0000000000000007-017c676ade43ff5e647da0f19b5f004e");
        assertThat(BlockFile.key(ByteBuffer.wrap(golden))).isEqualTo("k");
    }

    @Test
    void purgesHaveTheseBytes() {
        Purges purges = Purges.NONE.with(new BucketId(7), "a/");
        ByteBuffer golden = ByteBuffer.wrap(HEX.parseHex("01" + "0000000000000001" + "0000000000000007" + "0002612f"));

        assertThat(purges.encode()).isEqualTo(golden);
        assertThat(Purges.decode(golden)).isEqualTo(purges);
    }
}
