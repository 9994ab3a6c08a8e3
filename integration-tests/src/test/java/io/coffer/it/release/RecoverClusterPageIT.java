package io.coffer.it.release;

import static io.coffer.it.release.Rack.await;
import static io.coffer.it.release.Rack.json;
import static io.coffer.it.release.Rack.note;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnCluster;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs docs/operate/recover-cluster.md on four hosts with systemd and the package, which lose their system disks while restic backs up. */
@OwnCluster
@Tag(Suite.RELEASE)
class RecoverClusterPageIT {
    private static final ManualPage PAGE = new ManualPage("docs/operate/recover-cluster.md");
    private static final int HOSTS = Rack.HOSTS;

    /** The number of writes before each failure. */
    private static final int WRITTEN = 100;

    private static final Pattern JOIN_LINE = Pattern.compile("coffer join \\S+:9100 \\S+");
    private static final String ROOT_KEY = Base64.getEncoder().encodeToString(new byte[32]);
    private static final String WITH_ROOT_KEY = " --yes --encryption-key-file root.key";

    private static final String OWN_SETTINGS = """
            install -o coffer -m 600 root.key /etc/coffer/root.key
            printf '%s\\n' COFFER_ENCRYPTION_ROOT_KEY_FILE=/etc/coffer/root.key COFFER_LOCKS_LONGEST_RETENTION=400d >> /etc/coffer/node.env
            """;

    /** The file {@code acknowledged} gets the time in milliseconds and the key of each write that has succeeded. */
    private static final String WRITES = """
            . ./client.env
            (while [ ! -e stop ]; do head -c 2M /dev/urandom > /srv/$RANDOM; restic backup /srv >> restic.log 2>&1; sleep 5; done) &
            while [ ! -e stop ]; do
              key=$RANDOM$RANDOM
              head -c $((RANDOM % 2 ? 300 : 300000)) /dev/urandom > objects/$key
              put split/$key objects/$key -H x-amz-server-side-encryption:AES256 && echo "$(date +%s%3N) $key" >> acknowledged
              sleep 0.05
            done
            wait
            """;

    @TempDir
    private Path temp;

    private Rack rack;
    private SystemdHost office;
    private String recoveryKey = "";

    @Test
    void oneCommandOnEachHostBringsTheClusterBack() throws Exception {
        try (Rack built = Rack.build(temp)) {
            rack = built;
            office = built.office;
            try {
                setUp();
                fill();

                long failed = destroyUnderLoad(1, 2);
                reinstall(Map.of(1, List.of("1A", "1B"), 2, List.of("2A", "2B")));
                assertThat(recover(2)).contains("The line has yet to run for store-4");
                var _ = check(failed, 2 * HOSTS);

                beginWrites();
                failed = Instant.now().toEpochMilli();
                for (int number : rack.numbers()) {
                    host(number).sh("systemctl poweroff --no-block");
                }
                for (int number : rack.numbers()) {
                    host(number).awaitEnd();
                }
                rack.destroy(1, 2, 3, 4);
                office.sh("systemctl stop writes");
                reinstall(Map.of(
                        1,
                        List.of("1A", "1B"),
                        2,
                        List.of("2A", "2B"),
                        3,
                        List.of("3A", "3B"),
                        4,
                        List.of("4A", "4B")));
                assertThat(recover(1)).doesNotContain("without its log.");
                assertThat(check(failed, 2 * HOSTS))
                        .as("the writes that an orderly stop has lost")
                        .isEmpty();

                failed = destroyUnderLoad(1, 2, 3, 4);
                reinstall(Map.of(1, List.of("3B", "2A"), 2, List.of("4A"), 3, List.of("1A", "4B"), 4, List.of("2B")));
                recover(4);
                assertThat(check(failed, 2 * HOSTS - 2)).hasSizeLessThan(WRITTEN);
            } catch (Throwable failure) {
                rack.printJournals();
                throw failure;
            }
        }
    }

    private void setUp() throws Exception {
        String line = "";
        for (int number = 1; number <= HOSTS; number++) {
            rack.boot(number, number + "A", number + "B").plug(number + "A", number + "B");
            install(number);
            host(number).sh(OWN_SETTINGS);
            if (number == 1) {
                JsonNode founded = json(host(1).sh(
                                "coffer setup --yes --json --format all --hosts 4 --protection ec-2+2 --shared-name s3.example.com --shared-address "
                                        + rack.sharedAddress()));
                line = founded.path("joinLine").asString();
                recoveryKey = founded.path("recoveryKey").asString();
            } else {
                host(number).sh(line + " --yes --format all" + (number == HOSTS ? " --roles gateway,dataserver" : ""));
            }
            // The host sees the new file systems.
            rack.drives(number).plug();
        }
        awaitHealth(2 * HOSTS);
        host(1).sh("echo " + recoveryKey + " > recovery.key; "
                + new ManualPage("docs/operate/backup.md")
                        .commands("The recovery key")
                        .lines()
                        .findFirst()
                        .orElseThrow());
    }

    /** Makes a backup target with a window, a locked object, and a split bucket. */
    private void fill() throws Exception {
        String root = host(1).sh("awk '{print $2}' /var/lib/coffer/metaserver/keys/root | paste -sd:")
                .strip();
        office.sh("cat > ca.pem <<< '" + host(1).sh("cat /etc/coffer/ca.pem") + "'");
        office.sh("cat > target.env <<'END'\n"
                + host(1).sh("coffer admin backup-target nightly --for restic 2> /dev/null") + "\nEND");
        office.sh(
                "export RESTIC_PASSWORD=secret; . ./target.env; export -p | grep -E ' (RESTIC|AWS|SSL)_' > client.env");
        office.sh("cat >> client.env <<'END'\n" + """
                s3() { curl -fsS -m 20 --cacert ca.pem --aws-sigv4 aws:amz:us-east-1:s3 --user %s -H x-amz-content-sha256:UNSIGNED-PAYLOAD "https://s3.example.com:9000/$1" "${@:2}"; }
                put() { s3 $1 -T $2 -H "Content-MD5: $(openssl md5 -binary $2 | base64)" "${@:3}"; }
                """.formatted(root) + "END");
        client("""
                mkdir objects
                s3 split -X PUT
                s3 locked -X PUT -H x-amz-bucket-object-lock-enabled:true
                head -c 1M /dev/urandom > contract
                put locked/contract contract -H x-amz-object-lock-mode:COMPLIANCE -H x-amz-object-lock-retain-until-date:$(date -u -d +30days +%FT%TZ) -D contract.headers
                echo first > /srv/first
                restic backup /srv
                """);
        host(1).sh("coffer admin bucket split split 2 --yes --wait 3min");
    }

    /** Cuts the power of some hosts while the clients write, and returns the time in milliseconds. */
    private long destroyUnderLoad(int... numbers) throws Exception {
        beginWrites();
        long failed = Instant.now().toEpochMilli();
        rack.destroy(numbers);
        office.sh("systemctl stop writes");
        return failed;
    }

    private void beginWrites() throws Exception {
        office.sh("rm -f stop; : > acknowledged; cat > writes <<'END'\n" + WRITES
                + "END\nsystemd-run --unit=writes --collect --working-directory=/root --setenv=HOME=/root bash writes");
        await(() -> assertThat(office.sh("cat acknowledged").lines()).hasSizeGreaterThan(WRITTEN));
    }

    private void reinstall(Map<Integer, List<String>> drives) throws Exception {
        rack.reinstall(drives);
        for (int number : drives.keySet()) {
            install(number);
        }
    }

    private String recover(int first) throws Exception {
        List<String> lines =
                PAGE.commands("Most or all system disks are lost").lines().toList();
        host(first).sh("echo " + recoveryKey + " > recovery.key");
        try (ExecutorService terminal = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<String> recovery =
                    terminal.submit(() -> host(first).sh(lines.get(0) + WITH_ROOT_KEY + " > recover.log 2>&1"));
            await(() -> assertThat(recovery.isDone()
                            || JOIN_LINE
                                    .matcher(host(first)
                                            .attempt("cat recover.log")
                                            .output())
                                    .find())
                    .isTrue());
            String line = JOIN_LINE
                    .matcher(host(first).sh("cat recover.log"))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group();
            for (int number : rack.numbers()) {
                if (number != first) {
                    note(host(number).sh(JOIN_LINE.matcher(lines.get(1)).replaceFirst(line) + WITH_ROOT_KEY));
                }
            }
            recovery.get();
        }
        String report = host(first).sh("cat recover.log");
        note(report);
        assertThat(report)
                .contains(
                        "locks.longest-retention",
                        "s3.example.com",
                        "Taking the backup",
                        "Nothing of the backup is lost")
                .doesNotContain(" INFO ", "Exception", "The line has not run");
        note(host(first).sh(lines.get(2) + " || true"));
        return report;
    }

    /** Returns the acknowledged writes that are lost. */
    private List<String> check(long failed, int disks) throws Exception {
        await(() -> client("s3 split > /dev/null"));
        String kept = client("""
                while read -r time key; do
                  if s3 split/$key 2> /dev/null | cmp -s - objects/$key; then echo kept; else echo "lost $((%d - time))"; fi
                done < acknowledged
                """.formatted(failed));
        List<String> lost = kept.lines().filter(line -> line.startsWith("lost")).toList();
        note("milliseconds before the failure of the lost writes: " + lost);
        assertThat(kept.lines().dropWhile("kept"::equals))
                .as("no write is kept after a lost one")
                .isEqualTo(lost);

        assertThat(client("""
                        s3 locked/contract | cmp - contract
                        s3 locked/contract?versionId=$(sed -n 's/^x-amz-version-id: \\(\\S*\\).*/\\1/ip' contract.headers) -X DELETE || true
                        put locked/long contract -H x-amz-object-lock-mode:COMPLIANCE -H x-amz-object-lock-retain-until-date:$(date -u -d +500days +%FT%TZ) || echo bounded
                        """)).contains("403", "bounded");
        client("restic unlock --remove-all; restic backup /srv; restic check --read-data");
        awaitHealth(disks);
        assertThat(host(1).sh("coffer admin bucket window nightly")).containsPattern("\\d+ ?d");
        assertThat(json(host(1).sh("coffer admin bucket partitions split --json"))
                        .findValues("groupId"))
                .hasSize(2);
        return lost;
    }

    private void awaitHealth(int disks) {
        await(() -> {
            JsonNode status = json(host(1).sh("coffer admin status --json"));
            assertThat(status.path("redundancy").asString()).isEqualTo("WHOLE");
            assertThat(status.path("healthyDisks").asInt()).isEqualTo(disks);
            assertThat(status.path("failedDisks").asInt()).isZero();
            assertThat(status.path("alarms")).isEmpty();
            assertThat(json(host(1).sh("coffer admin host list --json")))
                    .hasSize(HOSTS)
                    .allSatisfy(
                            host -> assertThat(host.path("roles").toString()).containsIgnoringCase("gateway"));
            assertThat(json(host(1).sh("coffer admin metaserver list --json"))).allSatisfy(group -> {
                assertThat(group.path("members")).hasSize(3);
                assertThat(group.path("behind")).isEmpty();
            });
        });
    }

    private void install(int number) throws Exception {
        host(number).sh("echo " + ROOT_KEY + " > root.key");
        host(number).install();
    }

    private SystemdHost host(int number) {
        return rack.host(number);
    }

    private String client(String script) throws Exception {
        return office.sh(". ./client.env\n" + script);
    }
}
