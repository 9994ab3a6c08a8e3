package io.coffer.gateway.feature.health;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.SiteBacklog;
import io.coffer.common.cluster.SiteOutage;
import io.coffer.common.cluster.Spread;
import io.coffer.common.id.GroupId;
import io.coffer.common.repair.RepairOutlook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The alarms about the copies of data and metadata. */
final class RedundancyAlarms {
    /** An asynchronous site that keeps up is some seconds behind. */
    private static final Duration LONGEST_BACKLOG = Duration.ofMinutes(15);

    private final Findings found;
    private final List<Alarm> alarms = new ArrayList<>();

    private RedundancyAlarms(Findings found) {
        this.found = found;
    }

    static List<Alarm> of(Findings found) {
        RedundancyAlarms rules = new RedundancyAlarms(found);
        rules.volumes();
        rules.repair();
        rules.sites();
        rules.metadata();
        return rules.alarms;
    }

    /** @param silent the metaservers that are known not to answer */
    static Alarm unreachable(String subject, List<Node> silent) {
        String names = Wording.list(silent.stream().map(Node::label).sorted());
        return AlarmKind.METADATA_UNREACHABLE.of(
                subject,
                "The metadata cannot be reached, so requests fail."
                        + (silent.isEmpty() ? "" : " There is no answer from " + names + "."),
                "Start the metaservers that are down, and check their logs and the network. If most of them are lost, 'coffer recover' restores the cluster from a backup.");
    }

    /** An obstacle has the form "cause: remedy", unless it concerns a server that does not answer. */
    static Alarm blocked(String obstacle) {
        String[] parts = obstacle.split(": (?=\\p{Alpha})", 2);
        String remedy = parts.length == 2 ? Wording.sentence(parts[1]) : "Check the servers that do not answer.";
        return AlarmKind.REPAIR_BLOCKED.of("repair", Wording.sentence(parts[0]), remedy);
    }

    private void volumes() {
        RepairStatus status = RepairStatus.of(found.map());
        volumes(
                AlarmKind.VOLUMES_UNAVAILABLE,
                status.unavailable(),
                "Some objects may be unreadable.",
                "Bring back the nodes and disks that are down. 'coffer admin verify' lists the affected objects. If the disks are lost, declare them lost with 'coffer admin disk lost DISK', and run 'coffer admin volume lost'.");
        volumes(
                AlarmKind.VOLUMES_AT_RISK,
                status.atRisk(),
                found.risksStopWrites()
                        ? "Too few copies are left to accept writes, and another failure may lose data."
                        : "Too few copies are left, and another failure may lose data.",
                "Bring back or replace the nodes and disks that are down.");
        volumes(
                AlarmKind.VOLUMES_DEGRADED,
                status.degraded(),
                "Copies are missing, but reads and writes continue.",
                found.repair().obstacles().isEmpty()
                        ? "Wait for the repair, and stop no other node until it ends."
                        : "Run 'coffer admin repair status', which says why repair is blocked.");
        volumes(
                AlarmKind.VOLUMES_CROWDED,
                Spread.crowdedVolumes(found.map()),
                "Too many copies share a failure domain, so the loss of a host or rack may make data unreadable.",
                "Add disks in other failure domains. The copies then move by themselves.");
    }

    private void volumes(AlarmKind kind, int affected, String problem, String remedy) {
        if (affected > 0) {
            alarms.add(kind.of(affected + " of " + count(found.map().volumes().size(), "volume"), problem, remedy));
        }
    }

    private void repair() {
        RepairOutlook repair = found.repair();
        repair.obstacles().forEach(obstacle -> alarms.add(blocked(obstacle)));
        if (repair.waitingChunks() > 0) {
            alarms.add(AlarmKind.CHUNKS_AWAIT_REPAIR.of(
                    count(repair.waitingChunks(), "chunk"),
                    "Damaged or missing chunks await repair.",
                    "Wait for the repair. If this recurs, look for a failing disk."));
        }
        if (repair.standIns().waiting() > 0) {
            alarms.add(AlarmKind.CHUNKS_AWAIT_REPAIR.of(
                    count(repair.standIns().waiting(), "extent"),
                    "Data are replicated temporarily, and await erasure coding or their copies in another site.",
                    "Bring back any disks that are down, and let the job erasure-coding run."));
        }
    }

    private void sites() {
        Map<String, Set<String>> policiesBySite = new TreeMap<>();
        for (SiteOutage outage : SiteOutage.of(found.map())) {
            for (String site : outage.absent().names()) {
                policiesBySite
                        .computeIfAbsent(site, _ -> new TreeSet<>())
                        .add(outage.policy().name());
            }
        }
        policiesBySite.forEach(
                (site, policies) -> alarms.add(
                        AlarmKind.SITE_LEFT_OUT.of(
                                "site " + site,
                                "The site takes no writes, so new data are stored without it under "
                                        + (policies.size() == 1 ? "the policy " : "the policies ")
                                        + Wording.list(policies.stream()) + ".",
                                "Bring back its dataservers; it then catches up by itself. Until it has, the other sites hold the only copies of these data.")));
        for (SiteBacklog backlog : SiteBacklog.of(found.map())) {
            if (backlog.seconds(found.millis()) > LONGEST_BACKLOG.toSeconds()) {
                alarms.add(AlarmKind.SITE_BEHIND.of(
                        "site " + backlog.site(),
                        "The site may lack data that were written more than " + LONGEST_BACKLOG.toMinutes()
                                + " minutes ago.",
                        "Check its dataservers, the link to it, and the bandwidth limit of repair."));
            }
        }
    }

    private void metadata() {
        if (!found.silentGroups().isEmpty()) {
            List<Node> down = found.map().nodes().values().stream()
                    .filter(node -> node.role() == Node.Role.METASERVER && node.state() != Node.State.UP)
                    .toList();
            alarms.add(unreachable(groups(found.silentGroups().stream()), down));
        }
        if (!found.copied()) {
            alarms.add(
                    AlarmKind.METADATA_DEGRADED.of(
                            "metadata copies",
                            "A directory lacks a current copy of the metadata.",
                            "Check the disks. The server's log names the directory, and the copy is made once it is writable."));
        }
        List<GroupId> incomplete = found.map().groups().values().stream()
                .filter(this::lacksMembers)
                .map(MetadataGroup::id)
                .toList();
        if (!incomplete.isEmpty()) {
            alarms.add(AlarmKind.METADATA_DEGRADED.of(
                    groups(incomplete.stream()),
                    "A member is down, missing or still catching up.",
                    "Start or replace the metaservers that are down, and stop no other one meanwhile."));
        }
    }

    private boolean lacksMembers(MetadataGroup group) {
        List<Node> metaservers = found.map().nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER)
                .toList();
        long up = metaservers.stream()
                .filter(node -> node.state() == Node.State.UP && group.members().contains(node.id()))
                .count();
        return !group.behind().isEmpty()
                || up < Math.max(group.members().size(), Math.min(found.groupSize(), metaservers.size()));
    }

    private static String groups(Stream<GroupId> groups) {
        List<String> numbers =
                groups.sorted().map(group -> Integer.toString(group.value())).toList();
        return (numbers.size() == 1 ? "metadata group " : "metadata groups ") + String.join(", ", numbers);
    }
}
