package io.coffer.gateway.feature.durability;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A volume or a metadata group as the loss of failure domains sees it. A volume with a scheme for each site has a part for each: a read needs
 * one of them, and a write all that it waits for. That chunks of different sites can be combined is left out, so the answers are lower bounds.
 */
record Quorum(List<Part> parts, boolean needsAll) {
    /** Sets of lost domains that one search tries. When they are used up, the answer is the number that was proven so far. */
    private static final int SEARCH_STEPS = 20_000;

    /**
     * Members that need a quorum among themselves.
     *
     * @param members how many members it has in each domain
     * @param spare how many members it can do without
     */
    record Part(Map<Object, Integer> members, int spare) {
        /** @param domains one for each member */
        static Part of(List<?> domains, int spare) {
            Map<Object, Integer> members = new HashMap<>();
            domains.forEach(domain -> members.merge(domain, 1, Integer::sum));
            return new Part(members, spare);
        }

        /** The fewest domains whose loss takes its quorum. */
        private int fatal() {
            int left = spare;
            int lost = 0;
            for (int count :
                    members.values().stream().sorted(Comparator.reverseOrder()).toList()) {
                if (left >= 0) {
                    left -= count;
                    lost++;
                }
            }
            return lost;
        }

        private boolean survives(Set<?> lost) {
            return lost.stream()
                            .mapToInt(domain -> members.getOrDefault(domain, 0))
                            .sum()
                    <= spare;
        }
    }

    /** @param domains one for each member */
    static Quorum of(List<?> domains, int needed) {
        return new Quorum(List.of(Part.of(domains, domains.size() - needed)), true);
    }

    /**
     * The copies of the metadata in a store without metadata groups. A single node stops if it loses more than half of them at once.
     *
     * @param incomplete how many of the disks have no complete copy
     */
    static Quorum ofCopies(List<Disk> disks, Function<DiskId, Integer> domain, int incomplete) {
        int complete = disks.size() - incomplete;
        boolean single = disks.stream().map(Disk::node).distinct().count() == 1;
        return of(
                disks.stream().map(Disk::id).map(domain).toList(),
                incomplete + (single ? Math.ceilDiv(complete, 2) : 1));
    }

    /** The slots of each part of a volume. */
    static List<List<Integer>> slots(Volume volume) {
        VolumeKind kind = VolumeKind.of(volume.scheme());
        return List.copyOf(IntStream.range(0, volume.members().size())
                .boxed()
                .collect(Collectors.groupingBy(kind::partOf, TreeMap::new, Collectors.toList()))
                .values());
    }

    /** How many domains may be lost, whichever they are, so that all of these keep their quorum. */
    static int borneByAll(List<Quorum> quorums) {
        return quorums.stream().mapToInt(Quorum::borne).min().orElse(0);
    }

    private int borne() {
        IntSummaryStatistics fatal = parts.stream().mapToInt(Part::fatal).summaryStatistics();
        // Parts share a domain only after nodes have changed their site.
        boolean areApart = domains().size()
                == parts.stream().mapToInt(part -> part.members().size()).sum();
        return Math.max(0, (needsAll ? fatal.getMin() : areApart ? (int) fatal.getSum() : fatal.getMax()) - 1);
    }

    private Set<Object> domains() {
        return parts.stream().flatMap(part -> part.members().keySet().stream()).collect(Collectors.toSet());
    }

    boolean survives(Set<?> lost) {
        return needsAll
                ? parts.stream().allMatch(part -> part.survives(lost))
                : parts.stream().anyMatch(part -> part.survives(lost));
    }

    /** How many domains may be lost, whichever they are and at most so many, so that one of these keeps its quorum. */
    static int borneByAny(List<Quorum> quorums, int atMost) {
        int borne =
                Math.min(atMost, quorums.stream().mapToInt(Quorum::borne).max().orElse(0));
        Search search = new Search(quorums);
        while (borne < atMost && !search.mayStopAll(borne + 1)) {
            borne++;
        }
        return borne;
    }

    /** Looks for losses that stop all quorums. Such losses include a further domain of any quorum that still survives, so only those are tried. */
    private static final class Search {
        private final List<Quorum> quorums;
        private final Set<Object> lost = new HashSet<>();
        private int steps;

        Search(List<Quorum> quorums) {
            this.quorums = quorums;
        }

        boolean mayStopAll(int losses) {
            Optional<Quorum> survivor =
                    quorums.stream().filter(quorum -> quorum.survives(lost)).findFirst();
            if (survivor.isEmpty() || ++steps > SEARCH_STEPS) {
                return true;
            }
            for (Object domain : survivor.get().domains()) {
                if (lost.size() < losses && lost.add(domain)) {
                    boolean stops = mayStopAll(losses);
                    lost.remove(domain);
                    if (stops) {
                        return true;
                    }
                }
            }
            return false;
        }
    }
}
