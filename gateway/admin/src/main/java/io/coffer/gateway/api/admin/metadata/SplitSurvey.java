package io.coffer.gateway.api.admin.metadata;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.split.Cut;
import io.coffer.common.metadata.split.PartitionsPage;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.StandInsReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GroupSurvey;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Asks bucket groups about their partitions and splits, for one request. A group that does not answer has no figures, and fails no list. */
final class SplitSurvey {
    private final GroupSurvey survey;
    private final ClusterMap map;
    private final Map<GroupId, SplitState> states;
    private final Map<GroupId, StandInsReply> standIns;

    /** How far the split of a group is. */
    enum Stage {
        NONE,
        COUNTING,
        WAITING,
        PAUSED,
        CLEANING,
        UNKNOWN
    }

    /**
     * @param cut null if none is being prepared
     * @param obstacle the reason why the split does not advance; empty if none is known
     */
    record Split(Stage stage, @Nullable Cut cut, String obstacle) {
        static final Split NONE = new Split(Stage.NONE, null, "");
        static final Split UNASKED = new Split(Stage.UNKNOWN, null, "");
    }

    /** The partitions of a group and the sum of their requests. */
    record Load(int partitions, long requestsPerSecond) {}

    SplitSurvey(MetadataService metadata, ClusterMap map, Collection<GroupId> groups) throws RequestException {
        this.map = map;
        survey = metadata.survey();
        states = survey.ask(groups, _ -> new SplitQuery.GetSplitState());
        standIns = survey.ask(serving(state -> state.cut() != null), _ -> new ListStandIns(null, 0));
    }

    private List<GroupId> serving(Predicate<SplitState> wanted) {
        return states.entrySet().stream()
                .filter(group -> group.getValue().fork() == null && wanted.test(group.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    Split splitOf(GroupId group) {
        if (group.isSystem()) {
            return Split.NONE;
        }
        SplitState state = states.get(group);
        if (state == null) {
            return new Split(Stage.UNKNOWN, null, "metadata group " + group.value() + " does not answer");
        }
        Cut cut = state.cut();
        if (state.fork() != null) {
            return new Split(Stage.PAUSED, cut, "");
        }
        if (cut == null) {
            return state.leftovers() ? new Split(Stage.CLEANING, null, "") : Split.NONE;
        }
        return new Split(cut.isCounted() ? Stage.WAITING : Stage.COUNTING, cut, obstacle(group));
    }

    private String obstacle(GroupId group) {
        MetadataGroup planned = map.groups().get(group);
        if (planned != null && planned.move() != null) {
            return "a member of metadata group " + group.value() + " is moving";
        }
        StandInsReply uncoded = standIns.get(group);
        if (uncoded != null && uncoded.waiting() > 0) {
            return "extents of metadata group " + group.value()
                    + " wait to be erasure-coded; see 'coffer admin repair status'";
        }
        return "";
    }

    /** The loads of those groups that tell them. */
    Map<GroupId, Load> loads() throws RequestException {
        Map<GroupId, Load> loads = new HashMap<>();
        Map<GroupId, Long> starts = new HashMap<>();
        serving(_ -> true).forEach(group -> starts.put(group, 0L));
        while (!starts.isEmpty()) {
            Map<GroupId, PartitionsPage> pages =
                    survey.ask(starts.keySet(), group -> new SplitQuery.ListPartitions(starts.getOrDefault(group, 0L)));
            starts.keySet().stream().filter(group -> !pages.containsKey(group)).forEach(loads::remove);
            starts.clear();
            pages.forEach((group, page) -> {
                Load before = loads.getOrDefault(group, new Load(0, 0));
                loads.put(
                        group,
                        new Load(
                                before.partitions() + page.partitions().size(),
                                before.requestsPerSecond()
                                        + page.partitions().stream()
                                                .mapToLong(PartitionsPage.Load::requestsPerSecond)
                                                .sum()));
                if (page.next() != 0) {
                    starts.put(group, page.next());
                }
            });
        }
        return loads;
    }

    /** The loads of a bucket's partitions, apart from those whose group does not tell or has just cut them. */
    Map<Partition, PartitionsPage.Load> loadsOf(Bucket bucket) throws RequestException {
        Map<GroupId, Long> starts = bucket.partitions().stream()
                .collect(Collectors.toMap(
                        Partition::group, partition -> partition.id().value()));
        return survey
                .ask(serving(_ -> true), group -> new SplitQuery.ListPartitions(starts.getOrDefault(group, 0L)))
                .values()
                .stream()
                .flatMap(page -> page.partitions().stream().limit(1))
                .collect(Collectors.toMap(PartitionsPage.Load::partition, load -> load));
    }

    /** The actual leaders of those groups that answer. */
    Map<GroupId, NodeId> leaders() throws RequestException {
        Set<GroupId> answering = new HashSet<>(Set.of(GroupId.SYSTEM));
        answering.removeAll(survey.silent(answering));
        answering.addAll(states.keySet());

        Map<GroupId, NodeId> leaders = new HashMap<>();
        answering.forEach(group -> survey.leaderOf(group).ifPresent(leader -> leaders.put(group, leader)));
        return leaders;
    }
}
