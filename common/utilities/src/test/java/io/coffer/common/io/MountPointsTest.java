package io.coffer.common.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MountPointsTest {
    private static final String FSTAB = """
            # /disks/4 was here
            #UUID=4 /disks/4 xfs defaults 0 2
            UUID=0 / ext4 defaults 0 1
            /swapfile none swap sw 0 0

            UUID=1 /disks/1/ xfs nofail 0 2
              UUID=2\t/disks/2\txfs\tnofail\t0\t2
            UUID=3 /disks/the\\040third xfs noauto
            """;

    private static final String MOUNTS = """
            /dev/sdb /disks/1 xfs rw 0 0
            /dev/sdc /disks/2/inner xfs rw 0 0
            """;

    @Test
    void aPathAtOrBelowAListedPointThatIsNotMountedIsFound() {
        assertThat(MountPoints.unmounted("/disks/2", FSTAB, MOUNTS)).contains("/disks/2");
        assertThat(MountPoints.unmounted("/disks/2/coffer/disk", FSTAB, MOUNTS)).contains("/disks/2");
        assertThat(MountPoints.unmounted("/disks/the third", FSTAB, MOUNTS)).contains("/disks/the third");
    }

    @Test
    void plainDirectoriesAndMountedDisksPass() {
        for (String path : new String[] {"/disks/1/disk", "/disks/2/inner/disk", "/disks/22", "/disks/4", "/srv"}) {
            assertThat(MountPoints.unmounted(path, FSTAB, MOUNTS)).as(path).isEmpty();
        }
    }

    @Test
    void aPointThatIsListedByALinkIsComparedByItsTarget(@TempDir Path temp) throws Exception {
        Path target = Files.createDirectory(temp.toRealPath().resolve("target"));
        String fstab = "UUID=1 " + Files.createSymbolicLink(temp.resolve("link"), target) + " xfs defaults";
        assertThat(MountPoints.unmounted(target + "/disk", fstab, "")).contains(target.toString());
        assertThat(MountPoints.unmounted(target + "/disk", fstab, "/dev/sdb " + target + " xfs rw 0 0"))
                .isEmpty();
    }
}
