package io.coffer.gateway.feature.durability;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A volume or a metadata group as the loss of failure domains sees it.
 *
 * @param members how many members it has in each domain
 * @param spare how many members it can do without
 */
record Quorum(Map<Object, Integer> members, int spare) {
    /** Sets of lost domains that one search tries. When they are used up, the answer is the number that was proven so far. */
    private static final int SEARCH_STEPS = 20_000;

    /** @param domains one for each member */
    static Quorum of(List<?> domains, int needed) {
        Map<Object, Integer> members = new HashMap<>();
        domains.forEach(domain -> members.merge(domain, 1, Integer::sum));
        return new Quorum(members, domains.size() - needed);
    }

    /** How many domains may be lost, whichever they are, so that all of these keep their quorum. */
    static int borneByAll(List<Quorum> quorums) {
        return quorums.stream().mapToInt(Quorum::borne).min().orElse(0);
    }

    private int borne() {
        int left = spare;
        int borne = 0;
        for (int count :
                members.values().stream().sorted(Comparator.reverseOrder()).toList()) {
            left -= count;
            if (left < 0) {
                break;
            }
            borne++;
        }
        return borne;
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

    private boolean survives(Set<Object> lost) {
        return lost.stream().mapToInt(domain -> members.getOrDefault(domain, 0)).sum() <= spare;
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
            for (Object domain : survivor.get().members().keySet()) {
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
