package io.coffer.it.orchestration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The last task of the Ansible role, on a host that this run has not restarted. A script stands in for systemctl. */
@OwnCluster
@Tag(Suite.COUNTERPARTS)
final class AnsibleReadinessIT {
    private static final Path ANSIBLE = Path.of("/usr/bin/ansible-playbook");

    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource({
        "waiting for other hosts: the declared state cannot be applied, 2",
        "waiting for other hosts: the metadata have no leader, 0"
    })
    void aRepeatedRunPassesAHostThatIsNotReadyOnlyIfItNeedsTheOthers(String status, int exitCode) throws Exception {
        assumeTrue(Files.isExecutable(ANSIBLE), "ansible-core is not installed");
        Path systemctl = Files.writeString(temp.resolve("systemctl"), "#!/bin/sh\necho '" + status + "'\n");
        Files.setAttribute(systemctl, "unix:mode", 0755);
        Path tasks = CofferCommand.program().resolveSibling("deploy/ansible/roles/coffer/tasks/restart.yml");
        Path play = Files.writeString(temp.resolve("play.yml"), """
                - hosts: localhost
                  gather_facts: false
                  environment: {PATH: "%s:/usr/bin:/bin"}
                  vars: {coffer_stale: {stdout: ""}, coffer_wait_seconds: 2, ansible_remote_tmp: "%s"}
                  tasks: [import_tasks: "%s"]
                """.formatted(temp, temp, tasks));
        ProcessBuilder builder = new ProcessBuilder(
                        ANSIBLE.toString(), "-v", "--start-at-task=Wait until the host is ready", play.toString())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(Map.of("ANSIBLE_HOME", temp.toString(), "LC_ALL", "C.UTF-8"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        assertThat(output).contains(status);
    }
}
