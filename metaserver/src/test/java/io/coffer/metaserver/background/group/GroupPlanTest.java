package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.GroupLoad;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class GroupPlanTest {
    private final List<Node> nodes = new ArrayList<>();
    private final Map<GroupId, MetadataGroup> groups = new TreeMap<>();

    private final List<ProtectionPolicy> stored = new ArrayList<>();
    private String configured = "replica-2";

    private static NodeId id(int number) {
        return new NodeId(new UUID(1, number));
    }

    private void metaserver(int number, Node.State state) {
        nodes.add(new Node(id(number), Node.Role.METASERVER, "m" + number, "s/r/h", "h:1", "h:2", state, false));
    }

    private List<MetadataGroup> next(int bucketGroups) {
        ClusterMap map = ClusterMap.of(1, nodes, List.of(), List.of(), List.copyOf(groups.values()));
        return new GroupPlan(map.withPolicies(stored), bucketGroups, List.of(configured)).next(_ -> Long.MAX_VALUE);
    }

    /** Does what is planned until nothing is; a group that is to be founded is founded. */
    private void settle(int bucketGroups) {
        for (List<MetadataGroup> plan; !(plan = next(bucketGroups)).isEmpty(); ) {
            plan.forEach(group -> groups.put(
                    group.id(),
                    new MetadataGroup(group.id(), group.afterMove().members())
                            .withLoad(groups.getOrDefault(group.id(), group).load())));
        }
    }

    private void system(int... members) {
        groups.put(
                GroupId.SYSTEM,
                new MetadataGroup(
                        GroupId.SYSTEM,
                        Arrays.stream(members).mapToObj(GroupPlanTest::id).toList()));
    }

    @Test
    void aGroupIsFoundedByOneAndGrowsOnlyThen() {
        metaserver(0, Node.State.UP);
        system(0);
        assertThat(next(1)).contains(new MetadataGroup(new GroupId(1), List.of(id(0)), true));
        groups.put(new GroupId(1), next(1).getFirst());
        assertThat(next(1)).isEmpty();
        metaserver(1, Node.State.UP);
        metaserver(2, Node.State.UP);
        system(0, 1, 2);
        assertThat(next(1)).isEmpty();
        groups.put(new GroupId(1), new MetadataGroup(new GroupId(1), List.of(id(0))));
        settle(1);
        assertThat(groups.get(new GroupId(1)).members()).containsExactlyInAnyOrder(id(0), id(1), id(2));
    }

    @Test
    void leadersAndMembersAreSpread() {
        for (int i = 0; i < 4; i++) {
            metaserver(i, Node.State.UP);
        }
        system(0);
        settle(7);
        assertThat(groups).hasSize(8);
        assertThat(groups.values())
                .allSatisfy(group -> assertThat(group.members()).hasSize(3).doesNotHaveDuplicates());
        assertThat(groups.values().stream()
                        .map(group -> group.members().getFirst())
                        .collect(Collectors.groupingBy(node -> node, Collectors.counting())))
                .allSatisfy((node, count) -> assertThat(count).isEqualTo(2));
        assertThat(groups.values().stream()
                        .flatMap(group -> group.members().stream())
                        .collect(Collectors.groupingBy(node -> node, Collectors.counting())))
                .allSatisfy((node, count) -> assertThat(count).isEqualTo(6));
    }

    @Test
    void whoComesLaterLeadsItsShareAndThenNothingMovesAnyMore() {
        metaserver(0, Node.State.UP);
        system(0);
        settle(3);
        metaserver(1, Node.State.UP);
        metaserver(2, Node.State.UP);
        settle(3);
        assertThat(groups.values().stream()
                        .map(group -> group.members().getFirst())
                        .collect(Collectors.groupingBy(node -> node, Collectors.counting())))
                .containsOnlyKeys(id(0), id(1), id(2))
                .allSatisfy((node, count) -> assertThat(count).isBetween(1L, 2L));
        assertThat(groups.get(GroupId.SYSTEM).members().getFirst())
                .as("who leads the system group goes on with it")
                .isEqualTo(id(0));
        assertThat(groups.values())
                .allSatisfy(group -> assertThat(group.members()).containsExactlyInAnyOrder(id(0), id(1), id(2)));
    }

    @Test
    void groupsGrowToFiveForTwoLossesAndNeverToFour() {
        configured = "ec-4+2";
        for (int i = 0; i < 4; i++) {
            metaserver(i, Node.State.UP);
        }
        metaserver(4, Node.State.DOWN);
        system(0);
        settle(2);
        assertThat(groups.values())
                .allSatisfy(group -> assertThat(group.members()).hasSize(3));
        nodes.replaceAll(node -> node.withState(Node.State.UP));
        metaserver(5, Node.State.UP);
        settle(2);
        assertThat(groups.values())
                .allSatisfy(group -> assertThat(group.members()).hasSize(5));
    }

    @Test
    void aPolicyInTheMapCountsLikeTheConfiguredOne() {
        for (int i = 0; i < 5; i++) {
            metaserver(i, Node.State.UP);
        }
        system(0);
        settle(0);
        assertThat(groups.get(GroupId.SYSTEM).members()).hasSize(3);
        stored.add(ProtectionPolicy.of(new ProtectionScheme.Replicated(3)));
        settle(0);
        assertThat(groups.get(GroupId.SYSTEM).members()).hasSize(5);
    }

    @Test
    void membersAreInDifferentRacksWhereTheyCanBe() {
        for (int i = 0; i < 6; i++) {
            nodes.add(new Node(
                    id(i),
                    Node.Role.METASERVER,
                    "m" + i,
                    "s/r" + i / 2 + "/h" + i,
                    "h:1",
                    "h:2",
                    Node.State.UP,
                    false));
        }
        system(0);
        settle(3);
        assertThat(groups.values())
                .allSatisfy(group -> assertThat(group.members())
                        .extracting(member -> member.value().getLeastSignificantBits() / 2)
                        .containsExactlyInAnyOrder(0L, 1L, 2L));
    }

    @Test
    void whoIsAwayIsNeitherTakenInNorReplaced() {
        metaserver(0, Node.State.UP);
        metaserver(1, Node.State.DOWN);
        metaserver(2, Node.State.LOST);
        system(0);
        settle(1);
        assertThat(groups.values())
                .allSatisfy(group -> assertThat(group.members()).containsExactly(id(0)));
        system(0, 1, 2);
        metaserver(3, Node.State.UP);
        settle(1);
        assertThat(groups.get(GroupId.SYSTEM).members()).containsExactly(id(0), id(1), id(2));
        assertThat(groups.get(new GroupId(1)).members()).containsExactlyInAnyOrder(id(0), id(3));
    }

    private void group(int number, int... members) {
        GroupId id = new GroupId(number);
        groups.put(
                id,
                new MetadataGroup(
                        id, Arrays.stream(members).mapToObj(GroupPlanTest::id).toList()));
    }

    private void twelveGroupsOnThreeOf(int metaservers) {
        metaserversIn(Collections.nCopies(metaservers, "s").toArray(String[]::new));
        for (int i = 0; i < 12; i++) {
            group(i, i % 3, (i + 1) % 3, (i + 2) % 3);
        }
    }

    private List<MetadataGroup.Move> beginMoves() {
        List<MetadataGroup> plan = next(0);
        plan.forEach(group -> groups.put(group.id(), group));
        return plan.stream().map(MetadataGroup::move).filter(Objects::nonNull).toList();
    }

    @Test
    void eachMetaserverTakesPartInOneMoveAtATime() {
        twelveGroupsOnThreeOf(9);
        assertThat(beginMoves())
                .hasSize(3)
                .flatExtracting(MetadataGroup.Move::from, MetadataGroup.Move::to)
                .doesNotHaveDuplicates();
        assertThat(beginMoves()).isEmpty();
    }

    @Test
    void aDrainFillsAllTargetsAtOnce() {
        twelveGroupsOnThreeOf(9);
        nodes.set(0, nodes.getFirst().withDraining(true));
        assertThat(beginMoves())
                .hasSize(6)
                .allMatch(move -> move.from().equals(id(0)))
                .extracting(MetadataGroup.Move::to)
                .doesNotHaveDuplicates();
    }

    @Test
    void leadersAreSpreadWhileAnotherGroupMoves() {
        metaserversIn("s", "s", "s", "s");
        for (int i = 0; i < 6; i++) {
            group(i, 0, 1, 2);
        }
        groups.compute(new GroupId(1), (_, group) -> group.withMove(new MetadataGroup.Move(id(2), id(3))));
        assertThat(next(0)).extracting(group -> group.members().getFirst()).containsExactly(id(1), id(2), id(1), id(2));
    }

    @Test
    void aBusyGroupHasALeaderOfItsOwnAndSmallDifferencesMoveNoLeader() {
        metaserversIn("s", "s", "s");
        for (int i = 0; i < 92; i++) {
            int leader = i < 90 ? i % 3 : 0;
            group(i, leader, (leader + 1) % 3, (leader + 2) % 3);
        }
        assertThat(next(0)).isEmpty();
        groups.compute(new GroupId(1), (_, group) -> group.withLoad(new GroupLoad(0, 60_000)));
        settle(0);
        assertThat(groups.values())
                .filteredOn(group -> group.members().getFirst().equals(id(1)))
                .hasSize(1);
    }

    @Test
    void busyGroupsSpreadAmongManyIdleOnes() {
        metaserversIn(Collections.nCopies(20, "s").toArray(String[]::new));
        for (int i = 1; i <= 608; i++) {
            int first = i > 600 ? 0 : i % 20;
            GroupLoad load = i > 600 ? new GroupLoad(1L << 30, 6000) : new GroupLoad(14L << 30, 0);
            group(i, first, (first + 1) % 20, (first + 2) % 20);
            groups.compute(new GroupId(i), (_, group) -> group.withLoad(load));
        }
        settle(0);
        assertThat(nodes)
                .allSatisfy(node -> assertThat(groups.values().stream()
                                .filter(group ->
                                        group.uses(node.id()) && group.load().requestsPerSecond() > 0)
                                .count())
                        .isLessThanOrEqualTo(3));
    }

    @Test
    void aNewMetaserverDoesNotMakeUpForItsFewBytesWithBusyGroups() {
        metaserversIn(Collections.nCopies(41, "s").toArray(String[]::new));
        for (int i = 1; i <= 816; i++) {
            int first = i > 800 ? 0 : i % 40;
            GroupLoad load = i > 800 ? new GroupLoad(0, 6000) : new GroupLoad(14L << 30, 0);
            group(i, first, (first + 1) % 40, (first + 2) % 40);
            groups.compute(new GroupId(i), (_, group) -> group.withLoad(load));
        }
        settle(0);
        assertThat(groups.values().stream()
                        .filter(group -> group.uses(id(40)) && group.load().requestsPerSecond() > 0))
                .hasSizeLessThanOrEqualTo(4);
    }

    private void metaserversIn(String... sites) {
        for (String site : sites) {
            int number = nodes.size();
            nodes.add(new Node(
                    id(number),
                    Node.Role.METASERVER,
                    "m" + number,
                    site + "/r/h" + number,
                    "h:1",
                    "h:2",
                    Node.State.UP,
                    false));
        }
    }

    private List<String> sitesOfGroups() {
        ClusterMap map = ClusterMap.of(1, nodes, List.of(), List.of());
        return groups.values().stream()
                .map(group -> group.members().stream().map(map::site).sorted().collect(Collectors.joining(" ")))
                .toList();
    }

    @Test
    void membersMoveToSitesThatOpenLaterAndAllGroupsHaveTheirMajorityInTheSameOne() {
        metaserversIn("uk", "uk", "uk");
        system(0);
        settle(5);
        metaserversIn("de", "de", "de");
        settle(5);
        assertThat(sitesOfGroups()).hasSize(6).containsOnly("de uk uk");
        metaserversIn("us");
        settle(5);
        assertThat(sitesOfGroups()).containsOnly("de uk us");
    }

    @Test
    void aDrainMovesNoMajorityToTheSmallerSite() {
        metaserversIn("uk", "uk", "uk", "uk", "uk", "de", "de", "de");
        system(0);
        settle(30);
        nodes.set(1, nodes.get(1).withDraining(true));

        for (List<MetadataGroup> plan; !(plan = next(30)).isEmpty(); ) {
            plan.forEach(group -> groups.put(
                    group.id(), new MetadataGroup(group.id(), group.afterMove().members())));
            assertThat(sitesOfGroups()).containsOnly("de uk uk");
        }
        assertThat(groups.values()).noneMatch(group -> group.uses(id(1)));
    }

    @Test
    void noMemberMovesToAnotherSiteWhileOneIsDown() {
        metaserversIn("uk", "uk", "uk", "us");
        system(0, 1, 2);
        nodes.set(1, nodes.get(1).withState(Node.State.DOWN));
        assertThat(next(0)).isEmpty();
    }
}
