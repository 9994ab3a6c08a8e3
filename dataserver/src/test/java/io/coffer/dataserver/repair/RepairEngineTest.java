package io.coffer.dataserver.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.cluster.ClusterQuery.GetMemberMarks;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterDisk;
import io.coffer.common.metadata.cluster.NodeCommand.ReportDisk;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeState;
import io.coffer.common.metadata.cluster.VolumeCommand.MemberCaughtUp;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.dataserver.background.NodeRegistration;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.coffer.dataserver.chunk.OpenStore;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The repair of a node with one disk, which shares volumes of two copies with the disk of another node. */
final class RepairEngineTest extends RepairFixture {
    @Test
    void aMemberGetsManyChunksAtATime() throws Exception {
        for (int number = 0; number < 64; number++) {
            put(there, 1, number);
        }
        add(1, mine().behindSince(Member.BEHIND_FROM_THE_START));
        CountDownLatch together = gatherReads(32);
        RepairEngine engine = engine();
        engine.steps().getFirst().step(); // lists
        engine.steps().getFirst().step(); // counts
        runUntil(engine, () -> !caughtUp().isEmpty());
        assertThat(together.getCount()).isZero();
        for (int number = 0; number < 64; number++) {
            assertIsHere(1, number);
        }
        assertThat(engine.done().copiedBytes.sum()).isEqualTo(64L * CHUNK_BYTES);
    }

    @Test
    void theLastOfThreeCopiesIsCopiedAtOnceAndCountsWhenTheOtherDisksAreCalledLost() throws Exception {
        put(there, 1, 7);
        List<Member> gone = IntStream.of(1, 2)
                .mapToObj(i -> new Member(HERE, new DiskId(new UUID(9, i))))
                .toList();
        gone.forEach(member -> metadata.given().disk(new Disk(member.disk(), HERE, "/d", Disk.State.FAILED, 1, 1)));
        Member successor = new Member(
                HERE, here.id(), Member.BEHIND_FROM_THE_START, gone.getFirst().location(), true);
        metadata.given()
                .volume(new Volume(
                        new VolumeId(1),
                        OpenStore.EPOCH,
                        "replica-3",
                        new ProtectionScheme.Replicated(3),
                        Volume.State.OPEN,
                        List.of(
                                successor,
                                new Member(THERE, there.id()).behindSince(5),
                                gone.getLast().behindSince(5))));
        RepairEngine engine = engine();

        runUntil(engine, () -> engine.done().postponed.sum() > 3);
        assertIsHere(1, 7);
        assertThat(caughtUp()).isEmpty();

        gone.forEach(member -> metadata.given().disk(new Disk(member.disk(), HERE, "", Disk.State.FAILED, 1, 1)));
        runUntil(engine, () -> !caughtUp().isEmpty());
    }

    /** Two copies count only together, so a member that has lost nothing proves that a chunk which it lacks was never acknowledged. */
    @Test
    void aDamagedChunkKeepsAMemberBehindOnlyIfItMayHaveBeenAcknowledged() throws Exception {
        for (int volume = 1; volume <= 2; volume++) {
            put(there, volume, volume);
            BitRot.damage(otherFiles, OpenStore.bytes(volume, CHUNK_BYTES), 100);
        }
        Member other = new Member(THERE, there.id()).behindSince(5);
        add(1, mine().behindSince(5), other);
        add(2, mine().behindSince(Member.BEHIND_FROM_THE_START), other);
        RepairEngine engine = engine();

        runUntil(engine, () -> engine.done().postponed.sum() > 5);
        assertThat(caughtUp()).isEmpty();

        time.advance(UnreadableExtents.PATIENCE);
        runUntil(engine, () -> engine.done().postponed.sum() > 12);

        assertThat(caughtUp()).extracting(MemberCaughtUp::volume).containsExactly(new VolumeId(1));
    }

    /** A disk that was replaced by a copy newer than its last report may have lost acknowledged chunks, and is not behind from the start. */
    @Test
    void aChunkIsWaitedForIfItsNodeGoesAwayAfterListingIt() throws Exception {
        put(there, 1, 7);
        add(1, mine().behindSince(5));
        RepairEngine engine = engine();
        engine.steps().getFirst().step(); // lists
        otherIsAway = true;
        runOneAttempt(engine);
        assertThat(caughtUp()).isEmpty();

        otherIsAway = false;
        runUntil(engine, () -> !caughtUp().isEmpty());
        assertIsHere(1, 7);
    }

    /** This disk may be a recent copy of itself here too, so that the chunk was acknowledged although this member lacks it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void aChunkIsWaitedForWhileItsReadErrorsMayPass(int errors) throws Exception {
        put(there, 1, 7);
        add(1, mine().behindSince(5));
        otherFiles.inject(Attempt.Operation.READ, new Fault.InputOutputError()).times(errors);
        RepairEngine engine = engine();

        runUntil(engine, () -> !caughtUp().isEmpty());

        assertIsHere(1, 7);
    }

    /** The third of four copies missed the write, and this disk may be a recent copy of itself, so the fourth may be the only good one. */
    @Test
    void aDamagedChunkIsWaitedForWhileANodeThatMayHaveItIsAwayAndNotLost() throws Exception {
        put(there, 1, 7);
        BitRot.damage(otherFiles, OpenStore.bytes(7, CHUNK_BYTES), 100);
        try (OpenStore empty = OpenStore.numbered(3, new CrashableFileSystem())) {
            Member missed = new Member(new NodeId(new UUID(1, 3)), empty.id()).behindSince(5);
            Member away = new Member(new NodeId(new UUID(1, 4)), new DiskId(new UUID(9, 1)));
            for (Member member : List.of(missed, away)) {
                metadata.given().node(new Node(member.node(), "", ""));
                metadata.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 1, 1));
            }
            reachable.put(missed.node(), empty.store);
            metadata.given()
                    .volume(new Volume(
                            new VolumeId(1),
                            OpenStore.EPOCH,
                            "replica-4",
                            new ProtectionScheme.Replicated(4),
                            Volume.State.OPEN,
                            List.of(mine().behindSince(5), new Member(THERE, there.id()), missed, away)));
            RepairEngine engine = engine();
            runOneAttempt(engine);
            assertThat(caughtUp()).isEmpty();

            metadata.execute(new SetNodeState(away.node(), Node.State.LOST));
            runUntil(engine, () -> !caughtUp().isEmpty());
        }
    }

    @Test
    void severalMembersAreBroughtUpAtATime() throws Exception {
        for (int volume = 1; volume <= 4; volume++) {
            put(there, volume, volume);
            add(volume, mine().behindSince(Member.BEHIND_FROM_THE_START));
        }
        CountDownLatch together = gatherReads(4);
        RepairThreads threads = RepairThreads.start(engine().steps(), new Signal(), Threads.PLATFORM);
        await().until(() -> caughtUp().size() == 4);
        assertThat(together.getCount()).isZero();
        threads.close();
    }

    @Test
    void aGapThatNobodyReadsIsReportedToItsMemberAndNothingIsDeleted() throws Exception {
        RepairQueue theirs = new RepairQueue(time);
        reachable.put(THERE, new LocalChunkStore(List.of(there.disk), theirs));
        add(1, mine());
        for (int number = 0; number < 20; number++) {
            put(here, 1, number);
            if (number != 7) {
                put(there, 1, number);
            }
        }
        RepairEngine engine = engine();
        runUntil(engine, () -> engine.done().missing.sum() > 0);
        assertThat(theirs.peek()).contains(chunk(there, 1, 7));
        assertIsHere(1, 7);
        assertThat(engine.done().missing.sum()).isEqualTo(1);
    }

    private void loseSegmentOf(long volume, long number) throws Exception {
        here.reclaim(); // waits for the index
        BitRot.deleteFile(ownFiles, OpenStore.bytes(number, CHUNK_BYTES));
        here.disk.doubts().inspectFiles();
        assertThat(here.store.has(chunk(here, volume, number))).isFalse();
    }

    @Test
    void aMemberThatLosesASegmentIsBehindUntilItHasItsChunksAgain() throws Exception {
        for (int volume = 1; volume <= 5; volume++) {
            add(volume, mine());
            put(here, volume, volume);
            put(there, volume, volume);
        }
        RepairEngine engine = engine();
        otherIsAway = true;
        loseSegmentOf(4, 4);
        runUntil(engine, () -> engine.done().postponed.sum() > 2);
        assertThat(onTheMap(4).isBehindFromTheStart()).isTrue();
        otherIsAway = false;
        runUntil(engine, () -> !caughtUp().isEmpty());
        assertThat(caughtUp()).extracting(MemberCaughtUp::volume).containsExactly(new VolumeId(4));
        assertThat(here.store.has(chunk(here, 4, 4))).isTrue();
        assertIsHere(4, 4);
    }

    @Test
    void aSlotThatMovesIsNotCompleteWhenItsPreviousDiskLosesASegment() throws Exception {
        put(here, 1, 1);
        metadata.execute(new ReportDisk(here.id(), Disk.State.HEALTHY, 1, 1, 1));
        Member successor =
                new Member(THERE, new DiskId(new UUID(9, 1)), Member.BEHIND_FROM_THE_START, mine().location(), true);
        add(1, successor);
        loseSegmentOf(1, 1);
        runUntil(engine(), () -> here.store.doubts().isEmpty());
        assertThat(onTheMap(1).previousComplete()).isFalse();
    }

    @Test
    void aLostSingleCopyWaitsUntilItIsDeletedAndOneThatCanStillBeReadIsWrittenAgain() throws Exception {
        metadata.given()
                .volume(new Volume(
                        new VolumeId(1),
                        OpenStore.EPOCH,
                        "replica-1",
                        new ProtectionScheme.Replicated(1),
                        Volume.State.OPEN,
                        List.of(mine())));
        put(here, 1, 1);
        put(here, 1, 2);
        BitRot.damage(ownFiles, OpenStore.bytes(2, CHUNK_BYTES), 100);
        loseSegmentOf(1, 1); // its file is still open
        here.disk.reportDamaged();
        here.missing.forEach(queue::missing);
        RepairEngine engine = engine();
        RepairTally done = engine.done();
        runUntil(engine, () -> done.repaired.sum() == 1 && done.failed.sum() == 1);
        assertThat(here.store.has(chunk(here, 1, 1))).isTrue();
        assertThat(engine.waitingChunks()).isPositive();
        here.store.delete(chunk(here, 1, 2));
        runUntil(engine, () -> engine.waitingChunks() == 0);
    }

    @Test
    void aMemberThatCameBackAsAnOldImageDuringAComparisonProvesNothing() throws Exception {
        add(1, mine().behindSince(5));
        RepairEngine engine = engine();
        engine.steps().getFirst().step(); // lists the other one, which is an old image by now
        metadata.execute(new RegisterDisk(metadata.map().disks().get(there.id()), 0));
        put(there, 1, 7);
        runUntil(engine, () -> onTheMap(1).isCurrent());
        assertIsHere(1, 7);
    }

    @Test
    void aSourceThatIsSetBackAndCurrentAgainWithinAComparisonProvesNothing() throws Exception {
        add(1, mine().behindSince(5));
        RepairEngine engine = engine();
        engine.steps().getFirst().step(); // lists the other one, which is an old image by now
        metadata.execute(new RegisterDisk(metadata.map().disks().get(there.id()), 0));
        put(there, 1, 7);
        long marks = metadata.ask(new GetMemberMarks(new VolumeId(1), 1)).marks();
        metadata.execute(TestValues.memberCaughtUp(new VolumeId(1), 1, OpenStore.EPOCH, marks, 1));
        runUntil(engine, () -> onTheMap(1).isCurrent());
        assertIsHere(1, 7);
    }

    @Test
    void aDiskThatHasStartedProvesNothingUntilItIsRegistered() throws Exception {
        add(1, mine().behindSince(5));
        NodeRegistration registration =
                new NodeRegistration(new SystemGroup(metadata, time, new Random(2)), there.store);
        registration.learnEpochs(THERE);
        RepairEngine engine = engine();
        runOneAttempt(engine);
        assertThat(caughtUp()).isEmpty();
        registration.run(new Node(THERE, "", ""));
        runUntil(engine, () -> onTheMap(1).isCurrent());
    }

    @ParameterizedTest
    @ValueSource(longs = {Member.BEHIND_FROM_THE_START, 5})
    void aSourceThatRestartsAfterItsFenceProvesNothingUntilItIsRegistered(long behindSince) throws Exception {
        add(1, mine().behindSince(behindSince));
        put(there, 1, 7);
        RepairEngine engine = engine();
        engine.steps().getFirst().step(); // fences and lists
        there.store.delete(chunk(there, 1, 7)); // an old image
        there.store.refuseChanges(true);
        runOneAttempt(engine);
        assertThat(caughtUp()).isEmpty();
    }

    /** This disk has committed the chunk and lost it in a restart. Its writer asks again only if it takes longer than the lease. */
    @Test
    void aMemberThatHasStartedWaitsForWritesThatStillHangOnTheOthers() throws Exception {
        add(1, mine().behindSince(5));
        RepairEngine engine = justStarted();
        time.advance(ChunkStore.COMMIT_LEASE.minusMillis(1));
        for (int step = 0; step < 10; step++) {
            engine.steps().getFirst().step();
        }
        put(there, 1, 7);
        runUntil(engine, () -> onTheMap(1).isCurrent());
        assertIsHere(1, 7);
    }

    /** One failed write is enough for a disk to count as failed, and what it has is there again when its node is. */
    @Test
    void aMemberWaitsForAFailedDiskWhoseNodeIsAway() throws Exception {
        long since = OpenStore.extent(0).birthMillis();
        add(1, mine().behindSince(since), new Member(THERE, there.id()).behindSince(since));
        put(there, 1, 1);
        metadata.given().disk(new Disk(there.id(), THERE, "/d", Disk.State.FAILED, 1, 1));
        otherIsAway = true;
        RepairEngine engine = engine();
        runOneAttempt(engine);
        assertThat(caughtUp()).isEmpty();
        otherIsAway = false;
        runUntil(engine, () -> !caughtUp().isEmpty());
        assertIsHere(1, 1);
    }

    private ChunkError failure(ChunkAddress chunk) {
        try {
            here.get(chunk, 1);
            throw new AssertionError("it is there");
        } catch (ChunkException e) {
            return e.error();
        }
    }

    private void runOneAttempt(RepairEngine engine) throws InterruptedException {
        runUntil(engine, () -> engine.done().postponed.sum() > 0 || !caughtUp().isEmpty());
    }
}
