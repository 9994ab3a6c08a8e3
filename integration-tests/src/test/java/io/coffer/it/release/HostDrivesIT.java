package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.HostNetwork;
import io.coffer.it.OwnStore;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drives of a host with systemd and the package die, hang, stay away and return. */
@OwnStore
@Tag(Suite.RELEASE)
class HostDrivesIT {
    private static final String S3 = """
            s3() {
              curl -sS --fail-with-body --max-time 60 --aws-sigv4 aws:amz:us-east-1:s3 --user coffer-root:change-me-please \\
                -H x-amz-content-sha256:UNSIGNED-PAYLOAD "http://127.0.0.1:9000/$1" "${@:2}"
            }
            """;
    private static final String DROP_INS = "/etc/systemd/system/coffer-server.service.d";
    private static final String MAIN_PROCESS = "$(systemctl show --value --property=MainPID coffer-server)";

    private HostNetwork network;
    private RackHost rack;
    private SystemdHost host;

    @BeforeEach
    void install(@TempDir Path temp) throws Exception {
        SystemdHost.assumePossible();
        HostNetwork.assumePossible();
        Release.assumeDeb();
        network = HostNetwork.make(1);
        rack = new RackHost(temp, "store-1", network, 1, "A", "B", "C", "D", "E", "F");
        rack.plug("A", "B", "C", "D", "E", "F");
        host = rack.system;
        host.install();
        host.sh("mkdir " + DROP_INS);
    }

    @AfterEach
    void powerOff() throws Exception {
        try (HostNetwork _ = network;
                RackHost _ = rack) {
            if (host != null) {
                System.out.println(
                        host.sh("journalctl --lines=150 --unit='coffer*'; grep /dev/loop /proc/mounts || true"));
            }
        }
    }

    @Test
    void theServerTakesBackXfsAndExt4AfterAPullABootWithoutThemAndAReset() throws Exception {
        format("A", "xfs", "/disks/1", "nofail");
        format("B", "ext4", "/disks/2", "nofail 0 2");
        format("C", "xfs", "/disks/3", "nofail");
        host.sh("""
                echo 'directories: [/disks/1, /disks/2, /disks/3]' > /etc/coffer/server.yaml
                printf '%s\\n' COFFER_ROOT_ACCESS_KEY=coffer-root COFFER_ROOT_SECRET_KEY=change-me-please \\
                  COFFER_MEMORY=1GiB COFFER_JAVA_OPTS=-XX:TieredStopAtLevel=1 > /etc/coffer/server.env
                systemctl enable --now coffer-server
                head -c 300K /dev/urandom > object
                """ + S3 + "s3 photos -X PUT; s3 photos/first -T object");

        String process = host.sh("echo " + MAIN_PROCESS);
        for (String drive : new String[] {"C", "B"}) {
            rack.pull(drive);
            awaitService(2);
            rack.plug(drive);
            awaitService(3);
        }
        assertThat(host.sh("echo " + MAIN_PROCESS)).isEqualTo(process);

        rack.pull("A");
        awaitService(2);
        host.reboot();
        awaitService(2);
        rack.plug("A");
        awaitService(3);

        rack.pull("A", "B", "C");
        assertThat(host.attempt(S3 + "s3 photos/refused -T object").code()).isNotZero();
        rack.plug("A", "B", "C");
        awaitService(3);
    }

    @Test
    void anUpgradeLetsTheServiceStartBesideDeadDisksAnywhere() throws Exception {
        format("A", "xfs", "/srv/disk-1", "nofail");
        format("B", "xfs", "/srv/disk-2", "defaults");
        format("C", "xfs", "/data3", "nofail");
        host.sh("install -d -o coffer /srv/disk-1/coffer; sync -f /srv/disk-1");
        replaceServerWithIdleProcess();

        dropIn("disks", """
                [Unit]
                After=srv-disk\\x2d1-coffer.mount
                After=srv-disk\\x2d2.mount
                [Service]
                ReadWritePaths=-/srv/disk-1/coffer
                ReadWritePaths=-/srv/disk-2
                """);
        kill("A", "/srv/disk-1");
        assertThat(upgradeAfterAFailedStart()).contains("does not boot without the drive of /srv/disk-2");
        awaitWritable("/srv/disk-2");
        assertThat(host.sh("systemctl show --value --property=ProtectSystem coffer-server"))
                .isEqualTo("strict\n");

        dropIn("disks", "[Unit]\nAfter=data3.mount\n[Service]\nReadWritePaths=-/data3\n");
        kill("C", "/data3");
        upgradeAfterAFailedStart();
        rack.plug("A", "C");
        awaitWritable("/srv/disk-1/coffer");
        awaitWritable("/data3");
    }

    private String upgradeAfterAFailedStart() throws Exception {
        assertThat(host.attempt("systemctl restart coffer-server").code()).isNotZero();
        host.sh("systemctl stop coffer-server coffer-mounts; systemctl reset-failed");
        return host.sh("dpkg --install coffer.deb; systemctl start coffer-server");
    }

    @Test
    void onlyFailedDisksOfTheServerAreMountedAndOnlyAtSafePlaces() throws Exception {
        format("A", "xfs", "/disks/1", "nofail");
        format("B", "ext4", "/disks/2", "nofail");
        format("C", "ext4", "/disks/3", "nofail");
        format("D", "ext4", "/disks/4", "nofail,noauto");
        format("E", "ext4", "/srv/foreign", "nofail");
        format("F", "ext4", "/srv/open/disk", "nofail");
        replaceServerWithIdleProcess();
        dropIn("disks", "[Unit]\nAfter=srv-open-disk.mount\n");
        host.sh("""
                umount /disks/4 /srv/foreign /srv/open/disk
                chown coffer /srv/open
                mount -o remount,ro /disks/3
                systemctl start coffer-server
                systemd-run --service-type=exec unshare --mount --propagation private sleep infinity
                """);
        awaitLog("/srv/open/disk is not mounted again");
        await("test -s /run/coffer-mounts/+disks+2.sound");
        // The link leads to another device, as after a copy of the drive or the arrival of a second path.
        host.sh("ln -sf %s /dev/disk/by-uuid/$(blkid -p -o value -s UUID %s)"
                .formatted(rack.device("E"), rack.device("B")));
        host.sh("umount /disks/2; systemctl restart coffer-mounts");
        awaitLog("/disks/2 was unmounted while it worked");

        host.sh("systemd-run --unit=visitor --service-type=exec --working-directory=/disks/1 sleep infinity");
        kill("A", "/disks/1");
        rack.plug("A");
        awaitLog("/disks/1 has failed, and is mounted again when no process uses it");
        host.sh("systemctl stop visitor");
        awaitWritable("/disks/1");
        assertThat(host.sh("awk '/^.dev.loop/ { print $2, substr($4, 1, 2) }' /proc/mounts")
                        .lines())
                .containsExactlyInAnyOrder("/disks/1 rw", "/disks/3 ro");

        // systemd itself unmounts a drive that vanishes, so a drive that is attached again is no longer left alone.
        rack.pull("B");
        rack.plug("B");
        awaitWritable("/disks/2");

        // The file systems fail on devices that stay, and the host has no udev.
        host.sh("rm -r /dev/disk; xfs_io -x -c shutdown /disks/1; xfs_io -x -c shutdown /disks/2");
        awaitWritable("/disks/1");
        awaitWritable("/disks/2");
    }

    @Test
    void aCheckThatHangsOrFailsHoldsUpNeitherTheServiceNorAnotherDrive() throws Exception {
        format("A", "xfs", "/disks/1", "nofail 0 2");
        format("B", "ext4", "/disks/2", "nofail 0 2");
        format("C", "xfs", "/disks/3", "nofail");
        replaceServerWithIdleProcess();
        // In a container, systemd makes no units from fstab. These two stand for the mount and its check.
        host.sh("""
                umount /disks/1 /disks/2 /disks/3
                debugfs -w -R 'clri <2>' %s
                printf '#!/bin/sh\\nexec sleep infinity\\n' > /usr/sbin/fsck.xfs
                cd /etc/systemd/system
                printf '%%s\\n' [Unit] DefaultDependencies=no [Service] Type=oneshot ExecStart=/usr/sbin/fsck.xfs > check.service
                printf '%%s\\n' [Unit] DefaultDependencies=no {Requires,After}=check.service [Mount] What=none Where=/disks/1 > disks-1.mount
                systemctl daemon-reload
                systemctl start --no-block disks-1.mount
                systemctl start coffer-server
                """.formatted(rack.device("B")));
        awaitLog("/disks/1 is still not mounted, so the server starts without it");
        awaitLog("/disks/2 cannot be mounted");
        await("pgrep -x fsck");

        kill("C", "/disks/3");
        rack.plug("C");
        awaitWritable("/disks/3");
    }

    @Test
    void anExt4IsCheckedWithoutBeingAskedAndADiskThatIsRetiredDuringItsCheckStaysUnmounted() throws Exception {
        format("A", "ext4", "/disks/1", "nofail");
        format("B", "xfs", "/disks/2", "nofail 0 2");
        replaceServerWithIdleProcess();
        // The state 3 marks a file system with errors. The check of XFS notes the process that would mount the disk.
        host.sh("""
                umount /disks/1 /disks/2
                debugfs -w -R 'ssv state 3' %1$s
                dumpe2fs -h %1$s | grep 'state:.*with errors'
                printf '%%s\\n' '#!/bin/sh' 'ps -o ppid= -p $PPID > /run/mounter' 'until [ -e /run/checked ]; do sleep 1; done' > /usr/sbin/fsck.xfs
                systemctl start coffer-server
                """.formatted(rack.device("A")));
        awaitLog("/disks/1 is mounted");
        assertThat(host.sh("dumpe2fs -h " + rack.device("A"))).containsPattern("state: +clean\n");

        await("kill -0 $(cat /run/mounter)");
        host.sh("sed -i '\\, /disks/2 ,d' /etc/fstab; touch /run/checked");
        await("! kill -0 $(cat /run/mounter)");
        assertThat(host.sh("cat /proc/mounts")).doesNotContain("/disks/2");
    }

    private void format(String drive, String type, String point, String options) throws Exception {
        host.sh("""
                mkfs.%2$s -q %1$s
                echo "UUID=$(blkid -p -o value -s UUID %1$s) %3$s auto %4$s" >> /etc/fstab
                mount --mkdir %1$s %3$s
                chown coffer: %3$s
                sync -f %3$s
                """.formatted(rack.device(drive), type, point, options));
        rack.plug(drive);
    }

    /** Pulls a drive, and makes its XFS notice. */
    private void kill(String drive, String point) throws Exception {
        rack.pull(drive);
        await("touch %1$s && sync %1$s || true; ! stat %1$s".formatted(point));
    }

    /** The process keeps the user and the sandbox of the server. */
    private void replaceServerWithIdleProcess() throws Exception {
        dropIn("idle", "[Service]\nType=exec\nExecStart=\nExecStart=sleep infinity\n");
    }

    private void dropIn(String name, String text) throws Exception {
        host.sh("cat >> %s/%s.conf <<< '%s'; systemctl daemon-reload".formatted(DROP_INS, name, text));
    }

    private void awaitWritable(String directory) {
        await("nsenter --mount --target %s setpriv --reuid=coffer dd if=/etc/hostname of=%s/written conv=fsync"
                .formatted(MAIN_PROCESS, directory));
    }

    private void awaitService(int healthyDisks) {
        await(S3 + """
                s3 photos/$RANDOM -T object
                s3 photos/first | cmp - object
                test $(curl -fsS 127.0.0.1:9001/metrics | grep -c '^coffer_disk_healthy{.* 1.0$') = %d
                """.formatted(healthyDisks));
    }

    private void awaitLog(String text) {
        await("journalctl --identifier=coffer-mounts | grep -F '" + text + "'");
    }

    private void await(String script) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> host.sh(script));
    }
}
