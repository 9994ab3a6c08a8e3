package io.coffer.gateway.feature.health;

import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskClass;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.renewal.Renewal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The metrics of one survey. Their labels name hardware but no customers, because everybody may be able to read them. */
final class HealthMetrics {
    private static final Map<String, ToLongFunction<Capacity>> USES = Map.of(
            "data", Capacity::dataBytes,
            "other", Capacity::otherBytes,
            "unknown", Capacity::unknownBytes,
            "free", Capacity::freeBytes);

    private HealthMetrics() {}

    /** Both are null while they are unknown. */
    static void fill(MetricSet metrics, @Nullable Verdict verdict, @Nullable Capacity capacity) {
        double none = verdict == null ? Double.NaN : 0;
        Map<List<String>, Double> alarms = new HashMap<>();
        Map<List<String>, Double> causes = new HashMap<>();
        Map<List<String>, Double> notices = new HashMap<>();
        for (AlarmKind kind : AlarmKind.values()) {
            if (!kind.isOnlyCause()) {
                alarms.put(labels(kind, kind.severity()), none);
            }
            if (kind.severity() == AlarmKind.Severity.NOTICE) {
                notices.put(List.of("kind", label(kind)), none);
            } else {
                causes.put(labels(kind, kind.severity(), ""), none);
            }
        }
        if (verdict != null) {
            verdict.alarms()
                    .forEach(alarm ->
                            alarms.merge(labels(alarm.kind(), alarm.kind().severity()), 1.0, Double::sum));
            verdict.causes()
                    .forEach(cause -> causes.merge(
                            labels(cause.kind(), cause.severity(), cause.hardware() ? cause.subject() : ""),
                            1.0,
                            Double::sum));
            verdict.notices().forEach(notice -> notices.merge(List.of("kind", label(notice.kind())), 1.0, Double::sum));
        }
        add(metrics, "coffer.alarms", "Active alarms of the whole cluster; NaN until a check succeeds", alarms);
        add(
                metrics,
                "coffer.alarm.causes",
                "Faults that need an operator, each with its consequences folded in; the subject names hardware only",
                causes);
        add(metrics, "coffer.notices", "Conditions that are worth knowing but raise no alarm", notices);
        USES.forEach((use, bytes) -> metrics.labelled("use", use)
                .gauge(
                        "coffer.capacity.bytes",
                        "Space of the cluster's disks: data, other (files, metadata and reserves), unknown (used on silent nodes) or free",
                        () -> capacity == null ? Double.NaN : (double) bytes.applyAsLong(capacity)));
        metrics.gauge(
                "coffer.capacity.kept.bytes",
                "The size of the versions that recovery windows keep, without their redundancy",
                () -> capacity == null ? Double.NaN : (double) capacity.keptBytes());
    }

    static void fillRenewal(MetricSet metrics, boolean isKnown, Optional<Renewal> last) {
        double running = last.filter(Renewal::isRunning).isPresent() ? 1 : 0;
        double renewed = last.map(Renewal::secretsRenewedMillis).orElse(0L) / 1000.0;
        metrics.gauge(
                "coffer.renewal.running",
                "1 while the secrets or the certificate authority are being renewed",
                () -> isKnown ? running : Double.NaN);
        metrics.gauge(
                "coffer.renewal.last.timestamp.seconds",
                "The end of the last renewal of all secrets; 0 if there was none",
                () -> isKnown ? renewed : Double.NaN);
    }

    /** The only class of a store has its whole capacity. */
    static void fillClasses(MetricSet metrics, Capacity whole, List<ClassUse> classes) {
        classes.forEach(one -> add(metrics, one.diskClass(), one.capacity()));
        if (classes.isEmpty()) {
            add(metrics, whole.fullest().map(Disk::diskClass).orElse(DiskClass.DEFAULT), whole);
        }
    }

    private static void add(MetricSet metrics, DiskClass diskClass, Capacity capacity) {
        USES.forEach((use, bytes) -> metrics.labelled("disk_class", diskClass.name(), "use", use)
                .gauge("coffer.capacity.class.bytes", "Space of each disk class", () ->
                        (double) bytes.applyAsLong(capacity)));
    }

    private static void add(MetricSet metrics, String name, String description, Map<List<String>, Double> series) {
        series.forEach((labels, value) ->
                metrics.labelled(labels.toArray(String[]::new)).gauge(name, description, () -> value));
    }

    private static List<String> labels(AlarmKind kind, AlarmKind.Severity severity) {
        return List.of("kind", label(kind), "severity", label(severity));
    }

    private static List<String> labels(AlarmKind kind, AlarmKind.Severity severity, String subject) {
        return List.of("kind", label(kind), "severity", label(severity), "subject", subject);
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
