package io.coffer.it.release;

import static io.coffer.it.release.Rack.await;
import static io.coffer.it.release.Rack.json;
import static io.coffer.it.release.Rack.note;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.Authenticator;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnCluster;
import io.coffer.it.PseudoTerminal;
import io.coffer.it.StoreProcess;
import io.coffer.it.event.Webhook;
import io.coffer.it.model.SteppedClock;
import io.coffer.it.release.PageTypist.Line;
import io.coffer.it.store.Store;
import io.coffer.it.upgrade.EarlierRelease;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs docs/operate/worst-week.md on four hosts with systemd, from the package of the previous release on. */
@OwnCluster
@Tag(Suite.RELEASE)
class WorstWeekPageIT {
    private static final ManualPage PAGE = new ManualPage("docs/operate/worst-week.md");
    private static final Pattern RECOVERY_KEY = Pattern.compile("shown only once:\\s+(\\S+)");
    private static final String WHO_AM_I = "coffer admin whoami --admin https://s3.example.com:9001 --ca ca.pem";
    private static final int DISKS = 2 * Rack.HOSTS;

    @TempDir
    private Path temp;

    private Rack rack;
    private PageTypist typist;
    private SteppedClock clock;
    private Webhook alarms;
    private Webhook audit;
    private StoreProcess vault;
    private OfficeBackups backups;
    private Ransomware thief;
    private Authenticator rootDevice;
    private Authenticator annsDevice;
    private String annsKey = "";
    private String authority = "";
    private String recoveryKey = "";

    /** Prefixes that give a command the keys which the thief has taken from a host. */
    private final List<String> stolenKeys = new ArrayList<>();

    /** The prefix of commands that must have the hosts' clock. */
    private String withClock = "";

    private long usedBeforeAttack;

    /** The alarms about acts end by themselves. The page does not show the remedies of those that are added. */
    private final List<String> lastingAlarms = new ArrayList<>(List.of("PROTECTION_WEAKENED", "UNUSUAL_LOSSES"));

    @Test
    void everyBackupSurvivesTheWorstWeek() throws Exception {
        clock = new SteppedClock(temp.resolve("clock"));
        try (Rack built = Rack.build(temp);
                Webhook alarmHook = new Webhook(InetAddress.getByName(built.network.ownAddress()));
                Webhook auditHook = new Webhook(InetAddress.getByName(built.network.ownAddress()));
                StoreProcess other = StoreProcess.start(
                        List.of(temp.resolve("vault")),
                        Map.of("COFFER_JAVA_OPTS", CofferCommand.SHORT_LIVED + ' ' + clock.option()),
                        "--s3",
                        built.network.ownAddress() + ":0");
                OfficeBackups jobs = new OfficeBackups(built)) {
            rack = built;
            typist = new PageTypist(PAGE, rack);
            alarms = alarmHook;
            audit = auditHook;
            vault = other;
            backups = jobs;
            try {
                found();
                upgrade();
                loseDrives();
                breakIn();
                recover();
                renew();
                undoAttack();
                regainSpace();
            } catch (Throwable failure) {
                rack.printJournals();
                throw failure;
            }
        }
    }

    private void found() throws Exception {
        Path old = EarlierRelease.deb();
        for (int number = 1; number <= Rack.HOSTS; number++) {
            rack.boot(number, number + "A", number + "B", number + "C").plug(number + "A", number + "B");
            rack.host(number).copy(old, "coffer-" + EarlierRelease.NAME + ".deb");
        }
        typist.put("192.0.2.100", rack.sharedAddress());
        typist.put("2TiB", "300MiB");
        typist.put("8TiB", "400MiB");
        List<Line> lines = typist.lines("The cluster");
        int founding = lines.size() - 3;
        Matcher shown = RECOVERY_KEY.matcher(typist.type(lines.subList(0, founding)));
        assertThat(shown.find()).as("the set-up shows the recovery key").isTrue();
        recoveryKey = shown.group(1);
        for (int number : rack.numbers()) {
            // The host sees the new file systems.
            rack.drives(number).plug();
        }
        awaitHealth();
        typist.type(lines.subList(founding, lines.size() - 1));
        harden(lines.getLast());

        authority = rack.host(1).sh("cat /etc/coffer/ca.pem");
        backups.use(rack.host(1).sh("cat office.env"), rack.host(1).sh("cat veeam.env"), authority);
        backups.start();
    }

    private void harden(Line line) throws Exception {
        try (Store store = new Store(vault.s3(), vault.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                PseudoTerminal terminal = terminal(line)) {
            terminal.answer("""
                    destination for alarms | y
                    webhook | %s
                    token | n
                    audit log | y
                    syslog | %s
                    token | n
                    recovery key | y
                    shown last | y
                    Recovery key | %s
                    backups | y
                    s3:// | s3://%s/metadata
                    Endpoint | %s
                    region |
                    access key | %s
                    secret key | %s
                    passphrase |
                    new buckets | y
                    days |
                    long retentions | y
                    Longest retention | %d
                    app for the root | y
                    """.formatted(
                            alarms.url(),
                            audit.url(),
                            recoveryKey,
                            store.newBucket(),
                            vault.s3(),
                            store.accessKey(),
                            store.secretKey(),
                            Ransomware.LOCK.toDays()));
            rootDevice = new Authenticator(terminal.expect("Seed: +(\\w+)\\s"));
            terminal.answer("app shows |" + rootDevice.next());
            terminal.answer(
                    "named operator | y\n Name | ann\n New password | a long password\n Once more | a long password");
            annsDevice = new Authenticator(terminal.expect("Seed: +(\\w+)\\s"));
            terminal.answer("app shows |" + annsDevice.next() + "\n a key | y");
            annsKey = "export COFFER_ACCESS_KEY='%s' COFFER_SECRET_KEY='%s'; "
                    .formatted(
                            terminal.expect("(?i)access ?key:? +(\\S+)\\s"),
                            terminal.expect("(?i)secret ?key:? +(\\S+)\\s"));
            terminal.answer(
                    "besides ann | n\n second factor | y\n second person | y\n Waiting time |\n Switch this on | y");
            finish(terminal);
        }
    }

    private PseudoTerminal terminal(Line line) throws Exception {
        return new PseudoTerminal(
                temp, Map.of(), rack.host(line.machine()).enter(), "TERM=dumb " + typist.command(line));
    }

    private static void finish(PseudoTerminal terminal) throws Exception {
        int code = terminal.exitCode();
        note(terminal.screen());
        assertThat(code).as("nothing is missing").isZero();
    }

    private void upgrade() throws Exception {
        for (int number : rack.numbers()) {
            rack.host(number).copy(Release.assumeDeb(), "coffer.deb");
        }
        for (Line line : typist.lines("Monday: the upgrade")) {
            typist.type(line.command().contains("restart") ? withCode(line) : line);
        }
        awaitHealth();
        await(() -> assertThat(
                        json(admin("health --json")).at("/diskBackup/state").asString())
                .isEqualTo("CURRENT"));
    }

    /** The session that the code begins serves the host's later commands. */
    private Line withCode(Line line) {
        return line.after("COFFER_CODE=" + rootDevice.next() + ' ');
    }

    private void loseDrives() throws Exception {
        rack.drives(2).pull("2A");
        awaitDisks(DISKS - 1);
        rack.drives(2).plug("2C");
        typist.put("SERIAL", "2C");
        typist.type(typist.lines("Tuesday: drives fail"));
        rack.drives(2).plug();
        awaitHealth();

        note("a drive of store-3 is pulled");
        rack.drives(3).pull("3B");
        awaitDisks(DISKS - 1);
        backups.awaitRun();
        rack.drives(3).plug("3B");
        awaitHealth();

        int holder = rack.holders().getFirst();
        note("store-" + holder + " restarts, which has the shared address");
        rack.host(holder).reboot();
        awaitHealth();
    }

    private void breakIn() throws Exception {
        rack.office.install();
        rack.office.sh(annsKey + "COFFER_CODE=" + annsDevice.next()
                + " coffer admin alarm test --admin https://s3.example.com:9001 --ca ca.pem");
        backups.stop();
        assertThat(announced("UNUSUAL_LOSSES"))
                .as("ordinary backups raise no alarm")
                .isEmpty();
        usedBeforeAttack = usedBytes();

        // The metadata of every host have the root key.
        stolenKeys.add(keyIn(1, "root"));
        stolenKeys.add(keyIn(2, "host"));
        for (String key : stolenKeys) {
            rack.office.sh(key + WHO_AM_I);
        }
        thief = new Ransomware(rack, authority);
        thief.useSession();
        thief.fillOwnBucket();
        thief.attackRestic(rack.host(1).sh("cat office.env"));
        thief.attackVeeam(rack.host(1).sh("cat veeam.env"));
        await(() -> assertThat(announced("UNUSUAL_LOSSES"))
                .anyMatch(subject -> subject.contains("office"))
                .anyMatch(subject -> subject.contains("veeam")));
        assertThat(announced("APPROVAL_WAITING")).isNotEmpty();
        assertThat(thief.admin("alarm acknowledge office").code()).isZero();
        Instant beforeLastAct = Instant.now();
        assertThat(thief.admin("user create helpdesk").code()).isZero();
        note(admin("status"));
        assertThat(usedBytes() - usedBeforeAttack).isGreaterThan(thief.storedBytes());

        typist.put("2027-01-13 02:10", firstActOfThief().minusMillis(100).toString());
        // The thief's acts must be in the backup on the data disks, or the recovery would undo them by chance.
        await(() -> assertThat(Instant.parse(json(admin("health --json"))
                        .at("/diskBackup/completeUntil")
                        .asString()))
                .isAfter(beforeLastAct));
    }

    private String keyIn(int host, String file) throws Exception {
        List<String> pair = rack.keyIn(host, file);
        return "export COFFER_ACCESS_KEY='%s' COFFER_SECRET_KEY='%s'; ".formatted(pair.get(0), pair.get(1));
    }

    private List<String> announced(String kind) {
        return alarms.bodies().stream()
                .flatMap(body -> json(body).path("began").valueStream())
                .filter(alarm -> alarm.path("kind").asString().equals(kind))
                .map(alarm -> alarm.path("subject").asString())
                .toList();
    }

    private Instant firstActOfThief() {
        return audit.bodies().stream()
                .flatMap(String::lines)
                .map(Rack::json)
                .flatMap(body -> body.isArray() ? body.valueStream() : Stream.of(body))
                .filter(record -> record.toString().contains(rack.network.address(Rack.OFFICE))
                        && record.toString().contains("CreateAccessKey"))
                .map(record -> Instant.parse(record.path("time").asString()))
                .min(Instant::compareTo)
                .orElseThrow();
    }

    private void recover() throws Exception {
        rack.destroy(1, 2, 3, 4);
        withClock = "export COFFER_JAVA_OPTS=" + rack.useClock(clock.file()) + "; ";
        rack.reinstall(
                Map.of(1, List.of("1A", "1B"), 2, List.of("2C", "2B"), 3, List.of("3A", "3B"), 4, List.of("4A", "4B")));
        for (int number : rack.numbers()) {
            rack.host(number).copy(Release.assumeDeb(), "coffer.deb");
        }
        rack.host(1).sh("echo " + recoveryKey + " > recovery.key");
        List<Line> lines = typist.lines("Thursday: the recovery");
        assertThat(lines).as("the package and one command for each host").hasSize(2 * Rack.HOSTS);
        typist.type(lines.subList(0, Rack.HOSTS));
        try (ExecutorService terminal = Executors.newVirtualThreadPerTaskExecutor()) {
            Line first = lines.get(Rack.HOSTS);
            Future<String> recovery = terminal.submit(
                    () -> typist.type(new Line(first.machine(), first.command() + " 2>&1 | tee recover.log")));
            await(() -> assertThat(recovery.isDone()
                            || typist.readJoinLine(
                                    rack.host(1).attempt("cat recover.log").output()))
                    .isTrue());
            typist.type(lines.subList(Rack.HOSTS + 1, lines.size()));
            assertThat(recovery.get()).contains("Nothing of the backup is lost");
        }
        // The hosts have the night to start.
        awaitDisks(DISKS);
        await(() -> assertThat(json(admin("status --json")).path("alarms").findValuesAsString("kind"))
                .doesNotContain("METADATA_UNREACHABLE", "METADATA_DEGRADED"));
    }

    private void renew() throws Exception {
        List<Line> lines = typist.lines("Thursday night: new secrets");
        typist.type(lines.getFirst());
        typist.type(withCode(lines.get(1)));
        typist.type(lines.subList(2, lines.size()));
        authority = admin("certificate authority");
        backups.trust(authority);
        for (String key : Stream.concat(stolenKeys.stream(), Stream.of(annsKey)).toList()) {
            assertThat(rack.office.attempt(key + WHO_AM_I).output()).contains("does not exist");
        }
        lastingAlarms.add("BACKUP_FAILED");
    }

    private void undoAttack() throws Exception {
        List<Line> lines = typist.lines("Friday: the attack is undone");
        assertThat(lines.size() + typist.lines("Later: the space returns").size())
                .as("the further commands")
                .isLessThanOrEqualTo(5);
        typist.type(withCode(lines.getFirst()));
        typist.type(lines.subList(1, lines.size()));
        thief.requireShutOut(authority);
        assertThat(json(admin("user show support --json")).path("enabled").asBoolean())
                .isFalse();
        rack.office.sh(keyIn(1, "root") + WHO_AM_I);

        backups.use(rack.host(1).sh("cat office-*.env"), rack.host(1).sh("cat veeam-*.env"), authority);
        backups.restoreAll();
        backups.start();
        backups.stop();
        backups.restoreAll();
        awaitHealth();
    }

    private void regainSpace() throws Exception {
        long taken = usedBytes() - usedBeforeAttack;
        assertThat(taken).isGreaterThan(thief.storedBytes());
        skip(Ransomware.LOCK.plusDays(2));

        List<Line> lines = typist.lines("Later: the space returns");
        assertThat(rack.host(1).attempt(later(lines.getFirst()).command()).output())
                .contains("Approval is needed");
        skip(Duration.ofDays(4));
        await(() -> {
            skip(Duration.ofHours(1));
            typist.type(later(lines.getLast()));
        });
        await(() -> {
            skip(Duration.ofDays(2));
            long left = usedBytes() - usedBeforeAttack;
            note("%d of %d bytes are still taken".formatted(left, taken));
            assertThat(left).isLessThan(taken / 10);
        });
        note(admin("status"));

        // restic cannot be given another clock.
        clock.advance(Duration.between(clock.now(), Instant.now()));
        await(backups::restoreAll);
    }

    private void skip(Duration time) {
        clock.advance(time);
        // The signature of a command is accepted once the cluster has the new time.
        await(() -> admin("whoami"));
        clock.catchUpLocks();
    }

    private Line later(Line line) {
        return line.after(withClock + "COFFER_CODE=" + rootDevice.at(clock.now()) + ' ');
    }

    private String admin(String words) throws Exception {
        return rack.host(1).sh(withClock + "coffer admin " + words);
    }

    /** The bytes that the file systems of all data disks have in use. */
    private long usedBytes() throws Exception {
        long sum = 0;
        for (int number : rack.numbers()) {
            sum += rack.host(number)
                    .sh("df --block-size=1 --output=target,used | awk '$1 ~ \"^/disks/\" {print $2}'")
                    .lines()
                    .mapToLong(Long::parseLong)
                    .sum();
        }
        return sum;
    }

    private void awaitDisks(int healthy) {
        await(() -> assertThat(json(admin("status --json")).path("healthyDisks").asInt())
                .isEqualTo(healthy));
    }

    /** Only the lasting alarms and those about the thief's bucket may remain. */
    private void awaitHealth() throws Exception {
        await(() -> {
            JsonNode status = json(admin("status --json"));
            assertThat(status.path("alarms")
                            .valueStream()
                            .filter(alarm -> !alarm.path("subject").asString().contains("loot"))
                            .map(alarm -> alarm.path("kind").asString()))
                    .as("%s", status)
                    .isSubsetOf(lastingAlarms);
            assertThat(status.path("redundancy").asString()).isEqualTo("WHOLE");
            assertThat(status.path("healthyDisks").asInt()).isEqualTo(DISKS);
            assertThat(status.path("failedDisks").asInt()).isZero();
            assertThat(rack.holders()).hasSize(1);
        });
        note("healthy");
        backups.awaitRun();
    }
}
