package io.coffer.metaserver.state.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.proto.metadata.RowMessages;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The row of a bucket that is named in a tenant and answers to every spelling. */
final class BucketRowFormatTest {
    private static final String GOLDEN = "0a16080712014218959aef3a220172280130015a017460011203622074";
    private static final StoredBucket STORED = new StoredBucket(
            new Bucket(
                    new BucketId(7),
                    "B",
                    new AccountId("000123456789"),
                    "r",
                    1,
                    Bucket.State.ACTIVE,
                    "",
                    List.of(),
                    BucketSettings.UNSET,
                    "t",
                    true,
                    null),
            new BucketName("t", "B").folded());

    @Test
    void itHasItsBytes() {
        assertThat(HexFormat.of().formatHex(STORED.toRow().toByteArray())).isEqualTo(GOLDEN);
    }

    @Test
    void theBytesAreReadAsIt() throws IOException {
        assertThat(StoredBucket.fromRow(
                        RowMessages.BucketRow.parseFrom(HexFormat.of().parseHex(GOLDEN))))
                .isEqualTo(STORED);
    }
}
