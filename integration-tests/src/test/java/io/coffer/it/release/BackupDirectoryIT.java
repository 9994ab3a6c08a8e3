package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.HostNetwork;
import io.coffer.it.OwnCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups to directories on a host from {@code coffer setup}, whose service has a sandbox. */
@OwnCluster
@Tag(Suite.RELEASE)
class BackupDirectoryIT {
    private static final String KEY = " --key-file /etc/coffer/backup.key";
    private static final String CREATE = "coffer admin backup create ";
    private static final String PROCESS = "systemctl show --value --property=MainPID coffer-node";
    private static final String DRIVE = "mount -t tmpfs -o size=1g,mode=755 drive /drive";

    @Test
    void oneCommandPreparesADirectoryForGood(@TempDir Path temp) throws Exception {
        SystemdHost.assumePossible();
        HostNetwork.assumePossible();
        Release.assumeDeb();
        try (HostNetwork network = HostNetwork.make(1);
                SystemdHost host = SystemdHost.boot(temp, "store-1", network, 1, Map.of())) {
            host.install();
            String founded = host.sh("""
                    echo %s store-1 >> /etc/hosts
                    echo COFFER_JAVA_OPTS=-XX:TieredStopAtLevel=1 > /etc/coffer/node.env
                    mkdir -p /disks/1 /drive; mount -t tmpfs -o size=4g,mode=755 disk /disks/1; %s
                    echo a long enough passphrase > /etc/coffer/backup.key
                    coffer setup --hosts 1 --yes""".formatted(network.address(1), DRIVE));
            String key = founded.lines()
                    .filter(line -> line.startsWith("COFFER-"))
                    .findFirst()
                    .orElseThrow();
            assertThat(host.sh("echo " + key + " | coffer admin recovery-key confirm"))
                    .contains("is confirmed");
            String process = host.sh(PROCESS);

            unfitDirectoriesStayAsTheyAre(host);

            assertThat(host.sh(CREATE + "/backup/coffer" + KEY)).contains("DONE");
            assertThat(host.sh("nsenter --mount --target $(%s) findmnt --noheadings --output OPTIONS /"
                            .formatted(PROCESS)))
                    .startsWith("ro,");
            aDriveCanBeExchanged(host);
            assertThat(host.sh(PROCESS)).isEqualTo(process);

            restart(host);
            host.sh("coffer admin backup now");
            host.sh("umount /drive");
            restart(host);
            assertThat(host.attempt("coffer admin backup now").code()).isOne();
            assertThat(host.sh("coffer admin status"))
                    .containsPattern("metadata on disks +(current|being written), on 1 disk");

            assertThat(host.sh("journalctl")).doesNotContain(key);
            assertThat(host.attempt("grep -r %s /var/lib/coffer /disks".formatted(key))
                            .code())
                    .isOne();
        }
    }

    private static void unfitDirectoriesStayAsTheyAre(SystemdHost host) throws Exception {
        host.sh(
                "mkdir -p /srv/used /srv/empty; touch /srv/used/file; mkdir -m 755 /srv/theirs; ln -s /srv/empty /srv/theirs/link; chown -h nobody /srv/theirs");
        Map<String, String> reasons = Map.of(
                "/tmp/backup", "the service cannot see",
                "/etc/backup", "belongs to the system",
                "/srv/used", "it has other files",
                "/srv/theirs/link", "others than root can change /srv/theirs",
                "/disks/1/outside", "on a data disk");
        for (Map.Entry<String, String> unfit : reasons.entrySet()) {
            assertThat(host.attempt(CREATE + unfit.getKey() + KEY).output()).contains(unfit.getValue());
        }
        assertThat(
                        host.sh(
                                "ls -d /{tmp,etc}/backup /disks/1/outside 2> /dev/null || true; stat --format=%U /srv/used /srv/empty"))
                .isEqualTo("root\nroot\n");
    }

    private static void aDriveCanBeExchanged(SystemdHost host) throws Exception {
        String schedule = "coffer admin backup schedule /drive/coffer --every 1h --last 2" + KEY;
        assertThat(host.sh(schedule + " --json")).containsPattern("\"node\":\"[^\"]*store-1");
        assertThat(host.sh(schedule + " --json --any-node")).contains("\"node\":\"\"");
        host.sh(
                "coffer admin backup verify /drive/coffer%1$s; coffer admin backup expire /drive/coffer --last 1 --yes%1$s"
                        .formatted(KEY));
        host.sh("coffer admin backup now");

        host.sh("umount /drive");
        assertThat(host.sh("cat /proc/$(%s)/mountinfo".formatted(PROCESS))).doesNotContain(" /drive");
        host.sh(DRIVE + "; " + schedule);
    }

    private static void restart(SystemdHost host) throws Exception {
        host.sh("systemctl restart coffer-node");
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() -> host.attempt("coffer admin status").output().contains("with 3 of 3 nodes"));
    }
}
