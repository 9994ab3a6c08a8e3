package io.coffer.deploy.cli.admin.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostUnitsTest {
    private static final String OWN = "etc/systemd/system/";
    private static final String PACKAGED = "lib/systemd/system/";
    private static final String NODE = "coffer-node.service";
    private static final String MOUNTS = "coffer-mounts.service";

    @TempDir
    Path root;

    @BeforeEach
    void installThePackage() throws IOException {
        write(PACKAGED + NODE, shipped(NODE));
        write(PACKAGED + MOUNTS, shipped(MOUNTS));
        enable(NODE);
        write("etc/fstab", "UUID=1 /disks/1 xfs nofail 0 0\n");
        write("proc/self/mounts", """
                /dev/sda1 / ext4 rw 0 0
                /dev/sda2 /var ext4 rw 0 0
                tmpfs /run tmpfs rw 0 0
                /dev/sdb /disks/1 xfs rw 0 0
                /dev/sdc /srv/index xfs rw 0 0
                nas:/coffer /backup nfs rw 0 0
                """);
    }

    @Test
    void aHostWithThePackagesUnitsNeedsNothing() {
        assertThat(notes()).isEmpty();
    }

    @Test
    void aWritablePathOnADriveIsNamedWithItsReplacement() throws IOException {
        write(OWN + NODE + ".d/override.conf", """
                [Service]
                # ReadWritePaths=/disks/1
                ReadWritePaths=/srv /var/log/coffer /run/hook /srv/index2 \\
                    -/srv/index/coffer
                """);
        enable("coffer-metaserver.service");
        write(OWN + "coffer-metaserver.service.d/override.conf", "ReadWritePaths=-/backup/coffer\n");

        assertThat(notes())
                .satisfiesExactly(
                        note -> assertThat(note)
                                .contains("coffer-node.service.d/override.conf names /srv/index/coffer in")
                                .contains("Write ReadWritePaths=-/srv instead"),
                        note -> assertThat(note)
                                .contains("names /backup/coffer in", "Write ProtectSystem=full instead"));
    }

    @Test
    void pathsThatDoNotApplyAreNotNamed() throws IOException {
        write(OWN + NODE + ".d/a.conf", "ReadWritePaths=/disks/1\n");
        write(OWN + NODE + ".d/b.conf", "ReadWritePaths=\nReadWritePaths=-/disks\n");
        write(OWN + NODE + ".d/c.conf.old", "ReadWritePaths=/disks/1\n");
        write(OWN + "coffer-server.service.d/disks.conf", "ReadWritePaths=/disks/1\n");

        assertThat(notes()).isEmpty();
    }

    @Test
    void theUnitsOfAnArchiveMustBothBeCopied() throws IOException {
        Files.delete(root.resolve(PACKAGED + MOUNTS));
        write(OWN + NODE, shipped(NODE));
        assertThat(notes()).singleElement(STRING).contains("Copy it and " + MOUNTS);

        write(OWN + MOUNTS, shipped(MOUNTS));
        assertThat(notes()).isEmpty();

        write(OWN + NODE, shipped(NODE).replace(" " + MOUNTS, ""));
        assertThat(notes()).singleElement(STRING).contains("Copy it and " + MOUNTS);
    }

    @Test
    void onlyUnmountedDisksThatWillBeMountedAreNamed() throws IOException {
        write(OWN + NODE + ".d/disks.conf", "[Unit]\nAfter=srv-old\\x2ddisk.mount\n");
        write("etc/fstab", """
                UUID=1 /disks/1 xfs nofail 0 0
                UUID=2 /disks/2/ xfs nofail 0 0
                UUID=3 /disks/3 xfs nofail,noauto 0 0
                /dev/sde /disks/4 xfs nofail 0 0
                #UUID=5 /disks/5 xfs nofail 0 0
                LABEL=old /srv/old-disk xfs nofail 0 0
                UUID=6 /srv/disk6 xfs nofail,x-systemd.before=coffer-node.service 0 0
                UUID=7 /media/other xfs nofail 0 0
                """);

        assertThat(notes())
                .allMatch(note -> note.contains("add noauto"))
                .map(note -> note.split(" ", -1)[3])
                .containsExactly("/disks/2", "/srv/old-disk", "/srv/disk6");
    }

    @Test
    void aUnitThatCannotBeReadIsReportedAsUnchecked() throws IOException {
        Files.createDirectories(root.resolve(OWN + NODE + ".d/odd.conf"));

        assertThat(notes()).singleElement(STRING).contains("was not checked", "odd.conf cannot be read");
    }

    private List<String> notes() {
        return HostUnits.notes(root.toFile());
    }

    private static String shipped(String unit) throws IOException {
        return Files.readString(Path.of("src/main/package/systemd", unit));
    }

    private void enable(String unit) throws IOException {
        Path wanted = Files.createDirectories(root.resolve(OWN + "multi-user.target.wants"));
        Files.createSymbolicLink(wanted.resolve(unit), Path.of("../missing", unit));
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
