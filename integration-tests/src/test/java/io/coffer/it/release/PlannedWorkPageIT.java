package io.coffer.it.release;

import static io.coffer.it.release.Rack.await;
import static io.coffer.it.release.Rack.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.data.Percentage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Follows docs/operate/planned-work.md on four hosts with systemd, which were set up with all defaults. */
@OwnCluster
@Tag(Suite.RELEASE)
class PlannedWorkPageIT {
    private static final ManualPage PAGE = new ManualPage("docs/operate/planned-work.md");
    private static final int RENUMBERED = 20;
    private static final int SHARED = 120;

    private static final String S3 = """
            key=$(awk '{print $2}' /var/lib/coffer/metaserver/keys/root | paste -sd:)
            s3() { curl -fsS --cacert /etc/coffer/ca.pem --aws-sigv4 aws:amz:us-east-1:s3 --user "$key" -H x-amz-content-sha256:UNSIGNED-PAYLOAD "$@"; }
            url=https://s3.example.com:9000/kept
            """;

    private Rack rack;
    private PageTypist typist;

    @Test
    void theClusterKeepsItsObjectsThroughAllPlannedWork(@TempDir Path temp) throws Exception {
        try (Rack built = Rack.build(temp)) {
            rack = built;
            typist = new PageTypist(PAGE, rack);
            try {
                setUp();
                shutDown();
                bootWithoutCriticalAlarm();
                changeAddresses();
                uninstall();
                rename();
            } catch (Throwable failure) {
                rack.printJournals();
                throw failure;
            }
        }
    }

    private void setUp() throws Exception {
        for (int number = 1; number <= Rack.HOSTS; number++) {
            RackHost host = rack.boot(number, "S" + number + "A", "S" + number + "B");
            host.plug("S" + number + "A", "S" + number + "B");
            host.system.copy(Release.assumeDeb(), "coffer.deb");
            host.system.sh("dpkg --install coffer.deb");
        }
        long planned = json(rack.host(1)
                        .sh(
                                "coffer setup --yes --json --format all --hosts 4 --shared-name s3.example.com --shared-address %s 2> /dev/null"
                                        .formatted(rack.sharedAddress())))
                .path("usableBytes")
                .asLong();
        String line =
                rack.host(1).sh("coffer admin token create --role host --bare").strip();
        for (int number = 2; number <= Rack.HOSTS; number++) {
            rack.host(number).sh(line + " --yes --format all");
        }
        awaitHealth(Rack.HOSTS);
        long usable = status().at("/capacity/usableBytes").asLong();
        Rack.note("set-up has planned %d bytes, and the status shows %d".formatted(planned, usable));
        assertThat(planned).isCloseTo(usable, Percentage.withPercentage(5));
        Rack.note(rack.host(1).sh("coffer admin status; coffer admin health; coffer admin protection plan"));
        rack.host(1).sh(S3 + "head -c 20M /dev/urandom > object; s3 -X PUT $url; s3 -T object $url/object");
    }

    private void shutDown() throws Exception {
        for (PageTypist.Line line : typist.lines("Shut the rack down")) {
            // The end of a host may cut off the shell that has asked for it.
            rack.host(line.machine()).attempt(typist.command(line));
        }
        for (int number : rack.numbers()) {
            rack.host(number).awaitEnd();
        }
    }

    /** From the moment at which all hosts are back, no answer may call the store critical. */
    private void bootWithoutCriticalAlarm() throws Exception {
        boot();
        List<String> critical = new ArrayList<>();
        Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> {
            SystemdHost.Result answer = rack.host(1).attempt("coffer admin status --json");
            JsonNode status = json(answer.code() == 0 ? answer.output() : "{}");
            Rack.note(status.path("redundancy") + " " + status.path("summary"));
            if (status.path("nodesDown").asInt(-1) == 0) {
                status.path("alarms")
                        .valueStream()
                        .filter(alarm -> alarm.path("severity").asString().equals("CRITICAL"))
                        .forEach(alarm -> critical.add(alarm.toString()));
            }
            return status.path("redundancy").asString("").equals("WHOLE")
                    && status.path("alarms").isEmpty();
        });
        assertThat(critical).isEmpty();
        checkObject();
    }

    private void boot() throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Integer> boot : threads.invokeAll(rack.numbers().stream()
                    .<Callable<Integer>>map(number -> () -> {
                        rack.host(number).start();
                        return number;
                    })
                    .toList())) {
                boot.get();
            }
        }
    }

    private void changeAddresses() throws Exception {
        String shared = rack.network.address(SHARED);
        typist.put("192.0.2.100", rack.sharedAddress());
        typist.put("198.51.100.100", shared);
        StringBuilder names = new StringBuilder("127.0.0.1 localhost\n" + shared + " s3.example.com\n");
        for (int number : rack.numbers()) {
            names.append("%s store-%d%s%n"
                    .formatted(rack.network.address(RENUMBERED + number), number, number == 4 ? " archive-1" : ""));
        }
        for (int number : rack.numbers()) {
            rack.host(number).sh("cat > /etc/hosts <<< '" + names + "'");
        }
        shutDown();
        for (int number : rack.numbers()) {
            rack.network.renumber(number, RENUMBERED + number);
        }
        boot();
        await(() ->
                assertThat(rack.host(1).attempt("coffer admin status").code()).isZero());
        typist.type(typist.lines("Change the addresses"));
        awaitHealth(Rack.HOSTS);
        checkObject();
    }

    private void uninstall() throws Exception {
        typist.type(typist.lines("Uninstall"));
        assertThat(
                        rack.host(4)
                                .sh(
                                        "find / -xdev -iname '*coffer*' -not -path '/root/*' -not -path '/var/log/*'; grep -hs -e /disks -e coffer /etc/fstab /etc/passwd || true; grep /disks /proc/mounts || true"))
                .isEmpty();
        awaitHealth(Rack.HOSTS - 1);
    }

    private void rename() throws Exception {
        rack.drives(4).plug();
        rack.host(4).sh("hostname archive-1");
        typist.type(typist.lines("Rename a host").stream()
                .map(line -> line.machine().equals("archive-1") ? line.on("store-4") : line)
                .toList());
        awaitHealth(Rack.HOSTS);
        assertThat(rack.host(1).sh("coffer admin host list"))
                .contains("archive-1")
                .doesNotContain("store-4");
        checkObject();
    }

    private void checkObject() {
        await(() -> assertThat(rack.host(1)
                        .attempt(S3 + "s3 $url/object | cmp - object")
                        .code())
                .isZero());
    }

    private void awaitHealth(int hosts) {
        await(() -> {
            JsonNode status = status();
            assertThat(status.path("alarms")).isEmpty();
            assertThat(status.path("redundancy").asString()).isEqualTo("WHOLE");
            assertThat(status.path("healthyDisks").asInt()).isEqualTo(2 * hosts);
        });
    }

    private JsonNode status() throws Exception {
        SystemdHost.Result answer = rack.host(1).attempt("coffer admin status --json");
        assertThat(answer.code()).as(answer.output()).isZero();
        return json(answer.output());
    }
}
