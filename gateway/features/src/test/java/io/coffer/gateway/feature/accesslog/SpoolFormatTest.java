package io.coffer.gateway.feature.accesslog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.xml.BucketLoggingStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpoolFormatTest {
    static final Sealer SEALER = new Sealer(new byte[32], new SecureRandom());

    static final LogRoute ROUTE = new LogRoute(
            "data",
            new AccountId("000000000001"),
            "eu",
            new BucketLoggingStatus.Stored(
                    new BucketLoggingStatus("logs", "p/", List.of(), BucketLoggingStatus.KeyFormat.SIMPLE),
                    "t:logs",
                    new BucketId(7),
                    "ab",
                    true,
                    ""));

    private static final String DOCUMENT = """
            <?xml version="1.0" encoding="UTF-8"?>
            <BucketLoggingStatus xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><LoggingEnabled><TargetBucket>logs</TargetBucket>\
            <TargetPrefix>p/</TargetPrefix><TargetObjectKeyFormat><SimplePrefix/></TargetObjectKeyFormat></LoggingEnabled>\
            <Target>t:logs</Target><TargetId>7</TargetId><SourceOwner>ab</SourceOwner><ByInvitation>true</ByInvitation></BucketLoggingStatus>""";

    private static final String GOLDEN =
            "4346414c01" + "000464617461" + "000c303030303030303030303031" + "00026575" + "0000018c"
                    + HexFormat.of().formatHex(DOCUMENT.getBytes(StandardCharsets.UTF_8))
                    + "0000000000000005" + "00000001" + "00000002780a" + "fcaa80e8";

    private static final Spool.Content CONTENT =
            new Spool.Content(ROUTE, 5, 1, ByteBuffer.wrap(new byte[] {'x', '\n'}));

    @Test
    void aFileHasTheseBytes() throws IOException {
        assertThat(HexFormat.of().formatHex(spool(false).encode(CONTENT))).isEqualTo(GOLDEN);
        assertThat(spool(true).decode(HexFormat.of().parseHex(GOLDEN))).isEqualTo(CONTENT);
    }

    @Test
    void aFileOfVersion2HasSealedLines() throws IOException {
        String head = GOLDEN.substring(10, GOLDEN.length() - "00000002780afcaa80e8".length());
        byte[] golden = HexFormat.of()
                .parseHex("4346414c02" + head + "0000001f"
                        + "01000000000000000000000000b6ad95fa2c0d57a1cf6b5c6d86a1f40a89fd" + "0b6a1b4d");

        assertThat(spool(false).decode(golden)).isEqualTo(CONTENT);
        byte[] written = spool(true).encode(CONTENT);
        assertThat(HexFormat.of().formatHex(written)).startsWith("4346414c02" + head + "0000001f01");
        assertThat(spool(true).decode(written)).isEqualTo(CONTENT);
    }

    private static Spool spool(boolean seals) {
        return new Spool(new CrashableFileSystem(), "spool", SEALER, () -> seals, 0);
    }

    @Test
    void aTornFileIsRefused() {
        byte[] whole = HexFormat.of().parseHex(GOLDEN);
        for (int length : new int[] {0, 3, whole.length - 1}) {
            assertThatThrownBy(() -> spool(true).decode(Arrays.copyOf(whole, length)))
                    .isInstanceOf(IOException.class);
        }
    }
}
