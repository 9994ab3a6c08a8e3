package io.coffer.metaserver.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.codec.DerivedCodec;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.rewrite.PlaintextWalk;
import io.coffer.common.metadata.rewrite.TierPlaintext;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.ExposedRows;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.state.content.StoredFence;
import io.coffer.proto.metadata.RewriteMessages;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rows that track the plaintext of earlier releases: {@code docs/internals/formats/rewritten-data.md}. */
class PlaintextRowsFormatTest {
    private static final HexFormat HEX = HexFormat.of();

    @Test
    void aWalk() {
        PlaintextWalk walk =
                new PlaintextWalk(new BucketId(7), "k", 3, ByteBuffer.wrap(HEX.parseHex("aa")), 5, true, "p");
        String golden = "0807" + "12016b" + "1803" + "2201aa" + "2805" + "3001" + "3a0170";

        assertThat(HEX.formatHex(PlaintextRows.walk(walk.bucket(), walk.key())))
                .isEqualTo("50" + "0000000000000007" + "6b");
        assertThat(HEX.formatHex(PlaintextRows.WALKS.codec().encode(walk))).isEqualTo(golden);
        assertThat(PlaintextRows.WALKS.codec().decode(HEX.parseHex(golden))).isEqualTo(walk);
    }

    @Test
    void theRowsOfExposedRuns() {
        assertThat(HEX.formatHex(
                        DerivedCodec.encode(new ExposedRows.Summary(1, 2, 300), RewriteMessages.ExposedRow.class)
                                .toByteArray()))
                .isEqualTo("0801" + "1002" + "18ac02");
        assertThat(HEX.formatHex(ContentRows.SEAL_FENCES.codec().encode(new StoredFence(3, 5, 2))))
                .isEqualTo("0803" + "1005" + "1802");
    }

    @Test
    void theSummary() {
        assertThat(HEX.formatHex(DerivedCodec.encode(
                                new PlaintextRows.Summary(1, List.of(new TierPlaintext(new VolumeId(7), 300))),
                                RewriteMessages.PlaintextRow.class)
                        .toByteArray()))
                .isEqualTo("0801" + "1a05" + "0807" + "10ac02");
    }
}
