package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.HostNetwork;
import io.coffer.it.OwnCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs docs/start/first-cluster.md on three fresh hosts with systemd, each with its own network namespace and two disks. */
@OwnCluster
@Tag(Suite.RELEASE)
class FirstClusterPageIT {
    private static final ManualPage PAGE = new ManualPage("docs/start/first-cluster.md");
    private static final int HOSTS = 3;

    /** Three hosts share the processors of one machine. */
    private static final String QUICK_JVM = "COFFER_JAVA_OPTS=-XX:TieredStopAtLevel=1";

    private static final String STATE =
            "stat -c '%n %y' /etc/coffer/* /etc/systemd/system/coffer-node.service.d/*; systemctl show --property=MainPID coffer-node";

    private final List<SystemdHost> hosts = new ArrayList<>();

    @Test
    void threeFreshHostsBecomeAHealthyClusterByOneCommandEach(@TempDir Path temp) throws Exception {
        SystemdHost.assumePossible();
        HostNetwork.assumePossible();
        Release.assumeDeb();
        try (HostNetwork network = HostNetwork.make(HOSTS)) {
            try {
                for (int number = 1; number <= HOSTS; number++) {
                    hosts.add(SystemdHost.boot(temp, "store-" + number, network, number, Map.of()));
                }
                atOnce(hosts, host -> install(host, network));
                followThePage(network);
            } finally {
                for (SystemdHost host : hosts) {
                    host.close();
                }
            }
        }
    }

    private static void install(SystemdHost host, HostNetwork network) throws Exception {
        for (int other = 1; other <= HOSTS; other++) {
            host.sh("echo %s store-%d >> /etc/hosts".formatted(network.address(other), other));
        }
        host.sh("for disk in /disks/{1,2}; do mkdir -p $disk; mount -t tmpfs -o size=4g,mode=755 disk $disk; done");
        host.copy(Release.assumeDeb(), "coffer.deb");
        host.sh(PAGE.commands("1. Install the package"));
        host.sh("echo " + QUICK_JVM + " > /etc/coffer/node.env");
    }

    private void followThePage(HostNetwork network) throws Exception {
        SystemdHost first = hosts.getFirst();
        String founded = first.sh(atTerminal(PAGE.commands("2. Found the cluster"), 6));
        assertThat(founded)
                .contains("replica-3", "any one host", "https://store-1:9001/", "/var/lib/coffer/metaserver/keys/root")
                .doesNotContain("fs.nr_open");
        String line = founded.lines()
                .map(String::strip)
                .filter(text -> text.startsWith("coffer join "))
                .findFirst()
                .orElseThrow();
        assertThat(line.replaceFirst("\\S+$", "TOKEN")).isEqualTo(PAGE.commands("3. Join the other hosts"));

        faultsAreNamed(network, line);

        atOnce(
                hosts.subList(1, HOSTS),
                host -> assertThat(host.sh(atTerminal(line, 3)))
                        .contains("This host is running", "metaserver, gateway, dataserver"));
        Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> {
                    String shown = first.sh(PAGE.commands("4. Check the cluster"));
                    assertThat(shown.lines().filter(row -> row.contains(" UP ")))
                            .as(shown)
                            .hasSize(HOSTS);
                    assertThat(shown).contains("All is well.").containsPattern("redundancy +WHOLE");
                    assertThat(first.sh("coffer admin health")).containsPattern("host +3 +1");
                });
        assertThat(first.sh(PAGE.commands("5. Store an object"))).isEqualTo("hello");
        assertThat(first.sh("curl -fsSL -H Accept:text/html --cacert /etc/coffer/ca.pem https://store-2:9001/"))
                .contains("<html");

        String secret = first.sh("awk '/secret/ {print $2}' /var/lib/coffer/metaserver/keys/root")
                .strip();
        assertThat(first.sh("journalctl")).doesNotContain(secret, line.substring(line.lastIndexOf(' ') + 1));
        assertThat(first.attempt("runuser -u nobody coffer admin status").output())
                .contains("Give --access-key");

        atOnce(hosts, host -> {
            String before = host.sh(STATE);
            assertThat(host.sh((host.equals(first) ? "coffer setup" : line) + " --yes --json"))
                    .contains("\"changed\":false");
            assertThat(host.sh(STATE)).isEqualTo(before);
        });
    }

    private void faultsAreNamed(HostNetwork network, String line) throws Exception {
        network.closePort(2, 9101);
        hosts.get(2).sh("echo " + network.address(3) + " only-here >> /etc/hosts");
        Map<SystemdHost, String> options = Map.of(hosts.get(1), "", hosts.get(2), " --address only-here");
        Map<SystemdHost, String> causes = Map.of(
                hosts.get(1),
                "store-2:9101 does not answer: a firewall",
                hosts.get(2),
                "the name only-here does not resolve");
        atOnce(hosts.subList(1, HOSTS), host -> {
            assertThat(host.attempt(line + " --yes" + options.get(host)).output())
                    .contains("the cluster cannot reach this host: " + causes.get(host));
            host.sh("test ! -e /etc/coffer/node.yaml");
        });
        network.heal(2);
    }

    private interface Step {
        void runOn(SystemdHost host) throws Exception;
    }

    private static void atOnce(List<SystemdHost> some, Step step) throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<SystemdHost>> runs = some.stream()
                    .map(host -> threads.submit(() -> {
                        step.runOn(host);
                        return host;
                    }))
                    .toList();
            for (Future<SystemdHost> run : runs) {
                run.get();
            }
        }
    }

    /** Accepts the default of every question, and confirms the plan. */
    private static String atTerminal(String command, int questions) {
        return "printf '%sy\\n' | script --quiet --return --command '%s' /dev/null"
                .formatted("\\n".repeat(questions), command);
    }
}
