package io.coffer.gateway.feature.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.placement.MemberSizes;
import io.coffer.gateway.store.placement.UsableSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ProtectionPlanTest {
    private static final long TIB = 1L << 40;
    private static final String ALL_PARTS = "large objects; small objects; metadata and inlined objects";

    private final List<Node> nodes = new ArrayList<>();
    private final List<Disk> disks = new ArrayList<>();
    private final List<MetadataGroup> groups = new ArrayList<>();

    private void dataserver(String location, long... tebibytes) {
        Node node = new Node(new NodeId(new UUID(1, nodes.size())), location, "");
        nodes.add(node);
        for (long size : tebibytes) {
            disks.add(new Disk(
                    new DiskId(new UUID(2, disks.size())),
                    node.id(),
                    "/d",
                    Disk.State.HEALTHY,
                    size * TIB,
                    size * TIB / 2));
        }
    }

    private void hosts(int count, int perRack, long... tebibytes) {
        for (int host = 0; host < count; host++) {
            dataserver("site/rack" + host / perRack + "/host" + host, tebibytes);
        }
    }

    /** On the first hosts; the first three are the members of the only group. */
    private void metaservers(int count) {
        List<NodeId> ids = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ids.add(new NodeId(new UUID(3, i)));
            nodes.add(new Node(
                    ids.getLast(),
                    Node.Role.METASERVER,
                    "m" + i,
                    nodes.get(i).location(),
                    "h:1",
                    "h:2",
                    Node.State.UP,
                    false));
        }
        groups.add(new MetadataGroup(GroupId.SYSTEM, ids.subList(0, 3)));
    }

    /** 3 % of each disk stay free, and 2 % count as its reserve. */
    private static long withoutMargin(long bytes) {
        return bytes - bytes / 20;
    }

    private ClusterMap map() {
        return ClusterMap.of(1, nodes, disks, List.of(), groups);
    }

    private ProtectionPlan.Outlook outlook(String scheme) {
        return outlook(ProtectionPolicy.of(ProtectionScheme.parse(scheme)));
    }

    private ProtectionPlan.Outlook outlook(ProtectionPolicy policy) {
        return ProtectionPlan.of(map(), MemberSizes.UNKNOWN, policy, "replica-1")
                .outlook()
                .orElseThrow();
    }

    @Test
    void aPolicyForOneSiteCountsItsDisksAloneAndDoesNotOutliveIt() {
        for (int host = 0; host < 9; host++) {
            dataserver("site" + host % 3 + "/rack/host" + host, 2);
        }
        metaservers(3);
        ProtectionScheme copies = ProtectionScheme.parse("replica-3");
        ProtectionPolicy policy = new ProtectionPolicy("home", copies, copies, 0, null, Sites.parse("site1"));
        ProtectionPlan.Outlook outlook = outlook(policy);
        assertThat(outlook.diskBytes()).isEqualTo(6 * TIB);
        assertThat(outlook.space().total()).isCloseTo(withoutMargin(2 * TIB), within(64L));
        assertThat(UsableSpace.forClients(map().withPolicies(List.of(policy)), "home", MemberSizes.UNKNOWN))
                .isEqualTo(outlook.space());
        assertThat(outlook.losses().getLast().reads()).as("sites").isZero();
        assertThat(outlook("replica-3").losses().getLast().reads()).isOne();
    }

    @Test
    void sixHostsBearTwoLossesWithCopiesAndHaveNoPlaceToRebuild() {
        hosts(6, 6, 4);
        metaservers(5);
        ProtectionPlan.Outlook outlook = outlook("ec-4+2");
        assertThat(outlook.space().total()).isCloseTo(withoutMargin(16 * TIB), within(64L));
        assertThat(outlook.space().free()).isCloseTo(withoutMargin(16 * TIB) - 16 * TIB * 48 / 100, within(64L));
        assertThat(outlook.metadataMembers()).isEqualTo(5);
        assertThat(outlook.losses())
                .startsWith(
                        new Losses("disk", 6, 1, 2, 2, 0, "large objects; small objects"),
                        new Losses("system disk", 5, 2, 2, 2, 0, "metadata and inlined objects"),
                        new Losses("host", 6, 1, 2, 2, 0, ALL_PARTS),
                        new Losses("rack", 1, 0, 0, 0, 0, ALL_PARTS));
        assertThat(outlook.rebuildSeconds())
                .as("one node reads four bytes for each at 100 MiB/s")
                .isEqualTo(Math.ceilDiv(4 * TIB, 25 << 20));
        double exposedYears = (outlook.rebuildSeconds() + 86_400.0) / (365 * 86_400);
        assertThat(outlook.annualLoss())
                .isCloseTo(6 * 0.02 * 10 * Math.pow(0.02 * exposedYears, 2), withinPercentage(0.1));
        assertThat(outlook.notes())
                .anyMatch(note -> note.startsWith("A write counts when 5 of its 6 chunks are durable"))
                .anyMatch(note -> note.startsWith("The loss of 1 host may leave no place to rebuild"));
    }

    @Test
    void threeHostsBearOneWithoutCodedWritesAndRebuildDisksWithinAHost() {
        hosts(3, 3, 1, 1, 1);
        metaservers(3);
        List<Losses> losses = outlook("ec-4+2").losses();
        assertThat(losses.get(0)).isEqualTo(new Losses("disk", 9, 2, 2, 2, 1, "large objects; small objects"));
        assertThat(losses.get(1)).isEqualTo(new Losses("system disk", 3, 1, 1, 1, 0, "metadata and inlined objects"));
        assertThat(losses.get(2))
                .isEqualTo(new Losses("host", 3, 0, 1, 1, 0, "large objects; metadata and inlined objects"));
    }

    @Test
    void theWeakestPartDecidesAndIsNamed() {
        hosts(12, 12, 1);
        metaservers(4);
        ProtectionPlan.Outlook outlook = outlook("replica-3");
        assertThat(outlook.leastDurable()).isEqualTo("metadata and inlined objects");
        assertThat(outlook.notes()).anyMatch(note -> note.contains("with 5 metaservers"));
        ProtectionPolicy careless = new ProtectionPolicy(
                "careless", ProtectionScheme.parse("ec-4+2"), ProtectionScheme.parse("replica-1"), 1000, null);
        assertThat(outlook(careless).losses().getFirst())
                .isEqualTo(new Losses("disk", 12, 0, 0, 0, 0, "small objects"));
    }

    @Test
    void codedWritesGoOnInTheVolumesThatALossSpares() {
        hosts(14, 14, 1);
        metaservers(5);
        assertThat(outlook("ec-4+2").losses().get(2)).isEqualTo(new Losses("host", 14, 2, 2, 2, 2, ALL_PARTS));
    }

    @Test
    void inOneProcessTheSmallestOfAllNeededDisksLimitsTheSpace() {
        dataserver("site/rack/node", 1, 2, 2, 2);
        ProtectionPlan.Outlook outlook = outlook("ec-2+2");
        assertThat(outlook.space().total()).isEqualTo(2 * TIB);
        assertThat(outlook.metadataMembers()).isEqualTo(4);
        assertThat(outlook.losses().getFirst().weakest())
                .isEqualTo("large objects; small objects; metadata and inlined objects");
        assertThat(outlook.losses().get(1).reads()).isZero();
    }

    @Test
    void aLargeHostCannotBeFilledBeyondItsShareOfEachVolume() {
        hosts(2, 2, 1, 1);
        dataserver("site/rack0/large", 1, 1, 1, 1, 1, 1);
        assertThat(UsableSpace.of(map(), "ec-4+2").total()).isEqualTo(4 * TIB);
    }

    @Test
    void whileACodeCannotBeWrittenTheSpaceIsThatOfItsCopies() {
        hosts(6, 6, 3);
        nodes.set(0, nodes.get(0).withState(Node.State.LOST));
        assertThat(UsableSpace.of(map(), "ec-4+2").total()).isEqualTo(12 * TIB);
        nodes.set(1, nodes.get(1).withState(Node.State.LOST));
        assertThat(UsableSpace.of(map(), "ec-4+2").total()).isEqualTo(4 * TIB);
    }

    @Test
    void aClusterThatIsTooSmallIsToldWhatItLacks() {
        hosts(9, 3, 1, 1);
        ProtectionPolicy archive = new ProtectionPolicy(
                "archive",
                ProtectionScheme.parse("ec-8+3"),
                ProtectionScheme.parse("replica-4"),
                1000,
                FailureDomain.RACK);
        ProtectionPlan plan = ProtectionPlan.of(map(), MemberSizes.UNKNOWN, archive, "replica-3");
        assertThat(plan.outlook()).isEmpty();
        assertThat(plan.lacks()).hasSize(2).contains("replica-4 across racks needs 4 racks; there are 3");
    }

    private void sites(int hostsInEach, String... sites) {
        for (int host = 0; host < hostsInEach * sites.length; host++) {
            dataserver(sites[host % sites.length] + "/rack/host" + host, 2);
        }
    }

    private List<String> siteLosses(ProtectionPolicy policy) {
        return outlook(policy).siteLosses().stream()
                .map(loss -> "%s %s %s %s".formatted(loss.site(), loss.metadataMajority(), loss.reads(), loss.writes()))
                .toList();
    }

    private static ProtectionPolicy perSite(String scheme) {
        return ProtectionPolicy.of(ProtectionScheme.parseWithSites(scheme));
    }

    @Test
    void withTwoSitesTheOneWithTheMajorityOfTheMetadataStopsEverything() {
        sites(4, "uk", "us");
        metaservers(3);
        assertThat(siteLosses(perSite("uk:3,us:2"))).containsExactly("uk false NONE NONE", "us true ALL NONE");
        assertThat(siteLosses(perSite("uk:3,us:2:async"))).containsExactly("uk false NONE NONE", "us true ALL ALL");
        assertThat(outlook(perSite("uk:3,us:2")).space().total())
                .as("what three of the four hosts in uk take")
                .isCloseTo(withoutMargin(2 * TIB), within(64L));
    }

    @Test
    void withThreeSitesTheSchemeDecidesWhatALossStops() {
        sites(6, "a", "b", "c");
        metaservers(3);
        assertThat(siteLosses(perSite("a:ec-4+2,b:ec-4+2:async")))
                .containsExactly("a true ALL_BUT_BACKLOG NONE", "b true ALL ALL", "c true ALL ALL");
        assertThat(outlook(perSite("a:ec-4+2,b:ec-4+2")).losses().getLast())
                .extracting(Losses::reads, Losses::writesAsCopies)
                .containsExactly(1, 0);
        ProtectionPolicy spread = new ProtectionPolicy(
                "spread",
                ProtectionScheme.parse("ec-6+3"),
                ProtectionScheme.parse("replica-5"),
                1000,
                FailureDomain.SITE);
        assertThat(siteLosses(spread))
                .containsExactly("a true ALL AS_COPIES", "b true ALL AS_COPIES", "c true ALL AS_COPIES");
    }

    @Test
    void aPolicyMayContinueWithoutASite() {
        sites(4, "a", "b", "c");
        metaservers(3);
        ProtectionPolicy stops = perSite("a:3,b:2");
        ProtectionPolicy continues = new ProtectionPolicy(
                "p", stops.large(), stops.small(), 0, null, stops.sites(), true, DiskClass.DEFAULT, DiskClass.DEFAULT);
        assertThat(siteLosses(continues))
                .containsExactly("a true ALL WITHOUT_SITE", "b true ALL WITHOUT_SITE", "c true ALL ALL");
        assertThat(outlook(continues).losses().getLast())
                .extracting(Losses::reads, Losses::writes, Losses::writesAsCopies)
                .containsExactly(1, 0, 1);
    }

    @Test
    void aSiteThatIsTooSmallIsNamed() {
        sites(2, "uk", "us");
        assertThat(ProtectionPlan.of(map(), MemberSizes.UNKNOWN, perSite("uk:2,us:3"), "replica-1")
                        .lacks())
                .containsExactly("in site us, replica-3 needs 3 disks; there are 2");
    }

    @Test
    void eachClassIsJudgedByItsOwnDisks() {
        hosts(6, 6, 4, 4);
        metaservers(5);
        DiskClass flash = new DiskClass("flash");
        for (int i = 0; i < 4; i++) {
            disks.add(new Disk(new DiskId(new UUID(4, i)), nodes.get(i % 2).id(), "/f", Disk.State.HEALTHY, TIB, TIB)
                    .withClass(flash));
        }
        ProtectionScheme copies = ProtectionScheme.parse("replica-3");
        ProtectionPlan.Outlook mixed = outlook(new ProtectionPolicy(
                "mixed", copies, copies, 1 << 20, null, Sites.ANY, false, DiskClass.DEFAULT, flash));
        assertThat(mixed.space().total())
                .as("what five of the six hosts take")
                .isCloseTo(withoutMargin(40 * TIB / 3), within(64L));
        assertThat(mixed.losses().get(2)).isEqualTo(new Losses("host", 6, 1, 1, 1, 0, "small objects"));
        assertThat(mixed.notes().get(0)).startsWith("Class flash takes about 1.07 TiB");
        assertThat(mixed.notes().get(1))
                .startsWith("In class flash, small objects tolerate the loss of 1 host, and in class default of 2.");
        ProtectionPlan.Outlook inverse = outlook(new ProtectionPolicy(
                "inverse", copies, copies, 1 << 20, null, Sites.ANY, false, flash, DiskClass.DEFAULT));
        assertThat(inverse.diskBytes()).isEqualTo(4 * TIB);
        assertThat(inverse.losses().get(2).weakest()).isEqualTo("large objects; small objects");
        assertThat(inverse.notes().get(1)).startsWith("Small objects may stay in class default");
    }
}
