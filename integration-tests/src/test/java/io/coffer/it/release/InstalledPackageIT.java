package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package in a clean system that has systemd, no Java and no network. */
@OwnStore
@Tag(Suite.RELEASE)
class InstalledPackageIT {
    private static final String KEYS = "COFFER_ROOT_ACCESS_KEY=coffer-root COFFER_ROOT_SECRET_KEY=change-me-please";

    /** The port is not the default, so every request also shows that the edited configuration is in use. */
    private static final String S3 = """
            s3() {
              curl -sS --fail-with-body --aws-sigv4 aws:amz:us-east-1:s3 --user coffer-root:change-me-please \\
                -H x-amz-content-sha256:UNSIGNED-PAYLOAD "http://127.0.0.1:9500/$1" "${@:2}"
            }
            """;

    private static final String STORE = S3 + "s3 photos -X PUT; s3 photos/key -X PUT --data content";
    private static final String READ = S3 + "s3 photos/key";
    private static final String MAIN_PROCESS = "systemctl show --value --property=MainPID coffer-server";

    private SystemdHost host;

    @BeforeAll
    static void needsThePackage() throws IOException {
        SystemdHost.assumePossible();
        Release.assumeDeb();
    }

    @BeforeEach
    void install(@TempDir Path temp) throws Exception {
        host = SystemdHost.boot(temp, "host-1");
        host.install();
    }

    @AfterEach
    void powerOff() throws Exception {
        if (host != null) {
            host.close();
        }
    }

    @Test
    void settingsKeysAndDataSurviveARebootUpgradesARemovalAndAPurge() throws Exception {
        assertNothingIsEnabledOrRunning();
        host.sh("""
                sed -i s/:9000/:9500/ /etc/coffer/server.yaml
                printf '%%s\\n' %s > /etc/coffer/server.env
                systemctl enable --now coffer-server
                """.formatted(KEYS));
        host.sh(STORE);
        assertThat(host.sh("ps -o user= -p $(" + MAIN_PROCESS + ")")).isEqualTo("coffer\n");
        assertThat(status("coffer-server")).startsWith("ready: S3 on http://127.0.0.1:9500");
        assertThat(host.sh("runuser -u nobody env " + KEYS + " coffer admin status"))
                .containsPattern("redundancy +WHOLE")
                .doesNotContain("not ready");

        host.reboot();
        assertThat(host.sh(READ)).isEqualTo("content");

        aRequestWaitsForARestart();
        upgradeUnderLoad();

        host.sh("dpkg --remove coffer; ! pgrep -u coffer && test ! -e /opt/coffer");
        host.sh("dpkg --purge coffer");
        host.install();
        assertNothingIsEnabledOrRunning();
        host.sh("systemctl start coffer-server");
        assertThat(host.sh(READ)).isEqualTo("content");
    }

    private void assertNothingIsEnabledOrRunning() throws Exception {
        assertThat(host.sh("systemctl list-unit-files --no-legend 'coffer-*'").lines())
                .hasSize(10)
                .allMatch(unit -> unit.matches("\\S+ +disabled .*|coffer-(address|mounts)\\S+ +static .*"));
        assertThat(host.attempt("pgrep -a -u coffer").output()).isEmpty();
    }

    /** curl does not retry, and connects when the old process has ended. */
    private void aRequestWaitsForARestart() throws Exception {
        assertThat(host.sh(S3 + """
                        old=$(%s)
                        systemctl restart --no-block coffer-server
                        while [ -e /proc/$old ]; do sleep 0.05; done
                        s3 photos/key
                        systemctl start coffer-server
                        """.formatted(MAIN_PROCESS))).isEqualTo("content");
    }

    private void upgradeUnderLoad() throws Exception {
        String process = host.sh(MAIN_PROCESS).strip();
        String files = host.sh("dirname $(tr '\\0' '\\n' < /proc/" + process + "/cmdline | grep /coffer.jar$)")
                        .strip()
                + "/..";
        String identities = "find " + files + "/lib " + files + "/runtime -type f -printf '%i %s %P\\n' | sort";
        String before = host.sh(identities);
        host.sh("""
                dpkg-deb --raw-extract coffer.deb next
                sed -i 's/^Version: .*/&+next/' next/DEBIAN/control
                sed -i 's/^Description=.*/Description=Next/' next/lib/systemd/system/coffer-server.service
                touch next/opt/coffer/lib/next
                dpkg-deb -Znone --build next next.deb
                """);

        // Twice, because the files of the last program but one must stay too.
        assertThat(host.sh(S3 + """
                        (
                          until [ -e upgraded ]; do
                            s3 photos/load -X PUT --data $((++round))
                            test "$(s3 photos/load)" = $round
                            sleep 0.2
                          done
                        ) &
                        trap 'touch upgraded' EXIT
                        dpkg --install next.deb
                        dpkg --install next.deb
                        touch upgraded
                        wait $!
                        s3 photos/load > /dev/null
                        """)).contains("coffer-server still runs the previous program, and a restart is due");
        assertThat(host.sh(MAIN_PROCESS).strip()).isEqualTo(process);
        assertThat(host.sh(identities)).contains("coffer.jar").isEqualTo(before);
        assertThat(host.sh("systemctl show --value --property=Description coffer-server"))
                .isEqualTo("Next\n");

        host.sh("systemctl restart coffer-server");
        host.sh("test -e $(dirname $(readlink /proc/$(" + MAIN_PROCESS + ")/exe))/../../lib/next");
        assertThat(host.sh(READ)).isEqualTo("content");
        host.sh("dpkg --install next.deb");
        host.sh("test ! -e " + files);
    }

    @Test
    void aFounderThatWaitsForOtherHostsCountsAsStarted() throws Exception {
        host.sh("""
                echo 127.0.0.1 host-1 >> /etc/hosts
                install -d -o coffer /disks/1 /disks/2
                sed 's/^initialize: false/initialize: true/; s/^  metaservers: .*/  metaservers: ["host-1:9100"]/' \\
                  /opt/coffer/conf/node.yaml > /etc/coffer/node.yaml
                printf '%%s\\n' %s > /etc/coffer/node.env
                systemctl start coffer-node
                """.formatted(KEYS));

        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(status("coffer-node"))
                        .startsWith("waiting for other hosts: there are no volumes to write to"));
        assertThat(host.sh("systemctl stop coffer-node; systemctl show --property=Result,NRestarts coffer-node"))
                .contains("Result=success", "NRestarts=0");
    }

    /** As in a container: the user has no name and no home, and only its volume is writable. */
    @Test
    void theProgramRunsUnderAnyUserIdWithAReadOnlyRoot() throws Exception {
        host.sh("""
                install -d -o 54321 /data
                systemd-run --unit=stranger -p Type=notify -p ProtectSystem=strict -p ReadOnlyPaths='/tmp /var/tmp' -p ReadWritePaths=/data \\
                  setpriv --reuid=54321 --regid=54321 --clear-groups env %s coffer server /data/store --s3 127.0.0.1:9500
                """.formatted(KEYS));

        host.sh(STORE);
        assertThat(host.sh(READ)).isEqualTo("content");
        assertThat(host.sh("stat -c %u /data/store")).isEqualTo("54321\n");
    }

    /** With this flag the JVM refuses to start unless the cache fits. */
    @Test
    void theClassCachesFitAndTheCompletionWorks() throws Exception {
        String strict = "COFFER_JAVA_OPTS='-XX:AOTMode=on -Xlog:class+load' coffer ";
        assertThat(host.sh(strict + "node --help")).contains("RemoteChunkWriter source: shared objects file");
        assertThat(host.sh(strict + "admin --help"))
                .contains(
                        "AdminClient source: shared objects file",
                        "picocli.CommandLine source: shared objects file",
                        "sun.security.ssl.SSLEngineImpl source: shared objects file");

        assertThat(host.sh("""
                        set +e
                        . /usr/share/bash-completion/completions/coffer
                        COMP_LINE='coffer admin upg' COMP_POINT=16
                        _coffer coffer
                        echo "${COMPREPLY[@]}"
                        """)).isEqualTo("upgrade\n");
    }

    private String status(String unit) throws Exception {
        return host.sh("systemctl show --value --property=StatusText " + unit);
    }
}
