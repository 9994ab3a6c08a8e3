package io.coffer.gateway.feature.health;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.SiteOutage;
import io.coffer.gateway.feature.durability.Tolerance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The judgement of a survey, which the command, the console, the metrics and the messages all show.
 *
 * @param summary a few sentences on the most urgent cause, or on the failures that a store without one survives
 * @param alarms the single alarms, the most urgent first
 * @param all the causes and then the notices, the most urgent first; each alarm is in at least one
 * @param tolerance empty while the metadata cannot be reached
 */
public record Verdict(
        String summary, List<Alarm> alarms, List<Cause> all, List<Tolerance> tolerance, boolean writesMayFail) {
    /** @param since the beginning of a cause, by its id */
    static Verdict of(Findings found, List<Alarm> alarms, ToLongFunction<String> since) {
        List<Tolerance> tolerance = found.tolerance();
        String survival = survival(tolerance, "A single failure");
        boolean writesMayFail = alarms.stream().anyMatch(alarm -> stopsWrites(alarm, found));
        String impact = impact(alarms, writesMayFail, survival(tolerance, "One more failure"));
        List<Cause> all = new ArrayList<>(Folding.of(found, alarms, since, impact + bridging(found.map())));
        boolean harmed = all.stream().anyMatch(cause -> !cause.impact().isEmpty());
        if (!harmed && isExposed(tolerance)) {
            all.add(noRedundancy(survival));
        }
        if (found.backups().lastMillis() == 0 && found.backups().problem().isEmpty()) {
            all.add(noBackup(found.diskBackup().isOn()));
        }
        all.addAll(SpeedAlarms.notices(found));
        DiskBackupAlarms.notice(found.diskBackup()).ifPresent(all::add);
        found.classes().stream()
                .filter(use -> use.policies().isEmpty())
                .map(ClassAlarms::unused)
                .forEach(all::add);
        all.sort(Cause.MOST_URGENT_FIRST);
        return new Verdict(
                summary(all, survival, isExposed(tolerance)), alarms, List.copyOf(all), tolerance, writesMayFail);
    }

    /** The verdict while the system group does not answer. */
    static Verdict of(Alarm unreachable, long sinceMillis) {
        Cause cause = Cause.of(unreachable, sinceMillis);
        return new Verdict(headline(cause), List.of(unreachable), List.of(cause), List.of(), true);
    }

    /** The causes that need an operator. */
    public List<Cause> causes() {
        return all.stream().filter(cause -> !cause.isNotice()).toList();
    }

    public List<Cause> notices() {
        return all.stream().filter(Cause::isNotice).toList();
    }

    private static String summary(List<Cause> all, String survival, boolean exposed) {
        List<Cause> causes = all.stream().filter(cause -> !cause.isNotice()).toList();
        if (causes.size() > 1) {
            return headline(causes.getFirst()) + " There " + (causes.size() == 2 ? "is " : "are ")
                    + count(causes.size() - 1, "other alarm") + ".";
        }
        return Stream.concat(
                        causes.stream(),
                        all.stream().filter(cause -> cause.sinceMillis() != 0 && cause.kind() != AlarmKind.JOB_FAILING))
                .findFirst()
                .map(Verdict::headline)
                .orElse((exposed ? "Nothing has failed. " : "All is well. ") + survival);
    }

    private static String headline(Cause cause) {
        String time = Wording.time(cause.sinceMillis());
        String problem = cause.problem().contains(time)
                ? cause.problem()
                : "%s (%ssince %s)."
                        .formatted(
                                cause.problem().replaceFirst("\\.$", ""),
                                cause.problem().contains(cause.subject()) ? "" : cause.subject() + ", ",
                                time);
        return (problem + " " + cause.impact()).strip();
    }

    private static boolean stopsWrites(Alarm alarm, Findings found) {
        return switch (alarm.kind()) {
            case METADATA_UNREACHABLE, VOLUMES_UNAVAILABLE, DISK_FULL, CLASS_FULL, NO_OPEN_VOLUME -> true;
            case VOLUMES_AT_RISK -> found.risksStopWrites();
            default -> false;
        };
    }

    private static String impact(List<Alarm> alarms, boolean writesMayFail, String survival) {
        Set<AlarmKind> kinds = alarms.stream().map(Alarm::kind).collect(Collectors.toSet());
        if (kinds.contains(AlarmKind.METADATA_UNREACHABLE)) {
            return "The requests for some buckets fail.";
        }
        if (kinds.contains(AlarmKind.VOLUMES_UNAVAILABLE)) {
            return "Some objects may be unreadable, and writes may fail.";
        }
        if (alarms.stream().anyMatch(alarm -> alarm.kind() == AlarmKind.NO_OPEN_VOLUME && !alarm.isOfClass())) {
            return "Only the smallest objects can be written.";
        }
        return writesMayFail ? "Reads work, but writes may fail. " + survival : "Reads and writes work. " + survival;
    }

    /** A sentence for each policy whose writes continue without a site. */
    private static String bridging(ClusterMap map) {
        return SiteOutage.of(map).stream()
                .filter(outage -> outage.isBridged(map))
                .map(outage -> " Under the policy %s, writes continue without %s."
                        .formatted(outage.policy().name(), outage.absent().inWords()))
                .distinct()
                .sorted()
                .collect(Collectors.joining());
    }

    /** The levels run from disks to sites. */
    private static String survival(List<Tolerance> rows, String failure) {
        List<Tolerance> levels = weakestOfEachLevel(rows);
        Tolerance widest = levels.reversed().stream()
                .filter(level -> level.failures() > 0)
                .findFirst()
                .orElse(null);
        if (widest == null) {
            return failure
                    + (levels.getFirst().limitedByMetadata()
                            ? " can stop the store."
                            : " can make objects unreadable.");
        }
        return "The data stay readable if any %s%s."
                .formatted(
                        widest.failures() == 1
                                ? "one " + widest.level() + " fails"
                                : widest.failures() + " " + widest.level() + "s fail",
                        isExposed(levels) ? ", but not if a host does" : "");
    }

    /** A sentence about any disk must hold for data drives and for system disks. */
    private static List<Tolerance> weakestOfEachLevel(List<Tolerance> rows) {
        Map<FailureDomain, Tolerance> weakest = new LinkedHashMap<>();
        rows.forEach(row ->
                weakest.merge(row.level(), row, BinaryOperator.minBy(Comparator.comparingInt(Tolerance::failures))));
        return List.copyOf(weakest.values());
    }

    /** Whether the store depends on one disk, or on one of several hosts. */
    private static boolean isExposed(List<Tolerance> levels) {
        return levels.stream()
                .anyMatch(level -> level.failures() == 0
                        && (level.level() == FailureDomain.DISK
                                || (level.level() == FailureDomain.HOST && level.present() > 1)));
    }

    private static Cause noRedundancy(String survival) {
        Fault fault = new Fault(AlarmKind.NO_REDUNDANCY, "the store");
        fault.problem = survival;
        fault.remedy =
                "Add disks or hosts, and choose a protection that uses them. 'coffer admin protection plan' rates the present protection, or a scheme that you append, such as replica-2.";
        return fault.toCause("", 0, 0);
    }

    private static Cause noBackup(boolean onDisks) {
        Fault fault = new Fault(AlarmKind.NO_BACKUP, "metadata backup");
        fault.problem = onDisks
                ? "The metadata have no backup outside the cluster. The one on the data disks has only their newest state, and is lost with those disks."
                : "The metadata have no backup. If all their copies are lost, no object can be read again.";
        fault.remedy =
                "Schedule backups with 'coffer admin backup schedule PLACE --every 1h --last 24 --key-file FILE'. PLACE is a directory on another disk, or a bucket of another store. FILE holds a passphrase that you also keep elsewhere.";
        return fault.toCause("", 0, 0);
    }
}
