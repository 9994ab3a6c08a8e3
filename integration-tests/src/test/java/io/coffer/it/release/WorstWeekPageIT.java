package io.coffer.it.release;

import static io.coffer.it.release.Rack.await;
import static io.coffer.it.release.Rack.json;
import static io.coffer.it.release.Rack.note;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnCluster;
import io.coffer.it.faults.Marks;
import io.coffer.it.model.SteppedClock;
import io.coffer.it.release.PageTypist.Line;
import io.coffer.it.upgrade.EarlierRelease;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs docs/operate/worst-week.md on four hosts with systemd, from the package of the previous release on. No setting is changed before the
 * {@link RansomwareWeekend}.
 */
@OwnCluster
@Tag(Suite.RELEASE)
class WorstWeekPageIT {
    private static final ManualPage PAGE = new ManualPage("docs/operate/worst-week.md");
    private static final String OLD_CONTENT = "The content that the earlier release has stored";
    private static final String NEW_CONTENT = "What was uploaded after the end of the upgrade";
    private static final int REMOVED = 3;
    private static final int MEBIBYTES = 8 << 10;

    private final Marks marks = new Marks();

    @TempDir
    private Path temp;

    private Rack rack;
    private PageTypist typist;
    private OfficeBackups backups;
    private Week week;
    private SteppedClock clock;

    /** Holds the image of the drive {@code 2A}, which hangs while this is frozen. */
    private LoopFileSystem belowDrive;

    /** The system disk of the host that is removed. */
    private LoopFileSystem systemDisk;

    @Test
    void everyBackupSurvivesTheWorstWeek() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        clock = new SteppedClock(temp.resolve("clock"));
        try (LoopFileSystem below = fileSystem("below");
                LoopFileSystem system = fileSystem("system");
                Rack built = Rack.build(temp);
                OfficeBackups jobs = new OfficeBackups(built)) {
            belowDrive = below;
            systemDisk = system;
            rack = built;
            backups = jobs;
            typist = new PageTypist(PAGE, rack);
            week = new Week(rack, typist, backups);
            try {
                found();
                upgrade();
                surviveFailures();
                replaceDrive();
                removeHost();
                renew();
                recover();
                new RansomwareWeekend(week, clock, temp).run();
            } catch (Throwable failure) {
                rack.printJournals();
                throw failure;
            }
        }
    }

    private LoopFileSystem fileSystem(String name) throws Exception {
        return LoopFileSystem.make(
                LoopFileSystem.Kind.EXT4, temp.resolve(name + ".image"), temp.resolve(name), MEBIBYTES);
    }

    private void found() throws Exception {
        Path old = EarlierRelease.deb();
        rack.keepDefaults();
        for (int number = 1; number <= Rack.HOSTS; number++) {
            RackHost host = rack.boot(
                    number == REMOVED ? systemDisk.root() : temp, number, number + "A", number + "B", number + "C");
            if (number == 2) {
                host.moveImage("2A", belowDrive.root());
            }
            host.plug(number + "A", number + "B");
            host.system.copy(old, "coffer-" + EarlierRelease.NAME + ".deb");
        }
        typist.put("192.0.2.100", rack.sharedAddress());
        typist.put("2TiB", "300MiB");
        typist.put("8TiB", "400MiB");
        List<Line> lines = typist.lines("The cluster");
        int founding = 2 * Rack.HOSTS;
        assertThat(typist.type(lines.subList(0, founding))).contains("shown only once");
        for (int number : rack.numbers()) {
            // The host sees the new file systems.
            rack.drives(number).plug();
        }
        week.awaitHealth();
        typist.type(lines.subList(founding, lines.size()));

        week.connectBackups();
        backups.aws.mark(mark(OLD_CONTENT));
        backups.start();
        assertThat(backups.aws.encryptionOfFirstFiles().lines()).containsOnly("None");
    }

    private String mark(String text) {
        marks.note(text, text.getBytes(StandardCharsets.UTF_8));
        return text;
    }

    private void upgrade() throws Exception {
        for (int number : rack.numbers()) {
            rack.host(number).copy(Release.assumeDeb(), "coffer.deb");
        }
        typist.type(typist.lines("Monday: the upgrade"));
        backups.aws.mark(mark(NEW_CONTENT));
        await(() -> assertThat(json(rack.admin("status --json"))
                        .at("/encryption/objects")
                        .asString())
                .isEqualTo("ENCRYPTED"));
        assertThat(backups.aws.encryptionOfFirstFiles().lines()).containsOnly("AES256");
        week.awaitHealth();
        note(rack.admin("status"));
    }

    /** Each failure begins during an upload. */
    private void surviveFailures() throws Exception {
        int holder = rack.holders().getFirst();
        backups.aws.awaitUpload();
        note("store-" + holder + " loses power, which has the shared address");
        rack.kill(holder);
        requireCause(holder, "HOST_DOWN", "store-" + holder);
        rack.start(holder);
        week.awaitHealth();

        int frozen = holder % Rack.HOSTS + 1;
        backups.aws.awaitUpload();
        note("store-" + frozen + " freezes");
        try (AutoCloseable _ = rack.host(frozen).freeze()) {
            requireCause(frozen, "HOST_DOWN", "store-" + frozen);
        }
        week.awaitHealth();

        backups.aws.awaitUpload();
        note("a drive of store-2 hangs");
        try (AutoCloseable _ = belowDrive.freeze()) {
            requireCause(2, "DISK_FAILED", "/disks/1");
        }
        week.awaitHealth();
    }

    /** Waits until another host names this as the only cause, and then for a backup. */
    private void requireCause(int failed, String kind, String subject) throws Exception {
        Line health = typist.lines("Tuesday: failures").getFirst().on(failed == 1 ? "store-2" : "store-1");
        await(() -> assertThat(json(rack.host(health.machine()).sh(health.command() + " --json"))
                        .path("causes"))
                .singleElement()
                .satisfies(cause -> {
                    assertThat(cause.path("kind").asString()).isEqualTo(kind);
                    assertThat(cause.path("subject").asString()).contains(subject, "store-" + failed);
                }));
        assertThat(typist.type(health)).contains(subject);
        backups.awaitRun();
    }

    private void replaceDrive() throws Exception {
        markSecrets();
        rack.drives(2).plug("2C");
        typist.put("NEW", "2C");
        typist.put("OLD", "2A");
        List<Line> lines = typist.lines("Wednesday: a drive is replaced");
        typist.type(lines.getFirst());
        rack.drives(2).plug();
        await(() -> assertThat(json(rack.admin("disk drains --json")).findValuesAsString("state"))
                .containsExactly("EMPTY"));
        typist.type(lines.get(1));
        erase(2, "2A", lines.getLast());
        week.awaitHealth();
    }

    private void markSecrets() throws Exception {
        SystemdHost host = rack.host(REMOVED);
        for (String role : List.of("metaserver", "gateway")) {
            String keys = "/var/lib/coffer/" + role + "/keys/";
            marks.note("the cluster key", Base64.getDecoder().decode(host.sh("base64 -w0 " + keys + "cluster.key")));
            // The first line of the block begins with the name of the curve, and ends in the key.
            mark(role + "'s key", host.sh("sed -n 2p " + keys + "node.pem").substring(48, 64));
        }
        mark("the root key", rack.keyIn(1, "root").secretKey());
        mark("the host's key", rack.keyIn(REMOVED, "host").secretKey());
        mark("restic's key", TargetKey.in(week.newest("office")).secretKey());
    }

    private void mark(String name, String secret) {
        marks.note(name, secret.getBytes(StandardCharsets.UTF_8));
    }

    /** A data drive shows only the plaintext of the earlier release, as the store says, and nothing once it is erased. */
    private void erase(int host, String serial, Line line) throws Exception {
        // The store cannot read the serial number of a loop device.
        String disk = "store-%d:/disks/%d".formatted(host, serial.endsWith("A") ? 1 : 2);
        List<Path> image = List.of(rack.drives(host).image(serial));
        assertThat(rack.host(1).refuse("coffer admin disk returnable --json " + disk))
                .contains("PLAINTEXT");
        assertThat(marks.foundIn(image)).as(serial).containsExactly(OLD_CONTENT);
        typist.type(line);
        assertThat(marks.foundIn(image)).as(serial).isEmpty();
    }

    private void removeHost() throws Exception {
        assertThat(foundOnSystemDisk()).contains("the cluster key", "metaserver's key", "the host's key");
        List<Line> lines = typist.lines("Wednesday night: a host is removed");
        typist.type(lines.subList(0, 2));
        for (String serial : List.of("3A", "3B")) {
            typist.put("SERIAL", serial);
            erase(REMOVED, serial, lines.getLast());
        }
        // The earlier release has deleted a copy of each node's key without overwriting it.
        assertThat(foundOnSystemDisk())
                .as("the system disk before it is wiped")
                .isSubsetOf(OLD_CONTENT, "metaserver's key", "gateway's key");
        rack.discard(REMOVED);
        week.awaitHealth();
    }

    private Set<String> foundOnSystemDisk() throws Exception {
        LoopFileSystem.run(List.of("sync", "--file-system", systemDisk.root().toString()));
        return marks.foundIn(List.of(temp.resolve("system.image")));
    }

    private void renew() throws Exception {
        HostCopy copy = new HostCopy(rack);
        rack.office.sh("cp client.env stolen.env; cp ca.pem former.pem");
        List<Line> lines = typist.lines("Thursday: the break-in");
        typist.type(lines.subList(0, 2));
        backups.awaitRun();
        copy.requireSecretsRefused();
        copy.start();
        backups.awaitRun();
        copy.remove();
        rack.host(HostCopy.HOST).sh("systemctl start coffer-node");
        week.awaitHealth("CERTIFICATE_SWITCH_DUE");

        backups.stop();
        typist.type(lines.subList(2, lines.size() - 1));
        week.connectBackups();
        typist.type(lines.getLast());
        assertThat(rack.office.refuse(". ./stolen.env; restic snapshots --no-lock"))
                .contains("Access Denied");
        // Clients that have dropped the former authority take nobody with its key for the store.
        await(() -> assertThat(rack.office.refuse("curl -sS --cacert former.pem https://s3.example.com:9000"))
                .contains("certificate"));
        week.connectBackups();
        backups.start();
        week.awaitHealth();
    }

    private void recover() throws Exception {
        String key = rack.host(1)
                .sh("sed -n 's/^recovery-key: //p' coffer-secrets-*.txt")
                .strip();
        String keyFiles = rack.host(1).sh("tar -c *.env files.key | base64 -w0");
        List<Line> lines = typist.lines("Friday: the system disks are lost");
        int hosts = rack.numbers().size();
        assertThat(lines).as("three commands for each host").hasSize(3 * hosts);

        backups.stop();
        for (Line line : lines.subList(0, hosts)) {
            // The end of a host may cut off the shell that has asked for it.
            rack.host(line.machine()).attempt(line.command());
        }
        for (int number : rack.numbers()) {
            rack.host(number).awaitEnd();
        }
        rack.destroy(1, 2, 4);
        rack.useClock(clock.file());
        rack.reinstall(Map.of(1, List.of("1A", "1B"), 2, List.of("2C", "2B"), 4, List.of("4A", "4B")));
        for (int number : rack.numbers()) {
            rack.host(number).copy(Release.assumeDeb(), "coffer.deb");
        }
        rack.host(1).sh("echo %s > recovery.key; base64 -d <<< %s | tar -x".formatted(key, keyFiles));

        typist.type(lines.subList(hosts, 2 * hosts));
        try (ExecutorService terminal = Executors.newVirtualThreadPerTaskExecutor()) {
            Line first = lines.get(2 * hosts);
            Future<String> recovery = terminal.submit(
                    () -> typist.type(new Line(first.machine(), first.command() + " 2>&1 | tee recover.log")));
            await(() -> assertThat(recovery.isDone()
                            || typist.readJoinLine(
                                    rack.host(1).attempt("cat recover.log").output()))
                    .isTrue());
            typist.type(lines.subList(2 * hosts + 1, lines.size()));
            assertThat(recovery.get()).contains("Nothing of the backup is lost");
        }
        week.awaitHealth();
        backups.restoreAll();
    }
}
