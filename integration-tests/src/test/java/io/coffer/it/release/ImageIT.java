package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.container.ContainerEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The labels, the ports and the health check of the image. {@code ContainerClusterIT} uses the check on each role by itself. */
@OwnStore
@Tag(Suite.RELEASE)
class ImageIT {
    private static final String NAME =
            "coffer-image-it-" + ProcessHandle.current().pid();

    @TempDir
    private Path temp;

    @BeforeAll
    static void assumeImage() {
        ContainerEngine.assumeImage("coffer:latest");
    }

    @AfterEach
    void remove() throws Exception {
        sh("docker rm --force --volumes $NAME || true");
    }

    @Test
    void itNamesItsVersionAndItsPorts() throws Exception {
        assertThat(
                        sh(
                                "docker inspect -f 'coffer {{index .Config.Labels \"org.opencontainers.image.version\"}}' coffer"))
                .isEqualTo(sh("docker run --rm --network none coffer --version"));
        assertThat(sh("docker inspect -f '{{.Config.ExposedPorts}}' coffer")).contains("9000/tcp", "9001/tcp");
    }

    @Test
    void aSingleNodeWithTlsOnAnotherPortIsHealthyUntilItHangs() throws Exception {
        start("--init --user 1234 -e COFFER_TLS_ENABLED=true coffer server /data/store --admin 127.0.0.1:7001");
        awaitHealthy();
        assertThat(sh("docker logs $NAME")).contains("admin on https://127.0.0.1:7001");

        sh("docker exec $NAME sh -c 'kill -STOP $(cat /proc/1/task/1/children | cut -d \" \" -f 1)'");
        assertThat(sh("! docker exec $NAME healthy")).contains("https://127.0.0.1:7001/readyz does not answer");
    }

    @Test
    void aProcessWithAllRolesStaysHealthyWhenOneIsRemoved() throws Exception {
        start("""
                -e COFFER_TLS_ENABLED=true -e COFFER_INITIALIZE=true -e COFFER_FOUNDING_PROTECTION=replica-1 -e COFFER_DISKS=/data/disk \
                -e COFFER_NODE_NAME=one -e COFFER_NODE_DIRECTORY=/data/node -e COFFER_NODE_METASERVERS=127.0.0.1:9100 coffer node""");
        awaitHealthy();
        assertThat(status()).contains("https://127.0.0.1:9001", "http://127.0.0.1:9102", "http://127.0.0.1:9202");

        sh("docker exec $NAME coffer admin node remove one-gateway --admin http://127.0.0.1:9102");
        Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> !status().contains(":9001"));
        assertThat(sh("docker exec $NAME healthy")).isEqualTo("ready\n");
    }

    private void start(String arguments) throws IOException, InterruptedException {
        sh("docker run --detach --name $NAME --network none --read-only --health-interval 3s -e COFFER_MEMORY=1GiB "
                + "-e COFFER_ROOT_ACCESS_KEY=coffer-root -e COFFER_ROOT_SECRET_KEY=change-me-please "
                + "-e 'COFFER_JAVA_OPTS=" + CofferCommand.SHORT_LIVED + "' " + arguments);
    }

    private void awaitHealthy() {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(sh("docker inspect -f '{{.State.Health.Status}}' $NAME"))
                        .as(sh("docker logs $NAME"))
                        .isEqualTo("healthy\n"));
    }

    private String status() throws IOException, InterruptedException {
        return sh("docker exec $NAME sh -c 'cat $COFFER_STATUS_FILE'");
    }

    private String sh(String script) throws IOException, InterruptedException {
        return Release.run(temp, Map.of("NAME", NAME), "bash", "-c", script);
    }
}
