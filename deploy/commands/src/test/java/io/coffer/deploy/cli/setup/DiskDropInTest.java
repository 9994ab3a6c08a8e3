package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.time.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskDropInTest {
    @TempDir
    private Path root;

    @Test
    void theSandboxNamesOnlyADirectoryAboveTheMounts() throws IOException {
        dropIn().add(List.of(root.resolve("srv/a"), root.resolve("srv/b/coffer")));
        dropIn().remove(root.resolve("srv/a"));

        assertThat(text())
                .contains("-srv-b.mount\n")
                .doesNotContain("-srv-a.mount")
                .endsWith("[Service]\nReadWritePaths=-" + root + "/srv\n");
    }

    @Test
    void aDriveDirectlyBelowTheRootIsNotNamed() throws IOException {
        fstab("UUID=1 " + root + "/data1/ xfs nofail 0 0\n");

        dropIn().add(List.of(root.resolve("data1/coffer")));

        assertThat(text()).endsWith("[Service]\nProtectSystem=full\n");
    }

    @Test
    void onlyTheLineOfTheDiskGetsNofailAndOnlyOnce() throws IOException {
        String table = """
                #UUID=0 ROOT/srv/a xfs defaults 0 2
                UUID=1 ROOT/srv xfs defaults 0 2
                UUID=2\tROOT/srv/a\txfs\tnoatime 0 2
                UUID=3 ROOT/srv/ab xfs defaults 0 2
                """.replace("ROOT", root.toString());
        Path fstab = fstab(table);

        dropIn().add(List.of(root.resolve("srv/a")));
        dropIn().add(List.of(root.resolve("srv/a")));

        assertThat(fstab).hasContent(table.replace("noatime", "noatime,nofail"));
    }

    private Path fstab(String text) throws IOException {
        return Files.writeString(Files.createDirectory(root.resolve("etc")).resolve("fstab"), text);
    }

    private DiskDropIn dropIn() {
        Programs none = _ -> new Programs.Result(1, "", "");
        return new DiskDropIn(
                new Machine(root, none, List::of, WallClock.SYSTEM, Map.of(), Optional.empty()), NodeService.UNIT);
    }

    private String text() throws IOException {
        return Files.readString(root.resolve("etc/systemd/system/coffer-node.service.d/disks.conf"));
    }
}
