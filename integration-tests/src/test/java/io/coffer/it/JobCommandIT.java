package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.job.JobKind;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.InProcessAdmin;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin job} on a single node. */
@OwnStore
@Tag(Suite.FEATURES)
class JobCommandIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Map<String, String> ROOT_KEY = Map.of(
            "COFFER_ROOT_ACCESS_KEY", StoreProcess.ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", StoreProcess.SECRET_KEY);

    /** The parts that only a cluster starts, or that need settings. */
    private static final List<String> UNUSED_PARTS = List.of(
            "metaserver/src/main/java/io/coffer/metaserver/background/ClusterBackground.java",
            "gateway/store/src/main/java/io/coffer/gateway/access/federation/Federation.java",
            "gateway/features/src/main/java/io/coffer/gateway/feature/acme/AcmeWatch.java",
            "metaserver/src/main/java/io/coffer/metaserver/backup/DiskBackupWorker.java",
            "metaserver/src/main/java/io/coffer/metaserver/backup/SeedKeeper.java",
            "deploy/processes/src/main/java/io/coffer/deploy/node/ClusterKeyFile.java",
            "deploy/processes/src/main/java/io/coffer/deploy/node/HostKey.java",
            "deploy/processes/src/main/java/io/coffer/deploy/node/DriverWork.java",
            "deploy/processes/src/main/java/io/coffer/deploy/trust/TrustFile.java",
            "common/rpc/src/main/java/io/coffer/common/renewal/RenewalFollower.java",
            "metaserver/src/main/java/io/coffer/metaserver/backup/LogShipper.java",
            "metaserver/src/main/java/io/coffer/metaserver/join/ClientCertificateIssuer.java",
            "gateway/features/src/main/java/io/coffer/gateway/feature/address/AddressSignal.java",
            "gateway/features/src/main/java/io/coffer/gateway/feature/alert/AlarmDelivery.java");

    private static List<String> jobsOfUnusedParts() throws IOException {
        List<String> jobs = new ArrayList<>();
        for (String part : UNUSED_PARTS) {
            Pattern.compile("JobKind\\.([A-Z_]+)\\b")
                    .matcher(Files.readString(Checkout.directory().resolve(part)))
                    .results()
                    .forEach(kind -> jobs.add(JobKind.valueOf(kind.group(1)).label()));
        }
        return jobs;
    }

    private static JsonNode job(StoreProcess process, String verb, String name) throws Exception {
        return CofferCommand.admin(process.admin().toString(), "job", verb, name);
    }

    private static String text(StoreProcess process, String verb, String name) throws IOException {
        return InProcessAdmin.run(ROOT_KEY, "--admin", process.admin().toString(), "job", verb, name);
    }

    private static void awaitProcessState(StoreProcess process, String name, String state) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(job(process, "show", name)
                                .at("/processes/0/state")
                                .asString(""))
                        .isEqualTo(state));
    }

    @Test
    void jobsAreListedAndAPauseSurvivesARestart(@TempDir Path directory) throws Exception {
        String reported;
        try (StoreProcess process = StoreProcess.start(List.of(directory))) {
            await().atMost(PATIENCE)
                    .until(() -> !job(process, "show", "identity-watch")
                            .path("lastRun")
                            .asString("")
                            .isEmpty());
            JsonNode jobs = CofferCommand.admin(process.admin().toString(), "job", "list");
            assertThat(jobs)
                    .extracting(job -> job.path("name").asString(""))
                    .containsExactlyInAnyOrderElementsOf(Arrays.stream(JobKind.values())
                            .filter(JobKind::isReported)
                            .map(JobKind::label)
                            .toList());
            // The first report can precede the jobs that start with the listeners.
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    CofferCommand.admin(process.admin().toString(), "job", "list"))
                            .filteredOn(job -> job.path("state").asString("").equals("INACTIVE"))
                            .extracting(job -> job.path("name").asString(""))
                            .hasSameElementsAs(jobsOfUnusedParts()));
            assertThat(InProcessAdmin.run(ROOT_KEY, "--admin", process.admin().toString(), "job", "list"))
                    .contains("LAST RUN")
                    .containsPattern("(?m)^lifecycle +(IDLE|RUNNING) +[^- ]");
            assertThatThrownBy(() -> text(process, "pause", "metadata-copies"))
                    .hasMessageContaining("cannot be paused");
            assertThatThrownBy(() -> text(process, "show", "nonsense")).hasMessageContaining("there is no job");

            text(process, "pause", "bucket-purge");
            assertThat(text(process, "show", "bucket-purge"))
                    .containsPattern("state +PAUSED")
                    .contains("REPORTED");
            awaitProcessState(process, "bucket-purge", "PAUSED");
            reported = job(process, "show", "bucket-purge")
                    .at("/processes/0/lastRun")
                    .asString("");
            assertThat(process.stop()).isZero();
        }
        assertThat(reported).isNotEmpty();
        try (StoreProcess process = StoreProcess.start(List.of(directory))) {
            // The first report of the new process says that the job has not run.
            await().atMost(PATIENCE)
                    .until(() -> job(process, "show", "bucket-purge")
                            .path("lastRun")
                            .asString("")
                            .isEmpty());
            assertThat(job(process, "show", "bucket-purge").path("state").asString(""))
                    .isEqualTo("PAUSED");

            text(process, "resume", "bucket-purge");
            awaitProcessState(process, "bucket-purge", "IDLE");
            assertThat(job(process, "show", "bucket-purge").path("lastRun").asString(""))
                    .isNotEmpty();
            assertThat(process.output()).doesNotContain("ERROR");
        }
    }
}
