package io.coffer.deploy.observe;

import io.coffer.deploy.observe.FigureTable.Figure;
import io.coffer.gateway.feature.accesslog.LogLedger;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a gateway tells of the access logs that it writes. */
final class AccessLogFigures {
    static final List<Figure<LogLedger>> LINES = List.of(
            Figure.counter(
                    "coffer.access.log.stored", "Lines of access logs that are safe in the cluster", LogLedger::stored),
            Figure.counter(
                    "coffer.access.log.objects", "Objects of access logs that were delivered", LogLedger::objects),
            Figure.counter(
                    "coffer.access.log.failures",
                    "Attempts to write to a target that failed and are repeated",
                    LogLedger::failures),
            Figure.gauge(
                    "coffer.access.log.memory.bytes",
                    "Lines of access logs that wait in memory",
                    LogLedger::memoryBytes),
            Figure.gauge(
                    "coffer.access.log.disk.bytes",
                    "Lines of access logs that wait on the gateway's disk",
                    LogLedger::diskBytes));

    static final List<Figure<Long>> DROPPED = List.of(Figure.counter(
            "coffer.access.log.dropped",
            "Lines that will never be delivered: full, refused by the target, or unreadable",
            Long::doubleValue));

    private AccessLogFigures() {}

    static Map<Tags, Long> dropped(LogLedger ledger) {
        return Stream.of(LogLedger.Loss.values())
                .collect(Collectors.toMap(why -> Tags.of("reason", why.label()), ledger::dropped));
    }
}
