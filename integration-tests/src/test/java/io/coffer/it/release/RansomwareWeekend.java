package io.coffer.it.release;

import static io.coffer.it.release.Rack.await;
import static io.coffer.it.release.Rack.json;
import static io.coffer.it.release.Rack.note;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.Authenticator;
import io.coffer.it.CofferCommand;
import io.coffer.it.PseudoTerminal;
import io.coffer.it.StoreProcess;
import io.coffer.it.event.Webhook;
import io.coffer.it.model.SteppedClock;
import io.coffer.it.release.PageTypist.Line;
import io.coffer.it.store.Store;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The last days of the worst week, in which the cluster is hardened and survives {@link Ransomware}. Its hosts have the stepped clock. */
final class RansomwareWeekend {
    private final Week week;
    private final Rack rack;
    private final PageTypist typist;
    private final OfficeBackups backups;
    private final SteppedClock clock;
    private final Path temp;

    private Webhook alarms;
    private Webhook audit;
    private StoreProcess vault;
    private Ransomware thief;
    private Authenticator rootDevice;
    private Authenticator annsDevice;
    private String annsKey = "";
    private long usedBeforeAttack;

    RansomwareWeekend(Week week, SteppedClock clock, Path temp) {
        this.week = week;
        this.rack = week.rack();
        this.typist = week.typist();
        this.backups = week.backups();
        this.clock = clock;
        this.temp = temp;
    }

    void run() throws Exception {
        String address = rack.network.ownAddress();
        try (Webhook alarmHook = new Webhook(InetAddress.getByName(address));
                Webhook auditHook = new Webhook(InetAddress.getByName(address));
                StoreProcess other = StoreProcess.start(
                        List.of(temp.resolve("vault")),
                        Map.of("COFFER_JAVA_OPTS", CofferCommand.SHORT_LIVED + ' ' + clock.option()),
                        "--s3",
                        address + ":0")) {
            alarms = alarmHook;
            audit = auditHook;
            vault = other;
            harden();
            breakIn();
            undoAttack();
            regainSpace();
        }
    }

    private void harden() throws Exception {
        Line line = typist.lines("Saturday: the cluster is hardened").getFirst();
        try (Store store = new Store(vault.s3(), vault.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                PseudoTerminal terminal = new PseudoTerminal(
                        temp, Map.of(), rack.host(line.machine()).enter(), "TERM=dumb " + typist.command(line))) {
            terminal.answer("""
                    destination for alarms | y
                    webhook | %s
                    token | n
                    audit log | y
                    syslog | %s
                    token | n
                    backups | y
                    s3:// | s3://%s/metadata
                    Endpoint | %s
                    region |
                    access key | %s
                    secret key | %s
                    passphrase |
                    unprotected bucket | y
                    days |
                    new buckets | y
                    days |
                    long retentions | y
                    Longest retention | %d
                    app for the root | y
                    """.formatted(
                            alarms.url(),
                            audit.url(),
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
            int code = terminal.exitCode();
            note(terminal.screen());
            assertThat(code).as("nothing is missing").isZero();
        }
    }

    private void breakIn() throws Exception {
        backups.start();
        rack.office.sh(annsKey + "COFFER_CODE=" + annsDevice.next()
                + " coffer admin alarm test --admin https://s3.example.com:9001 --ca ca.pem");
        backups.stop();
        assertThat(announced("UNUSUAL_LOSSES"))
                .as("ordinary backups raise no alarm")
                .isEmpty();
        usedBeforeAttack = usedBytes();

        thief = new Ransomware(rack, week.authority());
        thief.useSession();
        thief.fillOwnBucket();
        thief.attackRestic(week.newest("office"));
        thief.attackVeeam(week.newest("veeam"));
        await(() -> assertThat(announced("UNUSUAL_LOSSES"))
                .anyMatch(subject -> subject.contains("office"))
                .anyMatch(subject -> subject.contains("veeam")));
        assertThat(announced("APPROVAL_WAITING")).isNotEmpty();
        assertThat(thief.admin("alarm acknowledge office").code()).isZero();
        assertThat(thief.admin("user create helpdesk").code()).isZero();
        note(rack.admin("status"));
        assertThat(usedBytes() - usedBeforeAttack).isGreaterThan(thief.storedBytes());

        typist.put("2027-01-17 02:10", firstActOfThief().minusMillis(100).toString());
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

    private void undoAttack() throws Exception {
        List<Line> lines = typist.lines("Sunday: ransomware");
        typist.type(lines.getFirst().after("COFFER_CODE=" + rootDevice.next() + ' '));
        typist.type(lines.subList(1, lines.size()));
        thief.requireShutOut();
        assertThat(json(rack.admin("user show support --json")).path("enabled").asBoolean())
                .isFalse();

        week.connectBackups();
        backups.start();
        backups.stop();
        backups.restoreAll();
        // The alarms about acts end by themselves, and the thief's bucket stays for now.
        week.awaitHealth("PROTECTION_WEAKENED", "UNUSUAL_LOSSES", "loot");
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
        note(rack.admin("status"));

        // restic cannot be given another clock.
        clock.advance(Duration.between(clock.now(), Instant.now()));
        await(backups::restoreAll);
    }

    private void skip(Duration time) {
        clock.advance(time);
        // The signature of a command is accepted once the cluster has the new time.
        await(() -> rack.admin("whoami"));
        clock.catchUpLocks();
    }

    private Line later(Line line) {
        return line.after(rack.withClock() + "COFFER_CODE=" + rootDevice.at(clock.now()) + ' ');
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
}
