package io.coffer.deploy.hardware;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.hardware.Drive;
import io.coffer.gateway.feature.health.secrecy.DriveReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The trees are hand-made after the layout of Linux. */
final class SysfsTest {
    private static final Drive SDA = new Drive("sda", "ST4000NM0033-9ZM", "Z1Z0AAAA", "enclosure 0:0:8:0 bay Slot 05");

    @TempDir
    private Path root;

    private FakeHost host;
    private Sysfs sysfs;

    @BeforeEach
    void makeHost() throws IOException {
        host = new FakeHost(root);
        sysfs = new Sysfs(root);
        host.sata("sda", "Z1Z0AAAA", "Slot 05");
        host.sata("sdb", "Z1Z0BBBB", "Slot 06");
    }

    @Test
    void theNearestMountLeadsToTheDriveOfItsPartition() throws IOException {
        host.mount("sda1", "/my disks/1");
        host.mount("sdb", "/my disks");
        assertThat(sysfs.under("/my disks/1/disk")).isEqualTo(SDA);
        assertThat(sysfs.under("/my disks/10").serial()).isEqualTo("Z1Z0BBBB");
        assertThat(sysfs.under("/elsewhere")).isEqualTo(Drive.UNKNOWN);
    }

    @Test
    void btrfsIsFoundByItsSource() throws IOException {
        host.mountLine("31 20 0:45 / /disks/1 rw - btrfs /dev/sda1 rw");
        assertThat(sysfs.under("/disks/1")).isEqualTo(SDA);
    }

    @Test
    void btrfsIsFoundBehindTheNameOfAMappedDevice() throws IOException {
        host.block("dm-0", "sys/devices/virtual/block/dm-0");
        host.write("sys/block/dm-0/dm/name", "crypt root\n");
        host.link("sys/block/dm-0/slaves/sda1", "sys/class/block/sda1");
        host.mountLine("31 20 0:45 / /disks/1 rw - btrfs /dev/mapper/crypt\\040root rw");
        assertThat(sysfs.under("/disks/1")).isEqualTo(SDA);
    }

    @Test
    void btrfsHasAllItsDrivesAlthoughItsSourceNamesOne() throws IOException {
        host.link("sys/fs/btrfs/5d1e/devices/sda1", "sys/class/block/sda1");
        host.link("sys/fs/btrfs/5d1e/devices/sdb1", "sys/class/block/sdb1");
        host.mountLine("31 20 0:45 / /state rw - btrfs /dev/sda1 rw");
        assertThat(sysfs.serialsUnder("/state")).containsExactly("Z1Z0AAAA", "Z1Z0BBBB");
        assertThat(sysfs.drivesUnder("/state")).contains("Z1Z0AAAA", "Z1Z0BBBB");
        assertThat(sysfs.identityUnder("/state")).isEmpty();
        assertThat(sysfs.under("/state")).isEqualTo(Drive.UNKNOWN);
    }

    @Test
    void subvolumesFailTogetherEvenIfTheirDrivesAreUnknown() throws IOException {
        host.mountLine("31 20 0:45 /a /disks/1 rw - btrfs /dev/root rw");
        host.mountLine("32 20 0:45 /b /disks/2 rw - btrfs /dev/root rw");
        assertThat(sysfs.drivesUnder("/disks/1")).isNotEmpty().isEqualTo(sysfs.drivesUnder("/disks/2"));
    }

    @Test
    void theDrivesOfAZfsPoolAreReportedAsUnknown() throws IOException {
        host.mountLine("31 20 0:45 / /state rw - zfs tank/state rw");
        host.mountLine("32 20 0:46 / /disks/1 rw - zfs tank/one rw");
        assertThat(sysfs.drivesUnder("/state")).isNotEmpty().isEqualTo(sysfs.drivesUnder("/disks/1"));

        DriveReport.Directory reported = new OwnDrives(sysfs, Optional.of("/state"), Map::of)
                .get()
                .directories()
                .getFirst();
        assertThat(reported.drives()).isEmpty();
        assertThat(reported.fileSystem()).isEqualTo(sysfs.fileSystemUnder("/disks/1"));
    }

    @Test
    void theLayerOfAContainerOnZfsIsToldFromItsVolumes() throws IOException {
        host.mountLine("31 20 0:45 / / rw - zfs tank/docker/4f2a rw");
        assertThat(sysfs.isInContainerLayer("/state")).isFalse();

        Files.createFile(root.resolve(".dockerenv"));
        assertThat(sysfs.isInContainerLayer("/state")).isTrue();
        host.mountLine("32 31 0:46 /volumes/state /state rw - zfs tank/docker rw");
        assertThat(sysfs.isInContainerLayer("/state")).isFalse();
    }

    @Test
    void aVolumeHasTheIdentityOfItsOnlyDrive() throws IOException {
        host.block("dm-0", "sys/devices/virtual/block/dm-0");
        host.link("sys/block/dm-0/slaves/sda1", "sys/class/block/sda1");
        host.mount("dm-0", "/disks/1");
        assertThat(sysfs.under("/disks/1")).isEqualTo(SDA);

        host.link("sys/block/dm-0/slaves/sdb1", "sys/class/block/sdb1");
        assertThat(sysfs.under("/disks/1")).isEqualTo(new Drive("dm-0", "", "", ""));
        assertThat(sysfs.drives()).extracting(Drive::device).containsExactly("sda", "sdb");
    }

    @Test
    void anNvmeDriveHasThePciSlotOfItsController() throws IOException {
        String subsystem = "sys/devices/virtual/nvme-subsystem/nvme-subsys0";
        host.write(subsystem + "/model", "INTEL SSDPE2KX040T8                     \n");
        host.write(subsystem + "/serial", "PHLJ0001  \n");
        host.write(subsystem + "/nvme0/address", "0000:3b:00.0\n");
        host.write("sys/bus/pci/slots/1/address", "0000:3a:00\n");
        host.write("sys/bus/pci/slots/7/address", "0000:3b:00\n");
        host.block("nvme0n1", subsystem + "/nvme0n1");
        host.link("sys/block/nvme0n1/device", subsystem);
        assertThat(sysfs.drives()).contains(new Drive("nvme0n1", "INTEL SSDPE2KX040T8", "PHLJ0001", "PCIe slot 7"));
    }

    @Test
    void aSystemWithoutTheTablesHasNoDrives(@TempDir Path empty) {
        assertThat(new Sysfs(empty).drives()).isEmpty();
        assertThat(new Sysfs(empty).under("/disks/1")).isEqualTo(Drive.UNKNOWN);
    }

    @Test
    void partitionsPathsAndNamespacesHaveTheIdentityOfTheirDrive() throws IOException {
        host.sata("sdc", "Z1Z0AAAA", "Slot 05");
        host.block("dm-0", "sys/devices/virtual/block/dm-0");
        for (String path : List.of("sda", "sdc")) {
            host.write("sys/block/" + path + "/device/wwid", "naa.5000a\n");
            host.link("sys/block/dm-0/slaves/" + path, "sys/class/block/" + path);
        }
        host.nvme("nvme0n1", "INTEL", "PHLJ0001");
        host.nvme("nvme0n2", "INTEL", "PHLJ0001");
        assertThat(identity("dm-0")).isEqualTo(identity("sda1")).isEqualTo("Z1Z0AAAA naa.5000a");
        assertThat(identity("nvme0n1")).isEqualTo(identity("nvme0n2")).isEqualTo("PHLJ0001");

        host.link("sys/block/dm-0/slaves/sdb", "sys/class/block/sdb");
        assertThat(identity("dm-0")).isEmpty();
    }

    @Test
    void theVolumesOfAControllerAreSeparateDrives() throws IOException {
        for (String volume : List.of("sdc", "sdd")) {
            host.sata(volume, "RAID", "Slot 07");
            host.write("sys/block/" + volume + "/device/wwid", "naa." + volume);
        }
        host.nvme("nvme0n1", "MSFT NVMe Accelerator v1.0", "SN: 000001");
        host.nvme("nvme0n2", "MSFT NVMe Accelerator v1.0", "SN: 000001");
        assertThat(identity("sdc")).isNotEqualTo(identity("sdd"));
        assertThat(identity("nvme0n1")).isNotEqualTo(identity("nvme0n2"));
    }

    private String identity(String device) throws IOException {
        host.mount(device, "/disks/" + device);
        return sysfs.identityUnder("/disks/" + device);
    }
}
