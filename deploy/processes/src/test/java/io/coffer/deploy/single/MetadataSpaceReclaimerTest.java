package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskId;
import io.coffer.common.metadata.TestValues;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class MetadataSpaceReclaimerTest {
    private static final String ONE = "/one/disk";
    private static final String OTHER = "/two/disk";

    private int asked;

    @Test
    void theMetadataAreAskedWhileADiskBesideThemIsFull() {
        look(status(ONE, Disk.State.READ_ONLY), status(OTHER, Disk.State.HEALTHY));
        assertThat(asked).isEqualTo(1);
    }

    @Test
    void theyAreLeftAloneWhileAllTakeChunks() {
        look(status(ONE, Disk.State.HEALTHY), status(OTHER, Disk.State.HEALTHY));
        assertThat(asked).isZero();
    }

    private void look(DiskStatus... disks) {
        new MetadataSpaceReclaimer(() -> List.of(disks), () -> asked++).look();
    }

    private static DiskStatus status(String path, Disk.State state) {
        return TestValues.diskStatus(
                new DiskId(UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8))),
                path,
                state,
                100,
                0,
                90,
                1,
                "");
    }
}
