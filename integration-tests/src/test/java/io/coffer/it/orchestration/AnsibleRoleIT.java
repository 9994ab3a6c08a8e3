package io.coffer.it.orchestration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.HostNetwork;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.WriteOnceLoad;
import io.coffer.it.release.Release;
import io.coffer.it.release.SystemdHost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example playbook, run by the real Ansible against three hosts with systemd and without a network beyond them. */
@OwnCluster
@Tag(Suite.RELEASE)
final class AnsibleRoleIT {
    private static final int HOSTS = 3;
    private static final Path ANSIBLE = Path.of("/usr/bin/ansible-playbook");
    private static final String SECRET_SETTING = "it's \"a\" \\secret $HOME";
    private static final String CHANGED = "{\"max_requests\": 500}";

    @TempDir
    private Path temp;

    private final List<SystemdHost> hosts = new ArrayList<>();

    @AfterEach
    void stopHosts() throws InterruptedException {
        for (SystemdHost host : hosts) {
            host.close();
        }
    }

    @Test
    void theRoleInstallsAClusterAndRestartsOnlyHostsThatItCanSpare() throws Exception {
        assumeTrue(Files.isExecutable(ANSIBLE), "ansible-core is not installed");
        Path deb = Release.assumeDeb();
        HostNetwork.assumePossible();
        try (HostNetwork network = HostNetwork.make(HOSTS)) {
            boot(network, deb);
            play(0);
            SystemdHost first = hosts.getFirst();
            await().atMost(Duration.ofMinutes(10))
                    .pollInterval(Duration.ofSeconds(5))
                    .until(() -> first.attempt("coffer admin status")
                                    .output()
                                    .matches("(?s)(?!.*not ready).*redundancy +WHOLE.*")
                            && first.attempt("coffer admin bucket list")
                                    .output()
                                    .contains("declared"));
            assertThat(environment(first)).contains("COFFER_FEDERATION_LDAP_BIND_PASSWORD=" + SECRET_SETTING + "\n");

            List<String> before = processes();
            assertThat(play(0).lines().filter(line -> line.contains(" changed=0 ")))
                    .hasSize(HOSTS);
            assertThat(processes()).isEqualTo(before);

            changeSettingUnderLoad(network);
            assertThat(processes()).doesNotContainAnyElementsOf(before);
            upgradeOneHost();
            neverFoundTwice();
        }
    }

    private void changeSettingUnderLoad(HostNetwork network) throws Exception {
        InetAddress[] gateways = IntStream.rangeClosed(1, HOSTS)
                .mapToObj(host -> InetAddress.ofLiteral(network.address(host)))
                .toArray(InetAddress[]::new);
        try (WriteOnceLoad load =
                new WriteOnceLoad(URI.create("http://coffer:9080"), "load", new Random(1), _ -> gateways)) {
            play(0, "--extra-vars", CHANGED);
            load.stop();
            load.readBack();
            assertThat(load.failures()).isEmpty();
            assertThat(load.acknowledged()).isPositive();
        }
        for (SystemdHost host : hosts) {
            assertThat(environment(host)).contains("COFFER_S3_MAX_REQUESTS=500\n");
        }
    }

    /** The restart is refused while another host is down, and a later run remembers that it is due. */
    private void upgradeOneHost() throws Exception {
        SystemdHost second = hosts.get(1);
        second.sh("sed -i '/^Package: coffer$/,/^$/s/^Version: .*/Version: 0.0.1/' /var/lib/dpkg/status");
        hosts.get(2).sh("systemctl stop coffer-node");
        await().atMost(Duration.ofMinutes(5))
                .until(() ->
                        hosts.getFirst().attempt("coffer admin status").output().matches("(?s).*HOST_DOWN.*"));
        List<String> before = processes();
        assertThat(play(2, "--limit=host-2", "--extra-vars", CHANGED, "--extra-vars=coffer_wait_seconds=2"))
                .contains("host-3-metaserver, which is down");
        assertThat(second.sh("dpkg-query --show coffer")).doesNotContain("0.0.1");
        assertThat(processes()).isEqualTo(before);

        hosts.get(2).sh("systemctl start coffer-node");
        play(0, "--limit=host-2", "--extra-vars", CHANGED);
        assertThat(processes()).startsWith(before.get(0)).doesNotContain(before.get(1));
    }

    private void neverFoundTwice() throws Exception {
        hosts.getFirst().sh("systemctl stop coffer-node; rm -rf /etc/coffer/* /var/lib/coffer/* /disks/1/*");
        assertThat(play(2, "--limit=host-1")).contains("Other hosts have a cluster");
    }

    /** Ansible's connection is that for SSH, with a program that enters the host instead. */
    private void boot(HostNetwork network, Path deb) throws Exception {
        StringBuilder inventory = new StringBuilder("coffer:\n  hosts:\n");
        for (int number = 1; number <= HOSTS; number++) {
            String name = "host-" + number;
            Path disk = Files.createDirectory(temp.resolve("disk-" + number));
            SystemdHost host = SystemdHost.boot(temp, name, network, number, Map.of("/disks/1", disk));
            hosts.add(host);
            for (int other = 1; other <= HOSTS; other++) {
                host.sh("echo %s host-%d >> /etc/hosts".formatted(network.address(other), other));
            }
            Path ssh = Files.writeString(
                    temp.resolve("ssh-" + number),
                    "#!/bin/bash\nexec " + String.join(" ", host.enter()) + " sh -c \"${@: -1}\"\n");
            assertThat(ssh.toFile().setExecutable(true)).isTrue();
            inventory.append("    %s: {ansible_ssh_executable: %s}\n".formatted(name, ssh));
        }
        Files.writeString(
                temp.resolve("inventory.yml"),
                inventory
                        + """
                  vars:
                    ansible_user: root
                    ansible_python_interpreter: /usr/bin/python3
                    ansible_ssh_transfer_method: piped
                    ansible_pipelining: true
                    coffer_package: %s
                    coffer_answers: {disks: [/disks/1]}
                    coffer_root_access_key: %s
                    coffer_root_secret_key: %s
                    coffer_declared_state: {buckets: [{name: declared}]}
                    coffer_environment: {COFFER_MEMORY: 2GiB, COFFER_JAVA_OPTS: "%s"}
                    coffer_settings:
                      s3.listen.http: 0.0.0.0:9080
                      s3.domains: [one.example, two.example]
                      s3.max-requests: "{{ max_requests | default(400) }}"
                      federation.ldap.bind-password: %s
                """.formatted(
                                        deb,
                                        StoreProcess.ACCESS_KEY,
                                        StoreProcess.SECRET_KEY,
                                        CofferCommand.SHORT_LIVED,
                                        SECRET_SETTING));
    }

    /** Runs verbosely and with differences, and checks that no secret is printed. */
    private String play(int exitCode, String... options) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        ANSIBLE.toString(),
                        "-vvv",
                        "--diff",
                        "--inventory=" + temp.resolve("inventory.yml"),
                        CofferCommand.program()
                                .resolveSibling("deploy/ansible/site.yml")
                                .toString())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true);
        builder.command().addAll(List.of(options));
        builder.environment()
                .putAll(Map.of(
                        "ANSIBLE_HOME",
                        temp.resolve("ansible").toString(),
                        "ANSIBLE_SSH_CONTROL_PATH_DIR",
                        temp.toString(),
                        "LC_ALL",
                        "C.UTF-8"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor())
                .as(output.substring(Math.max(0, output.length() - 6000)))
                .isEqualTo(exitCode);
        assertThat(output.lines())
                .noneMatch(line -> line.contains(StoreProcess.SECRET_KEY) || line.contains("secret $HOME"))
                .noneMatch(line -> line.matches(".*coffer join \\S+:9100.*"));
        return output;
    }

    private List<String> processes() throws IOException, InterruptedException {
        List<String> invocations = new ArrayList<>();
        for (SystemdHost host : hosts) {
            invocations.add(host.sh("systemctl show --value --property InvocationID coffer-node"));
        }
        return invocations;
    }

    private static String environment(SystemdHost host) throws IOException, InterruptedException {
        return host.sh("tr '\\0' '\\n' < /proc/$(systemctl show --value --property MainPID coffer-node)/environ");
    }
}
