package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/deploy/install.md and docs/deploy/node.md on a fresh machine that has systemd and no Java. */
@OwnStore
@Tag(Suite.RELEASE)
class InstallPageIT {
    private static final ManualPage PAGE = new ManualPage("docs/deploy/install.md");
    private static final ManualPage BY_HAND = new ManualPage("docs/deploy/node.md");
    private static final String READY = "/opt/coffer/docker/ready 127.0.0.1 9001 && stat -c %U /var/lib/coffer/server";

    @TempDir
    private Path temp;

    @Test
    void thePackageOfTheOfflineArchiveServes() throws Exception {
        try (SystemdHost machine = machine("coffer-offline.tar")) {
            run(machine, "Sites without a network", "Packages");
            assertThat(machine.sh(READY)).isEqualTo("coffer\n");
        }
    }

    @Test
    void oneProcessRunsAsAService() throws Exception {
        try (SystemdHost machine = machine("coffer-release.tar.gz")) {
            runByHand(machine, "Everything in one process");
            assertThat(machine.sh(READY)).isEqualTo("coffer\n");

            // The units of earlier releases have no type.
            machine.sh("""
                    sed -i /^Type=/d /etc/systemd/system/coffer-server.service
                    systemctl daemon-reload
                    systemctl restart coffer-server
                    """);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> machine.attempt(READY).code() == 0);
        }
    }

    /** All roles on one host, with as many copies as that has room for. */
    @Test
    void aClusterRunsAsServices() throws Exception {
        try (SystemdHost machine = machine("coffer-release.tar.gz")) {
            machine.sh("""
                    echo 127.0.0.1 metaserver-1 >> /etc/hosts
                    cd /etc/systemd/system
                    mkdir coffer-metaserver.service.d
                    printf '[Service]\\nEnvironment=COFFER_FOUNDING_PROTECTION=replica-1\\n' > coffer-metaserver.service.d/test.conf
                    """);
            assertThat(runByHand(machine, "A cluster"))
                    .containsPattern("redundancy +WHOLE")
                    .contains("metaserver-1", "dataserver-1", "gateway-1");
        }
    }

    /** The others are run where images are made. */
    @Test
    void theCommandsThatMakeTheImageAreThoseOfTheBuild() throws Exception {
        String script = Files.readString(Checkout.directory().resolve(".ci/image"));
        assertThat(PAGE.commands("In containers")
                        .lines()
                        .filter(command -> command.startsWith("tar ") || command.startsWith("docker build ")))
                .hasSize(2)
                .allSatisfy(command -> assertThat(script.replace(" -q ", " ")).contains(command));
    }

    private SystemdHost machine(String download) throws IOException, InterruptedException {
        Path file = Release.assumeBuilt(download);
        // The configuration files name the first metaserver so.
        SystemdHost machine = SystemdHost.boot(temp, "metaserver-1");
        machine.copy(file, download);
        return machine;
    }

    /** Runs the commands below these headings in one shell, as somebody would who follows the page. */
    private static String run(SystemdHost machine, String... headings) throws IOException, InterruptedException {
        List<String> script = new ArrayList<>();
        for (String heading : headings) {
            script.add(PAGE.commands(heading));
        }
        return machine.sh(String.join("\n", script));
    }

    /** Unpacks the release archive, prepares the host for services, and runs the commands below this heading. */
    private static String runByHand(SystemdHost machine, String heading) throws IOException, InterruptedException {
        String unpack = PAGE.commands("The release archive");
        String prepare = BY_HAND.commands("As services");
        return machine.sh(String.join("\n", unpack, prepare, BY_HAND.commands(heading)));
    }
}
