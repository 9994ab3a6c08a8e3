package io.coffer.it.release;

import static io.coffer.it.release.Rack.await;
import static io.coffer.it.release.Rack.json;
import static io.coffer.it.release.Rack.note;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;

/** Renews the secrets of four hosts with systemd and the package, after a thief has copied {@code store-2}. */
@OwnCluster
@Tag(Suite.RELEASE)
class RenewedRackIT {
    private static final int COPIED = HostCopy.HOST;
    private static final String BUCKET = "load";
    private static final Pattern JOIN_LINE = Pattern.compile("coffer join \\S+:9100 \\S+");

    @TempDir
    private Path temp;

    private Rack rack;
    private OfficeBackups backups;
    private TargetKey loadKey;
    private int objects;
    private String authority = "";
    private String firstRecoveryKey = "";
    private HostCopy copy;

    @Test
    void theClientsNoticeNothingAndTheCopyBecomesWorthless() throws Exception {
        try (Rack built = Rack.build(temp);
                OfficeBackups jobs = new OfficeBackups(built)) {
            rack = built;
            backups = jobs;
            try {
                setUp();
                copy = new HostCopy(rack);
                renewUnderLoad();
                copy.requireSecretsRefused();
                switchCertificates();
                copy.start();
                String recoveryKey = renew("second", "store-1,store-3,store-4");
                removeCopy();
                bringHostBack();
                recover(recoveryKey);
            } catch (Throwable failure) {
                rack.printJournals();
                throw failure;
            }
        }
    }

    private void setUp() throws Exception {
        String line = "";
        for (int number = 1; number <= Rack.HOSTS; number++) {
            rack.boot(number, number + "A").plug(number + "A");
            host(number).install();
            if (number == 1) {
                JsonNode founded = json(host(1).sh(
                                "coffer setup --yes --json --format all --hosts 4 --shared-name s3.example.com --shared-address "
                                        + rack.sharedAddress()));
                line = founded.path("joinLine").asString();
                firstRecoveryKey = founded.path("recoveryKey").asString();
            } else {
                host(number).sh(line + " --yes --format all");
            }
            // The host sees the new file systems.
            rack.drives(number).plug();
        }
        awaitHealth();
        host(1).sh("""
                coffer admin backup-target office --for restic > office.env
                coffer admin backup-target veeam --for veeam > veeam.env
                coffer admin bucket create files
                coffer admin key create --own --purpose write --bucket files > files.key
                coffer admin bucket create load
                """);
        JsonNode key = json(rack.admin("key create --account root --purpose write --bucket load --json"));
        loadKey = new TargetKey(
                key.path("accessKey").asString(), key.path("secretKey").asString());

        authority = host(1).sh("cat /etc/coffer/ca.pem");
        backups.use(host(1).sh("cat office.env"), host(1).sh("cat veeam.env"), host(1).sh("cat files.key"), authority);
    }

    private void renewUnderLoad() throws Exception {
        backups.start();
        try (SteadyLoad load = new SteadyLoad(loadKey.clientWithoutRetries(rack, authority), BUCKET)) {
            renew("first", "store-1,store-2,store-3,store-4");
            backups.awaitRun();
            objects = load.stop();
        }
        backups.stop();
        note(objects + " objects were written during the renewal");
        awaitHealth();
    }

    /** Returns the new recovery key. */
    private String renew(String directory, String hosts) throws Exception {
        note(host(1).sh("mkdir %s; cd %1$s; coffer admin secrets renew --yes --trust %s".formatted(directory, hosts)));
        return host(1).sh("sed -n 's/^recovery-key: //p' " + directory + "/coffer-secrets-*.txt")
                .strip();
    }

    private void switchCertificates() throws Exception {
        rack.office.sh("cp ca.pem former.pem");
        authority = rack.admin("certificate authority");
        assertThat(host(1).sh("cat /etc/coffer/ca.pem")).isEqualToIgnoringWhitespace(authority);
        backups.trust(authority);
        backups.start();
        note(rack.admin("certificate switch --yes"));
        for (int number : rack.numbers()) {
            await(() -> assertThat(rack.office
                            .attempt("curl -sS --cacert former.pem https://store-" + number + ":9000")
                            .output())
                    .contains("certificate"));
        }
        backups.awaitRun();
        backups.stop();
    }

    /** The copy has had the whole second renewal to join the cluster, or to serve a later object. */
    private void removeCopy() throws Exception {
        host(COPIED)
                .refuse(
                        "curl -fsS -m 20 --insecure --aws-sigv4 aws:amz:us-east-1:s3 --user %s:%s -H x-amz-content-sha256:UNSIGNED-PAYLOAD https://store-%d:9000/%s/%d -o object"
                                .formatted(loadKey.accessKey(), loadKey.secretKey(), COPIED, BUCKET, objects - 1));
        copy.remove();
    }

    private void bringHostBack() throws Exception {
        assertThat(rack.admin("secrets status")).contains("Left out: store-" + COPIED);
        note(host(COPIED).sh(find(JOIN_LINE, rack.admin("token create --role host --bare")) + " --yes"));
        awaitHealth();
    }

    private void recover(String recoveryKey) throws Exception {
        // The backup on the data disks must have the host's return.
        String now = host(1).sh("date -u +%FT%TZ; coffer admin bucket create last > /dev/null")
                .strip();
        await(() -> assertThat(json(rack.admin("health --json"))
                        .at("/diskBackup/completeUntil")
                        .asString())
                .isGreaterThan(now));
        rack.destroy(1, 2, 3, 4);
        rack.reinstall(Map.of(1, List.of("1A"), 2, List.of("2A"), 3, List.of("3A"), 4, List.of("4A")));
        for (int number : rack.numbers()) {
            host(number).install();
        }
        String recover = "echo %s > recovery.key; coffer recover --yes --key-file recovery.key";
        assertThat(host(1).refuse(recover.formatted(firstRecoveryKey))).contains("does not open the backup");

        try (ExecutorService terminal = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<String> recovery =
                    terminal.submit(() -> host(1).sh(recover.formatted(recoveryKey) + " 2>&1 | tee recover.log"));
            await(() -> assertThat(recovery.isDone()
                            || JOIN_LINE
                                    .matcher(host(1).attempt("cat recover.log").output())
                                    .find())
                    .isTrue());
            String line = find(JOIN_LINE, host(1).sh("cat recover.log"));
            for (int number = 2; number <= Rack.HOSTS; number++) {
                host(number).sh(line + " --yes");
            }
            note(recovery.get());
            assertThat(recovery.get()).contains("Nothing of the backup is lost");
        }
        awaitHealth();
        backups.restoreAll();
        try (S3Client s3 = loadKey.client(rack, authority)) {
            IntStream.range(0, objects).forEach(number -> SteadyLoad.verify(s3, BUCKET, number));
        }
        copy.requireSecretsRefused();
    }

    private static String find(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        assertThat(found.find()).as(text).isTrue();
        return found.group();
    }

    private void awaitHealth() {
        await(() -> {
            JsonNode status = json(rack.admin("status --json"));
            assertThat(status.path("redundancy").asString()).as("%s", status).isEqualTo("WHOLE");
            assertThat(status.path("healthyDisks").asInt()).isEqualTo(Rack.HOSTS);
            assertThat(json(rack.admin("node list --json")).findValuesAsString("state"))
                    .containsOnly("UP");
            assertThat(json(rack.admin("metaserver list --json"))).allSatisfy(group -> {
                assertThat(group.path("members")).hasSize(3);
                assertThat(group.path("behind")).isEmpty();
            });
            assertThat(rack.holders()).hasSize(1);
        });
        note("healthy");
    }

    private SystemdHost host(int number) {
        return rack.host(number);
    }
}
