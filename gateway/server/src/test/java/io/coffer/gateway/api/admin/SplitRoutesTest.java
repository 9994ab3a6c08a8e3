package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.OutgrownGroups;
import io.coffer.common.metadata.split.PartitionsPage;
import io.coffer.common.metadata.split.RenameUse;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.StandInsReply;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.feature.health.Alarm;
import io.coffer.gateway.feature.health.AlarmKind;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.Interceptor;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** An operator watches and steers the splits of a bucket with the objects a, b and x. */
final class SplitRoutesTest extends TenantsFixture {
    private static final GroupId FIRST = new GroupId(1);

    private final Node metaserver = new Node(
            new NodeId(new UUID(0, 1)), Node.Role.METASERVER, "meta", "s/r/h", "h:1", "h:2", Node.State.UP, false);

    @Override
    int firstVersion() {
        return KnownVersions.RELEASE_0_3;
    }

    /** The bucket is older than the record of renames. */
    @BeforeEach
    void storeObjects() {
        Bucket bucket = group.given().bucket("data", idOf("lab"));
        List.of("a", "b", "x").forEach(key -> group.given().object(bucket, key, 10));
        group.upgraded();
    }

    private void makeCluster() {
        group.given().node(metaserver);
        group.given().group(new MetadataGroup(GroupId.SYSTEM, List.of(metaserver.id())));
        group.given().group(new MetadataGroup(FIRST, List.of(metaserver.id())));
    }

    private FakeExchange split(String key) {
        return send("POST buckets/data/split {'key':'%s'}".formatted(key));
    }

    private List<String> partitions(String... members) {
        return rows(call("GET buckets/data/partitions").get("partitions"), members);
    }

    private List<String> groups() {
        return rows(call("GET metaservers?splits=true").get("items"), "groupId", "partitions", "split");
    }

    private static List<String> rows(JsonNode items, String... members) {
        return items.valueStream()
                .map(item -> Stream.of(members)
                        .map(member -> item.get(member).isNull()
                                ? "?"
                                : item.get(member).asString())
                        .collect(Collectors.joining("|")))
                .toList();
    }

    @Test
    void anOrderedCutIsShownAtEachStage() {
        makeCluster();
        assertThat(groups()).containsExactly("0|?|NONE", "1|1|NONE");

        done(split("m"));
        done(split("m"));
        refused(split("n"), 409, "CutUnderWay");
        assertThat(partitions("rows", "bytes", "nextCut", "obstacle")).containsExactly("3|30|m|");
        assertThat(groups()).contains("1|1|COUNTING");
        group.execute(FIRST, new SplitCommand.CountCut(1000));
        assertThat(groups()).contains("1|1|WAITING");

        Fork fork = group.splits().pauseForCut("data", "m");
        assertThat(groups()).contains("1|?|PAUSED");
        assertThat(partitions("rows", "nextCut")).containsExactly("?|m");

        group.splits().finish(fork);
        assertThat(groups()).contains("1|1|CLEANING", "100|1|CLEANING");
        group.splits().dropLeftovers();
        done(split("m"));
        assertThat(groups()).contains("1|1|NONE", "100|1|NONE");
        assertThat(partitions("startKey", "endKey", "groupId", "rows", "bytes", "nextCut"))
                .containsExactly("|m|1|2|20|", "m||100|1|10|");
    }

    @Test
    void anOrderFollowsASplitThatOvertakesIt() {
        makeCluster();
        group.intercept(Interceptor.before(_ -> group.splits().cut("data", "b"))
                .times(1)
                .when(call -> call.message() instanceof SplitCommand.BeginCut));

        done(split("m"));

        assertThat(partitions("startKey", "nextCut")).containsExactly("|", "b|m");
    }

    @Test
    void aMoveOfAMemberIsNamedAsAnObstacle() {
        makeCluster();
        group.given()
                .group(group.map()
                        .groups()
                        .get(FIRST)
                        .withMove(new MetadataGroup.Move(metaserver.id(), new NodeId(new UUID(0, 2)))));

        done(split("m"));

        assertThat(partitions("obstacle")).containsExactly("a member of metadata group 1 is moving");
    }

    @Test
    void extentsThatWaitToBeCodedAreNamedAsAnObstacle() {
        makeCluster();
        Interceptor waiting = (_, _) -> CompletableFuture.completedFuture(new StandInsReply(List.of(), 1, 100));
        group.intercept(waiting.when(call -> call.message() instanceof ListStandIns));

        done(split("m"));

        assertThat(partitions("obstacle").getFirst()).contains("wait to be erasure-coded");
    }

    @Test
    void aGroupThatDoesNotAnswerHidesNoOther() {
        makeCluster();
        group.splits().cut("data", "m");
        group.intercept(Interceptor.unavailable().when(call -> call.group().equals(FIRST)));

        assertThat(groups()).contains("1|?|UNKNOWN", "100|1|CLEANING");
        assertThat(partitions("rows", "obstacle")).containsExactly("?|metadata group 1 does not answer", "1|");
    }

    @Test
    void aGroupShowsThePresentLoadOfAllItsPartitions() {
        makeCluster();
        Partition partition = group.bucket("data").partitions().getFirst();
        Interceptor pages = (call, _) -> CompletableFuture.completedFuture(new PartitionsPage(
                List.of(new PartitionsPage.Load(new BucketId(1), partition, 0, 0, 7, RenameUse.NONE)),
                ((SplitQuery.ListPartitions) call.message()).start() == 0 ? 9 : 0));
        group.intercept(pages.when(call -> call.message() instanceof SplitQuery.ListPartitions));

        assertThat(rows(call("GET metaservers?splits=true").get("items"), "partitions", "currentRequestsPerSecond"))
                .containsExactly("?|?", "2|14");
    }

    @Test
    void manySlowGroupsAreAskedSideBySideButNotAllAtOnce() {
        makeCluster();
        SplitState state = group.ask(FIRST, new SplitQuery.GetSplitState());
        IntStream.range(100, 700)
                .forEach(id -> group.given().group(new MetadataGroup(new GroupId(id), List.of(metaserver.id()))));
        AtomicInteger open = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        Interceptor slow = (call, _) -> {
            most.accumulateAndGet(open.incrementAndGet(), Math::max);
            return CompletableFuture.supplyAsync(
                    () -> {
                        open.decrementAndGet();
                        return call.message() instanceof SplitQuery.GetSplitState
                                ? state
                                : new PartitionsPage(List.of(), 0);
                    },
                    CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS));
        };
        group.intercept(slow.when(call -> call.group().isForked()));

        assertThat(groups()).filteredOn(line -> line.endsWith("|0|NONE")).hasSize(600);
        assertThat(most.get()).isBetween(2, 256);
    }

    @Test
    void aBucketThatIsKeptWholeIsNotCut() {
        makeCluster();

        done(send("PUT buckets/data/keep-whole"));
        assertThat(call("GET buckets/data/partitions").get("keptWhole").asBoolean())
                .isTrue();
        refused(split("m"), 409, "KeptWhole");

        done(send("DELETE buckets/data/keep-whole"));
        done(split("m"));
    }

    private String automaticCuts(String bucket) {
        return call("GET buckets/" + bucket + "/partitions")
                .get("automaticCuts")
                .asString();
    }

    @Test
    void theOwnerSeesThatRenamesPreventCutsAndAgreesToThem() {
        makeCluster();
        Bucket bucket = group.given().bucket("new", idOf("lab"));
        group.given().object(bucket, "a", 1);
        use(key("'account':'lab'"));
        assertThat(automaticCuts("new")).isEqualTo("UNTIL_RENAME");

        group.execute(
                FIRST,
                new ObjectCommand.RenameObject(
                        MetadataService.ref(bucket, bucket.partitions().getFirst()),
                        "a",
                        null,
                        ObjectCondition.NONE,
                        "b",
                        ObjectCondition.NONE,
                        Versioning.UNVERSIONED,
                        bucket.owner(),
                        null));
        assertThat(automaticCuts("new")).isEqualTo("OFF_RENAMES");
        assertThat(rows(call("GET buckets/new/partitions").get("partitions"), "renames"))
                .containsExactly("SEEN");

        call("DELETE buckets/new/keep-whole");
        assertThat(automaticCuts("new")).isEqualTo("AGREED");
        call("PUT buckets/new/keep-whole");
        assertThat(automaticCuts("new")).isEqualTo("OFF_KEPT_WHOLE");
        call("DELETE buckets/new/keep-whole");
        assertThat(automaticCuts("new")).isEqualTo("AGREED");
    }

    @Test
    void anOldBucketIsCutOnlyByAnOrderOrWithConsent() {
        assertThat(automaticCuts("data")).isEqualTo("OFF_SINGLE_NODE");
        makeCluster();
        assertThat(automaticCuts("data")).isEqualTo("OFF_OLD_BUCKET");
        done(split("m"));

        group.intercept(Interceptor.unavailable().when(call -> call.group().equals(FIRST)));
        assertThat(automaticCuts("data")).isEqualTo("UNKNOWN");
        call("DELETE buckets/data/keep-whole");
        assertThat(automaticCuts("data")).isEqualTo("AGREED");
    }

    @Test
    void anOutgrownBucketRaisesAnAlarmUntilItMayBeCut() throws Exception {
        makeCluster();
        OutgrownGroups.in(metadata)
                .update(_ -> new OutgrownGroups(List.of(
                        new OutgrownGroups.Entry(FIRST, group.bucket("data").id(), OutgrownGroups.Limit.SIZE),
                        new OutgrownGroups.Entry(new GroupId(2), new BucketId(999), OutgrownGroups.Limit.LOAD))));

        assertThat(outgrown()).singleElement().satisfies(alarm -> {
            assertThat(alarm.subject()).isEqualTo("bucket data in metadata group 1");
            assertThat(alarm.problem()).contains("too large", "renames");
            assertThat(alarm.remedy()).contains("keep-whole data --off");
        });
        call("PUT buckets/data/keep-whole");
        assertThat(outgrown())
                .singleElement()
                .extracting(Alarm::problem)
                .asString()
                .contains("kept whole");
        call("DELETE buckets/data/keep-whole");
        assertThat(outgrown()).isEmpty();
    }

    private List<Alarm> outgrown() throws Exception {
        return health.check().alarms().stream()
                .filter(alarm -> alarm.kind() == AlarmKind.BUCKET_OUTGROWS_GROUP)
                .toList();
    }

    @Test
    void aSingleNodeDoesNotSplit() {
        refused(split("m"), 409, "OneProcess");
        refused(send("PUT buckets/data/keep-whole"), 409, "OneProcess");
    }

    @Test
    void aCutKeyIsAnyTextThatAnObjectCouldHave() {
        makeCluster();
        for (String key : List.of("", "é".repeat(513), "\\ud800")) {
            refused(split(key), 400, "InvalidArgument");
        }

        done(split("사진/a b+%2F\\n"));

        assertThat(partitions("nextCut")).containsExactly("사진/a b+%2F\n");
    }

    @Test
    void aBackupWaitsForAPausedGroup() throws Exception {
        makeCluster();
        Fork fork = group.splits().pauseForCut("data", "m");
        group.intercept(Interceptor.before(_ -> group.splits().finish(fork))
                .onceAfter(1)
                .when(call -> call.group().equals(FIRST)));

        assertThat(backups.beginKeeping()).containsKey(FIRST);
    }
}
