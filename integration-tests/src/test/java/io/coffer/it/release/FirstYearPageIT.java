package io.coffer.it.release;

import static io.coffer.it.release.Rack.await;
import static io.coffer.it.release.Rack.json;
import static io.coffer.it.release.Rack.note;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnCluster;
import io.coffer.it.release.PageTypist.Line;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs docs/start/first-year.md on hosts with systemd, the package and keepalived, under Prometheus and while restic backs up. */
@OwnCluster
@Tag(Suite.RELEASE)
class FirstYearPageIT {
    private static final ManualPage PAGE = new ManualPage("docs/start/first-year.md");
    private static final int HOSTS = Rack.HOSTS;

    /** Each run has a new file, and leaves its exit code in the file {@code runs}. */
    private static final String BACKUPS = """
            until [ -e stop ]; do
              head -c 1M /dev/urandom > /srv/$((++run))
              code=0; %s >> restic.log 2>&1 || code=$?
              echo $code >> runs
              sleep 3
            done
            touch stopped
            """;

    @TempDir
    private Path temp;

    private Rack rack;
    private PageTypist typist;
    private SystemdHost office;
    private String resticVariables = "";
    private int runs;

    @Test
    void aClusterLivesThroughItsFirstYearWithoutAFailedBackup() throws Exception {
        try (Rack built = Rack.build(temp)) {
            rack = built;
            office = built.office;
            typist = new PageTypist(PAGE, rack);
            try {
                setUp();
                beginBackups();
                reseatDrive();
                resetDrives();
                replaceDisk();
                replaceHost();
                addHost();
                upgrade();
                checkBackups();
            } catch (Throwable failure) {
                rack.printJournals();
                throw failure;
            }
        }
    }

    private void setUp() throws Exception {
        typist.put("192.0.2.100", rack.sharedAddress());
        for (int number = 1; number <= 3; number++) {
            deliver(number, "S");
        }
        typist.type(typist.lines("Set up three hosts"));
        awaitHealth(3);

        List<Line> watching = typist.lines("Watch the cluster");
        typist.type(watching.stream()
                .filter(line -> !line.machine().equals("office"))
                .toList());
        String files = host("store-2").sh("tar -C monitoring -cz . | base64");
        office.sh("base64 -d <<< '" + files + "' | tar -C /etc/prometheus -xz");
        // The events of this year last for seconds.
        office.sh("sed -i -E 's/(_interval|_timeout): [0-9]+s/\\1: 5s/' /etc/prometheus/prometheus.yml");
        typist.type(watching.stream()
                .filter(line -> line.machine().equals("office"))
                .toList());
        awaitScrapes(3);
    }

    private void beginBackups() throws Exception {
        List<Line> lines = typist.lines("Back up to it");
        typist.type(lines.subList(0, 1));
        String printed = host(lines.getFirst().machine()).sh("cat office.env");
        assertThat(printed).contains("https://s3.example.com:9000/office");
        office.sh("cat > office.env <<'END'\n" + printed + "\nEND\necho first > /srv/0");
        List<String> commands = lines.stream().skip(1).map(typist::command).toList();
        office.sh(String.join("\n", commands));
        resticVariables = String.join("\n", commands.subList(0, commands.size() - 1)) + "\n";
        office.sh("cat > backups <<'END'\n" + resticVariables + BACKUPS.formatted(commands.getLast())
                + "END\ntouch runs; systemd-run --working-directory=/root --setenv=HOME=/root bash backups");
        awaitBackup();
    }

    private void reseatDrive() throws Exception {
        Instant began = Instant.now();
        note("a drive of store-1 is pulled");
        rack.drives(1).pull("S1B");
        awaitAlarm("disk_failed store-1:/disks/2", began);

        note("store-1 boots without it");
        host("store-1").reboot();
        await(() -> {
            assertThat(host("store-1").sh("systemctl show --value --property=StatusText coffer-node"))
                    .startsWith("ready");
            assertThat(status().path("healthyDisks").asInt()).isEqualTo(5);
        });
        awaitBackup();

        note("the drive is put back");
        String process = mainProcess("store-1");
        rack.drives(1).plug("S1B");
        awaitHealth(3);
        assertThat(mainProcess("store-1")).as("the host has kept running").isEqualTo(process);
    }

    private void resetDrives() throws Exception {
        note("all drives of store-3 vanish");
        String process = mainProcess("store-3");
        rack.drives(3).pull("S3A", "S3B");
        await(() -> assertThat(status().path("healthyDisks").asInt()).isEqualTo(4));
        awaitBackup();

        note("they return under other names");
        rack.drives(3).plug("S3B", "S3A");
        awaitHealth(3);
        assertThat(mainProcess("store-3")).as("the host has kept running").isEqualTo(process);
    }

    private void replaceDisk() throws Exception {
        Instant began = Instant.now();
        rack.drives(2).pull("S2A");
        awaitAlarm("disk_failed store-2:/disks/1", began);
        assertThat(host("store-2").sh("journalctl --unit=coffer-node --priority=warning"))
                .contains("/disks/1")
                .doesNotContain(" INFO ");
        rack.drives(2).plug("S2C");
        typist.put("SERIAL", "S2C");
        String process = mainProcess("store-2");
        followEvent("A disk fails");
        awaitHealth(3);
        assertThat(mainProcess("store-2")).as("the host has kept running").isEqualTo(process);
        // For the seconds between its removal and its declaration as lost, the disk is missing. That is too short for
        // an alert.
        assertThat(causesSince(began)).isSubsetOf("disk_failed store-2:/disks/1", "disk_missing store-2:/disks/1");
    }

    private void replaceHost() throws Exception {
        Instant began = Instant.now();
        note("store-1 is destroyed, and the shared address is on " + rack.holders());
        rack.destroy(1);
        awaitAlarm("host_down store-1", began);
        rack.network.heal(1);
        deliver(1, "N");
        followEvent("A host is destroyed");
        awaitHealth(3);
        awaitScrapes(3);
        assertThat(causesSince(began)).containsExactly("host_down store-1");
    }

    private void addHost() throws Exception {
        Instant began = Instant.now();
        deliver(4, "S");
        followEvent("Add a fourth host");
        awaitHealth(HOSTS);
        awaitScrapes(HOSTS);
        assertThat(causesSince(began)).isEmpty();
    }

    private void upgrade() throws Exception {
        Release.run(temp, Map.of(), "sh", "-ec", """
                dpkg-deb --raw-extract "$0" next
                sed -i 's/^Version: .*/&+next/' next/DEBIAN/control
                touch next/opt/coffer/lib/next
                dpkg-deb -Znone --build next coffer-new.deb
                """, Release.assumeDeb().toString());
        List<Line> lines = typist.lines("Upgrade");
        assertThat(lines).hasSizeLessThanOrEqualTo(2);
        Instant began = Instant.now();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<String>> upgrades = rack.numbers().stream()
                    .map(number -> "store-" + number)
                    .<Callable<String>>map(name -> () -> {
                        host(name).copy(temp.resolve("coffer-new.deb"), "coffer-new.deb");
                        typist.type(lines.stream().map(line -> line.on(name)).toList());
                        return host(name)
                                .sh("test -e $(dirname $(readlink /proc/" + mainProcess(name)
                                        + "/exe))/../../lib/next");
                    })
                    .toList();
            for (Future<String> upgrade : threads.invokeAll(upgrades)) {
                upgrade.get();
            }
        }
        note("causes during the upgrade: " + causesSince(began));
        awaitHealth(HOSTS);
        assertThat(query("max_over_time(ALERTS{alertstate='firing',severity='critical'}[1d])"))
                .isEmpty();
    }

    private void checkBackups() throws Exception {
        office.sh("touch stop");
        await(() -> assertThat(office.attempt("test -e stopped").code()).isZero());
        assertThat(office.sh("cat runs").lines())
                .as(office.sh("tail -n 100 restic.log"))
                .containsOnly("0");
        office.sh(resticVariables + """
                restic check --read-data
                restic restore latest --target restored
                diff -r /srv restored/srv
                """);
        long succeeded = office.sh("cat runs").lines().count();
        // The target's lines run again here, when the host that has printed them is gone.
        assertThat(office.sh(resticVariables + "restic snapshots")).contains((succeeded + 1) + " snapshots");
        note(succeeded + " runs of restic have succeeded");
    }

    /** Boots a host with two blank drives and a spare one, and with the package in root's home. */
    private void deliver(int number, String series) throws Exception {
        String prefix = series + number;
        RackHost host = rack.boot(number, prefix + "A", prefix + "B", prefix + "C");
        host.plug(prefix + "A", prefix + "B");
        host.system.copy(Release.assumeDeb(), "coffer.deb");
    }

    private SystemdHost host(String name) {
        return rack.host(name);
    }

    private void followEvent(String heading) throws Exception {
        List<Line> lines = typist.lines(heading);
        assertThat(lines.stream().collect(Collectors.groupingBy(Line::machine)).values())
                .allMatch(ofHost -> ofHost.size() <= 2);
        typist.type(lines);
    }

    private String mainProcess(String name) throws Exception {
        return host(name)
                .sh("systemctl show --value --property=MainPID coffer-node")
                .strip();
    }

    /** The command and Prometheus report this one cause, and backups go on. */
    private void awaitAlarm(String cause, Instant since) throws Exception {
        await(() -> assertThat(causesSince(since)).isNotEmpty());
        note("coffer admin status\n" + host("store-3").sh("coffer admin status").indent(4));
        assertThat(causesSince(since)).containsExactly(cause);
        await(() -> assertThat(status().path("causes")
                        .valueStream()
                        .map(one -> one.path("kind").asString() + " "
                                + one.path("subject").asString()))
                .singleElement()
                .asString()
                .isEqualToIgnoringCase(cause));
        awaitBackup();
    }

    /** The cluster has no alarm and no remains of former hardware, Prometheus agrees, and backups go on. */
    private void awaitHealth(int hosts) throws Exception {
        await(() -> {
            JsonNode status = status();
            assertThat(status.path("alarms")).isEmpty();
            assertThat(status.path("redundancy").asString()).isEqualTo("WHOLE");
            assertThat(status.path("nodes").asInt()).isEqualTo(3 * hosts);
            assertThat(status.path("healthyDisks").asInt()).isEqualTo(2 * hosts);
            assertThat(status.path("failedDisks").asInt()).isZero();
            assertThat(status.path("tolerance")
                            .valueStream()
                            .filter(row -> row.path("domain").asString().equalsIgnoreCase("host"))
                            .map(row -> row.path("failures").asInt()))
                    .containsExactly(1);
            assertThat(rack.holders()).hasSize(1);
        });
        note("healthy\n"
                + host("store-3")
                        .sh("coffer admin status; coffer admin host list")
                        .indent(4));
        if (!resticVariables.isEmpty()) {
            await(() -> assertThat(query("coffer_alarm_causes > 0")).isEmpty());
            awaitBackup();
        }
    }

    private JsonNode status() throws Exception {
        return json(host("store-3").sh("coffer admin status --json"));
    }

    private void awaitScrapes(int hosts) {
        await(() -> {
            assertThat(query("up{job=~'coffer.*'} == 1")).hasSize(hosts);
            assertThat(query("up{job=~'coffer.*'} == 0")).isEmpty();
            for (String metric : List.of("coffer_raft_members", "coffer_disk_free_bytes", "coffer_alarms >= 0")) {
                assertThat(query("count by (instance) (" + metric + ")"))
                        .as(metric)
                        .hasSize(hosts);
            }
        });
    }

    /** Waits for a run that has begun after this call. */
    private void awaitBackup() throws Exception {
        runs = (int) office.sh("cat runs").lines().count();
        await(() -> assertThat(office.sh("cat runs").lines()).hasSizeGreaterThan(runs + 1));
        assertThat(office.sh("cat runs").lines())
                .as(office.sh("tail -n 100 restic.log"))
                .containsOnly("0");
    }

    /** Every cause that any gateway has reported to Prometheus, as its kind and its subject. */
    private List<String> causesSince(Instant since) throws Exception {
        long seconds = Math.max(1, Duration.between(since, Instant.now()).toSeconds());
        return query("count by (kind, subject) (max_over_time(coffer_alarm_causes[" + seconds + "s]) > 0)").stream()
                .map(series -> series.at("/metric/kind").asString() + " "
                        + series.at("/metric/subject").asString(""))
                .toList();
    }

    private List<JsonNode> query(String expression) throws Exception {
        String answer =
                office.sh("curl -fsS localhost:9090/api/v1/query --data-urlencode \"query=" + expression + "\"");
        return json(answer).at("/data/result").valueStream().toList();
    }
}
