package io.coffer.gateway.feature.inspect;

import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Timing.Phase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The milliseconds for which a request has waited for each party. They add up to its whole time.
 *
 * @param disks including the network to their nodes
 * @param gateway the gateway's own work, including its waits for a processor
 * @param slowestDisk the disk whose calls took longest, as {@code HOST:PATH}; empty if the request has called none
 */
public record TimeSpent(
        double client,
        double admission,
        double limit,
        double metadata,
        double disks,
        double tier,
        double gateway,
        String slowestDisk) {
    static TimeSpent of(Timing timing) {
        return new TimeSpent(
                millis(timing.nanos(Phase.CLIENT)),
                millis(timing.nanos(Phase.ADMISSION)),
                millis(timing.nanos(Phase.LIMIT)),
                millis(timing.nanos(Phase.METADATA)),
                millis(timing.nanos(Phase.DISKS)),
                millis(timing.nanos(Phase.TIER)),
                millis(timing.nanos(Phase.GATEWAY)),
                "");
    }

    static double millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMicros(nanos) / 1000.0;
    }

    TimeSpent withSlowestDisk(String name) {
        return new TimeSpent(client, admission, limit, metadata, disks, tier, gateway, name);
    }

    /** Names the parties with at least a tenth of the time, such as {@code 81% disks (slowest store-2:/disks/1), 15% metadata}. */
    public String describe() {
        List<Map.Entry<String, Double>> parts = List.of(
                Map.entry("client", client),
                Map.entry("admission", admission),
                Map.entry("rate limit", limit),
                Map.entry("metadata", metadata),
                Map.entry(slowestDisk.isEmpty() ? "disks" : "disks (slowest " + slowestDisk + ")", disks),
                Map.entry("remote tier", tier),
                Map.entry("gateway", gateway));
        double all = parts.stream().mapToDouble(Map.Entry::getValue).sum();
        return parts.stream()
                .filter(part -> part.getValue() > all / 10)
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .map(part -> Math.round(100 * part.getValue() / all) + "% " + part.getKey())
                .collect(Collectors.joining(", "));
    }
}
