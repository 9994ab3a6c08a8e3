package io.coffer.gateway.feature.health;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.gateway.feature.inspect.load.Bottleneck;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says why requests are slow. A fault of the store is an alarm, whereas a limit, a rebuild or a client is only a notice. */
final class SpeedAlarms {
    private static final String CHECK_DISK =
            "Check the disk, its cable and other programs that use it. Replace it if it stays slow.";

    private SpeedAlarms() {}

    static List<Alarm> of(Findings found) {
        return all(found)
                .filter(alarm -> alarm.kind() == AlarmKind.REQUESTS_SLOW)
                .toList();
    }

    static List<Cause> notices(Findings found) {
        return all(found)
                .filter(alarm -> alarm.kind() == AlarmKind.REQUESTS_DELAYED)
                .map(alarm -> {
                    Fault fault = new Fault(alarm.kind(), alarm.subject());
                    fault.problem = alarm.problem();
                    fault.remedy = alarm.remedy();
                    return fault.toCause("", 0, 0);
                })
                .toList();
    }

    private static Stream<Alarm> all(Findings found) {
        return found.bottlenecks().stream().flatMap(cause -> Stream.ofNullable(describe(found.map(), cause)));
    }

    private static @Nullable Alarm describe(ClusterMap map, Bottleneck cause) {
        String name = cause.subject();
        String host = name.isEmpty() ? "this server" : "host " + name;
        String account = name.isEmpty() ? "all buckets" : "account " + name;
        return switch (cause.kind()) {
            case DISK -> ofDisk(map, name);
            case ALL_DISKS ->
                AlarmKind.REQUESTS_SLOW.of(
                        "all disks",
                        "Requests are slow because the disks take long for each access.",
                        "Look for other programs that use the disks, and check their controllers.");
            case LINK ->
                AlarmKind.REQUESTS_SLOW.of(
                        host,
                        "Requests are slow because the network of the host %s is slow.".formatted(name),
                        "Check its cables, its switch ports and the speed of its link.");
            case PROCESSORS ->
                AlarmKind.REQUESTS_SLOW.of(
                        "processors on " + (name.isEmpty() ? host : name),
                        "Requests are slow because Coffer gets too little processor time on %s.".formatted(host),
                        "Stop other programs there, or raise the limit of its container or service.");
            case METADATA ->
                AlarmKind.REQUESTS_SLOW.of(
                        "the metadata",
                        "Requests are slow because they wait for the metadata.",
                        "Check the disks that hold the metadata, and the network between their hosts.");
            case REBUILD ->
                AlarmKind.REQUESTS_DELAYED.of(
                        "repair",
                        "Requests are slow because the store is rebuilding or moving data.",
                        "Wait for its end, which 'coffer admin repair status' shows.");
            case TIER ->
                AlarmKind.REQUESTS_DELAYED.of(
                        "remote tiers",
                        "Requests are slow because they wait for a remote tier.",
                        "Check the remote store, and the network to it.");
            case LIMIT ->
                AlarmKind.REQUESTS_DELAYED.of(
                        account,
                        "Requests are slow because a rate limit delays those for %s.".formatted(account),
                        "If that is not intended, raise the limit that 'coffer admin rate-limit list' shows.");
            case CLIENT ->
                AlarmKind.REQUESTS_DELAYED.of(
                        "client " + name,
                        "Requests are slow because the client at %s sends or reads slowly.".formatted(name),
                        "Check that client, and the network between it and the store.");
        };
    }

    private static @Nullable Alarm ofDisk(ClusterMap map, String id) {
        return map.disks().values().stream()
                .filter(disk -> disk.id().toString().equals(id))
                .map(disk -> AlarmKind.REQUESTS_SLOW
                        .of(
                                Wording.of(map, disk),
                                "Requests are slow because they wait for the disk %s.".formatted(map.label(disk.id())),
                                CHECK_DISK)
                        .at(disk))
                .findFirst()
                .orElse(null);
    }
}
