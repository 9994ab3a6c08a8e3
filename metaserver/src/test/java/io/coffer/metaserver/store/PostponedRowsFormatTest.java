package io.coffer.metaserver.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.state.content.ReclaimRows;
import org.junit.jupiter.api.Test;

final class PostponedRowsFormatTest {
    @Test
    void postponedDeletionsAreKeyedByVolume() {
        assertThat(ReclaimRows.postponed(new VolumeId(5), new ExtentId(1, 2)))
                .asHexString()
                .isEqualTo("07000000000000000500000000000000010000000000000002");
        assertThat(ReclaimRows.postponedCount(new VolumeId(5))).asHexString().isEqualTo("080000000000000005");
    }

    @Test
    void replacedBytesAreKeyedByVolume() {
        assertThat(ReclaimRows.replacedBytes(new VolumeId(5))).asHexString().isEqualTo("1B0000000000000005");
    }
}
