package io.coffer.common.metadata.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.codec.DerivedCodec;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.proto.metadata.RewriteMessages;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The stored fields by which rewrites respect locks. Without them, the messages keep the bytes of cluster version 6. */
class LockedRunsFormatTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final ExtentSlice SUCCESSOR =
            new ExtentSlice(new ExtentId(1, 2), new VolumeId(3), GroupId.ONLY_BUCKETS, 4, 0, 4);

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HEX.parseHex(hex));
    }

    @Test
    void aReplacementSaysWhetherItTakesALockedRun() throws Exception {
        String successor = HEX.formatHex(SUCCESSOR.toMessage().toByteArray());
        String plain = "0a01aa" + "1201bb" + "1a" + HEX.toHexDigits((byte) (successor.length() / 2)) + successor;
        for (boolean takesLocked : new boolean[] {false, true}) {
            String golden = plain + (takesLocked ? "2001" : "");
            RunReplacement replacement = new RunReplacement(bytes("aa"), bytes("bb"), SUCCESSOR, takesLocked);
            assertThat(HEX.formatHex(DerivedCodec.encode(replacement, RewriteMessages.RunReplacement.class)
                            .toByteArray()))
                    .isEqualTo(golden);
            assertThat(DerivedCodec.decode(
                            RewriteMessages.RunReplacement.parseFrom(bytes(golden)), RunReplacement.class))
                    .isEqualTo(replacement);
        }
    }

    @Test
    void theProgressOfAConversionCountsTheLockedBytes() throws Exception {
        for (long locked : new long[] {0, 300}) {
            String golden = "0802" + "1001" + "1a01aa" + "2005" + "2804" + "320170" + (locked == 0 ? "" : "38ac02");
            ConversionProgress progress =
                    new ConversionProgress(ConversionProgress.Stage.CONVERTED, 1, bytes("aa"), 5, 4, "p", locked);
            assertThat(HEX.formatHex(DerivedCodec.encode(progress, RewriteMessages.ConversionProgress.class)
                            .toByteArray()))
                    .isEqualTo(golden);
            assertThat(DerivedCodec.decode(
                            RewriteMessages.ConversionProgress.parseFrom(bytes(golden)), ConversionProgress.class))
                    .isEqualTo(progress);
        }
    }
}
