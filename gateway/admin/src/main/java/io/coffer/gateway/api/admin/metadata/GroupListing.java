package io.coffer.gateway.api.admin.metadata;

import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the metadata groups. Thread-safe. */
public record GroupListing(MetadataService metadata) {
    public record ListedGroup(
            String groupId,
            String kind,
            @Meaning("The preferred one.") String leader,
            List<String> members,

            @Meaning("Members that are still joining or lag far behind.")
            List<String> behind,

            @Meaning("The approximate size of one member.") long sizeBytes,

            @Meaning("Commands and queries, averaged over about a day.")
            long requestsPerSecond,

            @Meaning("The member that is being replaced; empty if none is.")
            String movingFrom,

            @Meaning("The metaserver that replaces it.") String movingTo,

            @Meaning(
                    "Members on draining metaservers. Each stays until it can leave without lowering the group's tolerance.")
            List<String> draining,

            @Meaning("The number of its partitions; null without splits=true, or if the group does not tell.") @Nullable
            Integer partitions,

            @Meaning(
                    "NONE, COUNTING the keys of a cut, WAITING to fork, PAUSED for the fork, CLEANING up after it, or UNKNOWN.")
            String split,

            @Meaning("The reason why the split does not advance; empty if none is known.")
            String splitObstacle,

            @Meaning("The member that leads it now; empty without splits=true, or if the group does not answer.")
            String currentLeader,

            @Meaning(
                    "The requests to its partitions since the previous measurement, over at least five seconds; null like partitions.")
            @Nullable
            Long currentRequestsPerSecond) {
        static ListedGroup of(
                ClusterMap map,
                MetadataGroup group,
                SplitSurvey.Split split,
                @Nullable NodeId leader,
                SplitSurvey.@Nullable Load load) {
            MetadataGroup.Move move = group.move();
            List<String> members = names(map, group.members());
            return new ListedGroup(
                    Integer.toString(group.id().value()),
                    group.id().isSystem() ? "system" : "buckets",
                    members.getFirst(),
                    members,
                    names(map, group.behind()),
                    group.load().bytes(),
                    group.load().requestsPerSecond(),
                    move == null ? "" : map.label(move.from()),
                    move == null ? "" : map.label(move.to()),
                    group.members().stream()
                            .map(map.nodes()::get)
                            .filter(node -> node != null && node.draining())
                            .map(Node::label)
                            .toList(),
                    load == null ? null : load.partitions(),
                    split.stage().name(),
                    split.obstacle(),
                    leader == null ? "" : map.label(leader),
                    load == null ? null : load.requestsPerSecond());
        }

        private static List<String> names(ClusterMap map, List<NodeId> nodes) {
            return nodes.stream().map(id -> map.label(id)).toList();
        }
    }

    public Route route() {
        return Route.route(
                        "ListMetadataGroups",
                        "GET metaservers",
                        READ_ONLY,
                        "Lists the metadata groups and their members.")
                .query(Field.flag(
                        "splits", "Also asks each group for its leader, partitions, load and the state of its split."))
                .lists(ListedGroup.class, this::list);
    }

    private Page<ListedGroup> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        SplitSurvey survey = request.switchedOn("splits") && !map.groups().isEmpty()
                ? new SplitSurvey(metadata, map, map.bucketGroups())
                : null;
        Map<GroupId, NodeId> leaders = survey == null ? Map.of() : survey.leaders();
        Map<GroupId, SplitSurvey.Load> loads = survey == null ? Map.of() : survey.loads();
        return Page.all(map.groups().values().stream()
                .sorted(Comparator.comparing(MetadataGroup::id))
                .map(group -> ListedGroup.of(
                        map,
                        group,
                        survey == null ? SplitSurvey.Split.UNASKED : survey.splitOf(group.id()),
                        leaders.get(group.id()),
                        loads.get(group.id())))
                .toList());
    }
}
