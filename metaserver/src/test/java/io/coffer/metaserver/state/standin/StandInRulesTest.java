package io.coffer.metaserver.state.standin;

import static io.coffer.metaserver.machine.TestGroup.CODED_KIND;
import static io.coffer.metaserver.machine.TestGroup.CODED_VOLUME;
import static io.coffer.metaserver.machine.TestGroup.GROUP;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.InUseFrom;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.ExtentId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.common.metadata.standin.StandInsReply;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.RowInvariants;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Snapshot;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StandInRulesTest {
    private static final StandInsReply NONE = new StandInsReply(List.of(), 0, 0);

    @TempDir(factory = MemoryTempDirFactory.class)
    private Path directory;

    private TestGroup group;

    @BeforeEach
    void open() throws RefusedException {
        group = TestGroup.bucket(directory);
    }

    @AfterEach
    void close() {
        try (TestGroup closed = group;
                Snapshot rows = closed.snapshot()) {
            RowInvariants.check(rows);
        }
    }

    private ExtentSlice put(String key, ExtentSlice slice) throws RefusedException {
        group.execute(group.putExtents(key, Versioning.UNVERSIONED, slice));
        return slice;
    }

    private void copy(String from, String to, long offset, long length) throws RefusedException {
        Payload shared =
                new Payload.Shared(PARTITION, from, group.get(from).version().version(), offset, length);
        group.execute(TestGroup.put(to, length, shared, WriteCondition.NONE, Versioning.UNVERSIONED));
    }

    private void deleteForGood(String key) throws RefusedException {
        group.execute(TestGroup.delete(key, null, Versioning.UNVERSIONED));
        group.releaseAll();
        group.pass(1);
    }

    private ReplaceStandIn replace(ExtentSlice standIn) throws RefusedException {
        ReplaceStandIn command = group.replacement(standIn.extent());
        group.execute(command);
        return command;
    }

    private ExtentSlice read(String key) throws RefusedException {
        return ((DataRun.ExtentRun) group.get(key).runs().getFirst()).slice();
    }

    private List<ExtentId> due() throws RefusedException {
        return group.due().stream().map(ExtentSlice::extent).toList();
    }

    private void assertRefused(Refusal refusal, Command<?> command) {
        List<String> before = group.rows("requests");
        assertThat(TestGroup.refusal(() -> group.execute(command))).isEqualTo(refusal);
        assertThat(group.rows("requests")).isEqualTo(before);
    }

    @Test
    void standInsAreListedInPagesWithTheTotalsOfAll() throws RefusedException {
        put("plain", group.extent(7));
        assertThat(group.standIns()).isEqualTo(NONE);
        List<ExtentSlice> all = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            all.add(put("key" + i, group.standIn(100 * i)));
        }
        all.sort(Comparator.comparing(ExtentSlice::extent));
        assertThat(group.ask(new ListStandIns(null, 0))).isEqualTo(new StandInsReply(List.of(), 5, 1500));
        assertThat(group.ask(new ListStandIns(null, 2))).isEqualTo(new StandInsReply(all.subList(0, 2), 5, 1500));
        assertThat(group.ask(new ListStandIns(all.get(1).extent(), 9)).extents())
                .isEqualTo(all.subList(2, 5));
        assertThat(group.ask(new ListStandIns(all.get(4).extent(), 9)).extents())
                .isEmpty();
        replace(all.get(0));
        replace(all.get(1));
        assertThat(group.ask(new ListStandIns(all.get(0).extent(), 9)).extents())
                .isEqualTo(all.subList(2, 5));
        for (int limit : List.of(-1, Query.MAX_PAGE + 1)) {
            assertThat(TestGroup.refusal(() -> group.ask(new ListStandIns(null, limit))))
                    .isEqualTo(Refusal.INVALID_ARGUMENT);
        }
    }

    @Test
    void anEncryptedStandInIsListedWithItsTagsAndKeepsItsSeal() throws RefusedException {
        Seal seal = new Seal(ByteBuffer.allocate(90).put(0, (byte) 1));
        ExtentSlice whole = group.standIn(116);
        put("a", whole.cut(0, 100).withSeal(seal));
        assertThat(group.standIns()).isEqualTo(new StandInsReply(List.of(whole), 1, 116));
        assertThat(read("a").standsInFor()).isEqualTo(CODED_KIND);
        ExtentId coded = replace(whole).coded();
        assertThat(read("a")).isEqualTo(new ExtentSlice(coded, CODED_VOLUME, GROUP, 116, 0, 100, seal));
    }

    @Test
    void aRefusedCommitQueuesNothing() throws RefusedException {
        ExtentSlice standIn = group.standIn(100);
        assertRefused(Refusal.INVALID_ARGUMENT, group.putExtents("a", Versioning.UNVERSIONED, standIn, standIn));
        assertThat(group.standIns()).isEqualTo(NONE);
    }

    @Test
    void theCopiesStayForTheReadersGrace() throws RefusedException {
        ExtentSlice standIn = put("a", group.standIn(100));
        ObjectVersion before = group.get("a").version();
        ExtentId coded = replace(standIn).coded();
        assertThat(group.get("a").version()).isEqualTo(before);
        assertThat(group.standIns()).isEqualTo(NONE);
        group.pass(StateLimits.RETIRE_GRACE.toMillis() - 1);
        assertThat(due()).isEmpty();
        assertThat(group.ask(new ReclaimQuery.FindUnreferenced(List.of(standIn.extent(), coded)))
                        .extents())
                .isEmpty();
        group.pass(1);
        assertThat(group.due())
                .containsExactly(new ExtentSlice(standIn.extent(), standIn.volume(), GROUP, 100, 0, 100));
        group.execute(new ReclaimCommand.ForgetExtents(due()));
        assertThat(read("a")).isEqualTo(new ExtentSlice(coded, CODED_VOLUME, GROUP, 100, 0, 100));
    }

    @Test
    void copiesFromBeforeAndAfterTheReplacementKeepTheCodedExtentAndLeaveNoRow() throws RefusedException {
        ExtentSlice standIn = put("a", group.standIn(100));
        copy("a", "before", 10, 50);
        ExtentId coded = replace(standIn).coded();
        copy("before", "after", 5, 20);
        deleteForGood("a");
        assertThat(read("before")).isEqualTo(new ExtentSlice(coded, CODED_VOLUME, GROUP, 100, 10, 50));
        deleteForGood("before");
        assertThat(read("after")).isEqualTo(new ExtentSlice(coded, CODED_VOLUME, GROUP, 100, 15, 20));
        assertThat(due()).containsExactly(standIn.extent());
        deleteForGood("after");
        assertThat(due()).containsExactly(standIn.extent(), coded);
        group.execute(new ReclaimCommand.ForgetExtents(due()));
        assertThat(group.rows("requests")).noneMatch(row -> row.startsWith("RECLAIM") || row.startsWith("EXTENTS"));
    }

    @Test
    void theSameReplacementIsNeverRefusedWhileSomethingUsesTheCodedExtent() throws RefusedException {
        ReplaceStandIn command = replace(put("a", group.standIn(100)));
        assertThat(group.execute(command)).isEqualTo(Reply.DONE);
        copy("a", "b", 0, 100);
        deleteForGood("a");
        group.execute(new ReclaimCommand.ForgetExtents(due()));
        group.pass(2 * StateLimits.COMMIT_LIMIT.toMillis());
        assertThat(group.execute(command)).isEqualTo(Reply.DONE);
        assertThat(read("b").extent()).isEqualTo(command.coded());
    }

    @Test
    void onlyAStandInThatWaitsIsReplaced() throws RefusedException {
        ExtentSlice replaced = put("replaced", group.standIn(100));
        replace(replaced);
        ExtentSlice released = put("released", group.standIn(100));
        deleteForGood("released");
        assertThat(group.standIns()).isEqualTo(NONE);
        for (ExtentSlice slice : List.of(replaced, released, put("plain", group.extent(1)), group.standIn(1))) {
            assertRefused(Refusal.SOURCE_CHANGED, group.replacement(slice.extent()));
        }
    }

    @Test
    void theCodedExtentIsANewAndYoungSuccessor() throws RefusedException {
        ExtentId standIn = put("a", group.standIn(100)).extent();
        assertRefused(Refusal.INVALID_ARGUMENT, new ReplaceStandIn(standIn, standIn, CODED_VOLUME));
        group.pass(10);
        assertRefused(
                Refusal.INVALID_ARGUMENT,
                new ReplaceStandIn(standIn, group.extent(1).extent(), CODED_VOLUME));
        ReplaceStandIn taken = group.replacement(standIn);
        put("b", new ExtentSlice(taken.coded(), CODED_VOLUME, GROUP, 100, 0, 100));
        assertRefused(Refusal.INVALID_ARGUMENT, taken);
        ReplaceStandIn slow = group.replacement(standIn);
        group.pass(StateLimits.COMMIT_LIMIT.toMillis() + 1);
        assertRefused(Refusal.EXTENT_TOO_OLD, slow);
        assertThat(group.execute(group.replacement(standIn)))
                .as("the stand-in's own age doesn't matter")
                .isEqualTo(Reply.DONE);
    }

    @Test
    void standInsNeedVersion3OfTheCluster() {
        ExtentSlice standIn = group.standIn(1);
        for (Command<?> command :
                List.of(group.putExtents("a", Versioning.UNVERSIONED, standIn), group.replacement(standIn.extent()))) {
            assertThat(InUseFrom.of(MetadataCodec.encode(command))).isEqualTo(KnownVersions.ERASURE_CODES);
        }
        assertThat(InUseFrom.of(MetadataCodec.encode(group.putExtents("a", Versioning.UNVERSIONED, group.extent(1)))))
                .isEqualTo(KnownVersions.FIRST);
    }
}
