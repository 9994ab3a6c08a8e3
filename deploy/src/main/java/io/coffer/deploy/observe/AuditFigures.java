package io.coffer.deploy.observe;

import io.coffer.deploy.observe.FigureTable.Figure;
import io.coffer.gateway.core.audit.AuditTrail;
import io.coffer.gateway.core.audit.Destination;
import io.coffer.gateway.core.audit.DropReason;
import io.coffer.gateway.core.audit.Series;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What the audit log tells of each of its destinations. */
final class AuditFigures {
    static final List<Figure<Destination>> DESTINATION = List.of(
            Figure.counter("coffer.audit.written", "Records that the destination has accepted", Destination::written),
            Figure.gauge("coffer.audit.waiting", "Records that wait for the destination", Destination::waiting),
            Figure.counter("coffer.audit.failures", "Attempts to deliver records that failed", Destination::failures));

    static final List<Figure<Long>> DROPPED = List.of(
            Figure.counter("coffer.audit.dropped", "Records that the destination will never get", Long::doubleValue));

    private AuditFigures() {}

    static Map<Tags, Destination> destinations(AuditTrail audit) {
        return audit.destinations().stream()
                .collect(Collectors.toMap(
                        destination -> Tags.of("sink", destination.name()), destination -> destination));
    }

    static Map<Tags, Long> dropped(AuditTrail audit) {
        Map<Tags, Long> counts = new HashMap<>();
        destinations(audit).forEach((sink, destination) -> {
            for (Series series : Series.values()) {
                for (DropReason reason : DropReason.values()) {
                    counts.put(
                            sink.and("series", series.label(), "reason", reason.label()),
                            destination.dropped(series, reason));
                }
            }
        });
        return counts;
    }
}
