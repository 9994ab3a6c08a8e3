package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/use/shares.md on a fresh host with systemd, which also has the store. */
@OwnStore
@Tag(Suite.RELEASE)
class SharesPageIT {
    private static final ManualPage PAGE = new ManualPage("docs/use/shares.md");

    private static final String CLIENTS = """
            s3() {
              curl -sS --fail-with-body --aws-sigv4 aws:amz:us-east-1:s3 --user coffer-root:change-me-please --cacert /etc/coffer/ca.pem \\
                -H x-amz-content-sha256:UNSIGNED-PAYLOAD "https://s3.example.com:9000/$1" "${@:2}"
            }
            smb() { smbclient //192.0.2.1/scans --user alice%secret --command "$1"; }
            export COFFER_ACCESS_KEY_FILE=/root/scans.key COFFER_SECRET_KEY_FILE=/root/scans.secret
            """;

    private static final String STORE = """
            echo 127.0.0.1 s3.example.com gateway >> /etc/hosts
            echo coffer-root > scans.key
            echo change-me-please > scans.secret
            cd /etc/coffer
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out ca.pem \\
              -subj /CN=s3.example.com -addext subjectAltName=DNS:s3.example.com
            chown coffer key.pem
            printf 'COFFER_%s\\n' ROOT_ACCESS_KEY=coffer-root ROOT_SECRET_KEY=change-me-please \\
              TLS_ENABLED=true TLS_CERTIFICATE=$PWD/ca.pem TLS_KEY=$PWD/key.pem > server.env
            printf '[Service]\\nType=oneshot\\nExecStart=ip address add 192.0.2.1/24 dev lo\\n[Install]\\nWantedBy=multi-user.target\\n' \\
              > /etc/systemd/system/address.service
            systemctl enable --now address coffer-server
            s3 office -X PUT
            """;

    private SystemdHost host;

    @Test
    void aShareOutlivesACrashAndAReboot(@TempDir Path temp) throws Exception {
        Release.assumeDeb();
        try (SystemdHost booted = SystemdHost.bootFileGateway(temp, "gateway")) {
            host = booted;
            host.install();
            sh(STORE);

            // The redirection gives smbpasswd the password that a person would type.
            assertThat(sh(PAGE.commands("Add a share").replace("-a alice", "-a alice -s <<< $'secret\\nsecret'")))
                    .contains("smbd takes connections", "ganesha.nfsd takes connections");
            writeBySmb("first");
            writeByNfs("first");

            String process = sh("systemctl show --value --property=MainPID coffer-share");
            sh("kill -KILL " + process);
            awaitShares();
            writeBySmb("crashed");

            host.reboot();
            awaitShares();
            writeByNfs("rebooted");

            theMetricsAreServed();
            aHiddenAuthorityLeavesTheShareAsItIs();

            sh("coffer share remove scans");
            assertThat(sh("systemctl show --value --property=ActiveState,UnitFileState,Result coffer-share")
                            .lines())
                    .containsExactlyInAnyOrder("inactive", "disabled", "success");
            assertThat(host.attempt("pgrep -a 'smbd|ganesha'").output()).isEmpty();
        }
    }

    private void writeBySmb(String name) throws Exception {
        assertThat(sh("echo %1$s > %1$s; smb 'put %1$s %1$s.smb' &> /dev/null; s3 office/scans/%1$s.smb"
                        .formatted(name)))
                .isEqualTo(name + "\n");
    }

    private void writeByNfs(String name) throws Exception {
        // NFS refuses to open files during its grace period.
        await(() -> sh("echo %1$s > %1$s; nfs-cp %1$s 'nfs://192.0.2.1/scans/%1$s.nfs?version=4'".formatted(name)));
        assertThat(sh("s3 office/scans/%s.nfs".formatted(name))).isEqualTo(name + "\n");
    }

    private void theMetricsAreServed() throws Exception {
        assertThat(sh("""
                        mkdir /etc/systemd/system/coffer-share.service.d
                        echo '%s' > /etc/systemd/system/coffer-share.service.d/override.conf
                        systemctl daemon-reload
                        systemctl restart coffer-share
                        smb 'put first'
                        curl -sS http://127.0.0.1:9302/metrics
                        """.formatted(PAGE.commands("Monitoring"))))
                .contains("coffer_share_commits_total{result=\"stored\",share=\"scans\"} 1");
    }

    private void aHiddenAuthorityLeavesTheShareAsItIs() throws Exception {
        SystemdHost.Result refused = host.attempt(CLIENTS + """
                cp /etc/coffer/ca.pem .
                coffer share add more --endpoint https://s3.example.com:9000 --ca-file ca.pem --bucket office --smb-user alice
                """);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.output()).contains("copy /root/ca.pem");
        writeBySmb("unharmed");
    }

    private void awaitShares() {
        await(() -> sh("systemctl is-active coffer-share; coffer share check"));
    }

    private static void await(ThrowingRunnable script) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(script);
    }

    private String sh(String script) throws IOException, InterruptedException {
        return host.sh(CLIENTS + script);
    }
}
