package io.coffer.metaserver.restore;

import static io.coffer.metaserver.machine.TestGroup.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.erasure.PackIndex;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.Packing;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.rewrite.ConversionCommand;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.ListConversions;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Restores of backups whose extents were converted, packed or encrypted since. */
final class RewrittenRestoreTest extends RestoreFixture {
    private static final int ENCRYPTED = LENGTH + SealedLayout.TAG_BYTES;

    /** Stores a pack of two extents in {@link #LATER}. They lie in its second and third chunk. */
    private ExtentId pack(ExtentId first, ExtentId second, int... bySlot) {
        return pack(LENGTH, first, second, bySlot);
    }

    private ExtentId pack(int length, ExtentId first, ExtentId second, int... bySlot) {
        ExtentId pack = PackIndex.asPack(ExtentId.create(takenMillis + DAY, random));
        ByteBuffer[] chunks =
                Stream.generate(() -> ByteBuffer.allocate(length)).limit(5).toArray(ByteBuffer[]::new);
        chunks[0]
                .duplicate()
                .put(new PackIndex(List.of(
                                new PackIndex.Entry(first.low(), length, length),
                                new PackIndex.Entry(second.low(), 2 * length, length)))
                        .encode());
        ErasureCode.of(new ProtectionScheme.ErasureCoded(3, 2))
                .encode(Arrays.copyOf(chunks, 3), Arrays.copyOfRange(chunks, 3, 5));
        store(LATER, 3L * length, pack, bySlot);
        for (int slot = 0; slot < chunks.length; slot++) {
            disks.contents.put(
                    new ChunkAddress(LATER.members().get(slot).disk(), LATER.id(), 1, pack, slot),
                    chunks[slot].clear());
        }
        return pack;
    }

    /** Moves the run of a key before the backup, and returns whether it has moved. */
    private boolean move(String key, boolean isNew, ExtentSlice successor) throws RefusedException {
        FoundRun run = group.ask(new FindRuns(ref(bucket), key, ByteBuffer.allocate(0), Long.MAX_VALUE, false, 1))
                .runs()
                .getFirst();
        RunReplacement replacement =
                new RunReplacement(run.position(), RunReplacement.fingerprint(run.stored()), successor, false);
        return group.execute(new RewriteCommand.ReplaceRuns(ref(bucket), isNew, List.of(replacement)))
                        .count()
                == 1;
    }

    private static ExtentSlice packed(ExtentId pack, int start, ExtentId origin) {
        return new ExtentSlice(
                pack,
                CODED.id(),
                GROUP,
                LENGTH,
                0,
                LENGTH,
                Seal.NONE,
                null,
                0,
                new Packing(3 * LENGTH, start, origin.low()));
    }

    @Test
    void anExtentThatWasConvertedAndDeletedSinceIsFoundInAVolumeOfAnyScheme() throws Exception {
        ExtentId coded = successor(put("to-code", extent(COPIES)));
        store(LATER, coded, 7, 6, 5, 4, 3);
        Volume laterCopies = volume(4, VolumeKind.parse("replica-2"), 5, 6);
        ExtentId copies = successor(put("to-copies", extent(CODED)));
        store(laterCopies, copies, 5, 6);
        ExtentId kept = put("kept", extent(COPIES));
        store(COPIES, kept, 0, 1, 2);
        store(LATER, successor(kept), 7, 6, 5, 4, 3);

        assertThat(restore()).isEmpty();

        assertThat(sliceOf("to-code").extent()).isEqualTo(coded);
        assertThat(sliceOf("to-copies").extent()).isEqualTo(copies);
        assertThat(sliceOf("kept").extent()).isEqualTo(kept);
        assertThat(membersOf(LATER)).isEqualTo(LATER.members());
        assertThat(membersOf(laterCopies)).isEqualTo(laterCopies.members());
        assertThat(restored.survey().unknown().chunks()).isEqualTo(5);
    }

    @Test
    void plaintextThatWasEncryptedSinceGetsItsDerivedSealAndTheVersionThatReadsIt() throws Exception {
        ExtentId copied = put("copies", extent(COPIES));
        store(COPIES, ENCRYPTED, successor(copied), 0, 1, 2);
        ExtentId coded = put("coded", extent(CODED));
        store(LATER, ENCRYPTED, successor(successor(coded)), 7, 6, 5, 4, GONE);
        ExtentId standIn = putStandIn("stand-in");
        store(CODED, ENCRYPTED, successor(standIn), 0, 1, 2, 3, 4);
        ExtentId small = put("small", extent(COPIES));
        ExtentId inPack = extent(COPIES).extent();
        put(
                "packed",
                extent(COPIES).movedTo(packed(PackIndex.asPack(extent(CODED).extent()), LENGTH, inPack)));
        pack(ENCRYPTED, small, inPack, 7, 6, 5, 4, 3);

        assertThat(restore()).isEmpty();

        Map<String, ExtentId> origins =
                Map.of("copies", copied, "coded", coded, "stand-in", standIn, "small", small, "packed", inPack);
        for (Map.Entry<String, ExtentId> object : origins.entrySet()) {
            ExtentSlice slice = sliceOf(object.getKey());
            assertThat(slice.seal()).isEqualTo(Seal.derived(object.getValue().low(), LENGTH));
            assertThat(slice.origin()).isEqualTo(object.getValue().low());
            assertThat(slice.extentLength()).isEqualTo(ENCRYPTED);
            assertThat(slice.length()).isEqualTo(LENGTH);
            assertThat(isCounted(slice.extent())).as("no orphan").isTrue();
        }
        assertThat(restored.survey().unknown()).matches(unknown -> unknown.chunks() == 0 && unknown.bytes() == 0);
        assertThat(restored.version()).isEqualTo(KnownVersions.RELEASE_0_6);
        assertThat(restored.store(GROUP).version()).isEqualTo(KnownVersions.RELEASE_0_6);
    }

    @Test
    void anEncryptedCopyIsNotTakenForIntactPlaintextOrForBytesThatHaveASeal() throws Exception {
        ExtentId kept = put("kept", extent(COPIES));
        store(COPIES, kept, 0, 1, 2);
        store(COPIES, ENCRYPTED, successor(kept), 0, 1, 2);
        ExtentId sealed = put("sealed", extent(COPIES).withSeal(new Seal(ByteBuffer.allocate(90))));
        store(COPIES, ENCRYPTED, successor(sealed), 0, 1, 2);

        assertThat(restore()).containsExactly("sealed");

        assertThat(sliceOf("kept").extent()).isEqualTo(kept);
        assertThat(restored.survey().unknown().chunks()).isEqualTo(6);
        assertThat(restored.version()).isEqualTo(KnownVersions.SERVED);
    }

    @Test
    void aCopyFollowsToTheSuccessorThatTheBackupKnows() throws Exception {
        ExtentSlice shared = extent(COPIES);
        put("a", shared);
        VersionId version = group.ask(
                        new ObjectQuery.GetObject(ref(bucket), "a", VersionSelector.LATEST, ByteSelection.NONE))
                .version()
                .version();
        group.execute(new ObjectCommand.PutObject(
                ref(bucket),
                "b",
                TestGroup.OWNER,
                TestGroup.ETAG,
                LENGTH,
                null,
                ObjectAttributes.EMPTY,
                new Payload.Shared(ref(bucket), "a", version, 0, LENGTH),
                WriteCondition.NONE,
                Versioning.UNVERSIONED));
        ExtentSlice coded = shared.codedAs(successor(shared.extent()), CODED.id());
        move("a", true, coded);
        store(CODED, coded.extent(), 0, 1, 2, 3, 4);

        assertThat(restore()).isEmpty();

        assertThat(sliceOf("b")).isEqualTo(coded);
    }

    @Test
    void packedBytesAreFoundByTheIndexEvenWithoutTheChunkThatHoldsIt() throws Exception {
        ExtentId second = put("b", extent(COPIES));
        ExtentId pack = pack(put("a", extent(COPIES)), second, GONE, 6, 5, 4, 3);
        put("deleted", extent(COPIES));

        assertThat(restore()).containsExactly("deleted");

        assertThat(sliceOf("b").extent()).isEqualTo(pack);
        assertThat(sliceOf("b").packing()).isEqualTo(new Packing(3 * LENGTH, 2 * LENGTH, second.low()));
        assertThat(restored.survey().unknown().chunks()).isZero();
    }

    /** A restore reads only the indexes of the packs that its backup does not know. */
    @Test
    void noRunMovesIntoAKnownPackWithoutARowThatLeadsThere() throws Exception {
        ExtentId first = put("a", extent(COPIES));
        ExtentId second = put("b", extent(COPIES));
        ExtentId pack = PackIndex.asPack(ExtentId.create(takenMillis, random));

        assertThat(move("a", true, packed(pack, LENGTH, first))).isTrue();
        assertThat(move("b", false, packed(pack, 2 * LENGTH, second))).isFalse();
    }

    @Test
    void aPackThatAlsoHasLaterObjectsIsNotDeletedWithTheObjectsOfTheBackup() throws Exception {
        ExtentId own = pack(put("a", extent(COPIES)), put("b", extent(COPIES)), 7, 6, 5, 4, 3);
        ExtentId mixed = pack(put("c", extent(COPIES)), extent(COPIES).extent(), 7, 6, 5, 4, 3);
        assertThat(restore()).isEmpty();

        Transaction tx = restored.store(GROUP).begin();
        for (String key : List.of("a", "b", "c")) {
            new ContentRules(GROUP)
                    .release(
                            tx,
                            new Content.Runs(List.of(new StoredRun.InExtent(sliceOf(key)))),
                            false,
                            takenMillis + 31 * DAY);
        }

        List<ExtentSlice> due = ReclaimQueue.extents(tx, 0, Long.MAX_VALUE, 10);
        assertThat(due).extracting(ExtentSlice::extent).containsExactlyInAnyOrder(own, mixed);
        assertThat(due)
                .as("only chunks in the volumes of the map are deleted")
                .filteredOn(slice -> restored.map().volumes().containsKey(slice.volume()))
                .extracting(ExtentSlice::extent)
                .containsExactly(own);
    }

    /** An earlier release would return the first bytes of the pack. */
    @Test
    void aBackupOfAnOlderVersionIsMigratedAndFindsItsLaterPacks() throws Exception {
        pack(put("a", extent(COPIES)), put("b", extent(COPIES)), 7, 6, 5, 4, 3);

        assertThat(restore()).isEmpty();

        assertThat(restored.ask(new ClusterQuery.GetClusterId()).version()).isEqualTo(KnownVersions.SERVED);
        assertThat(restored.store(GROUP).version()).isEqualTo(KnownVersions.SERVED);
    }

    @Test
    void aConversionThatEndedAfterItsBucketGroupWasCopiedBeginsAgain() throws Exception {
        try (TestGroup system = openSystem()) {
            long begun = system.execute(new ConversionCommand.ConvertBucket(bucket.id(), "ec-3+2"))
                    .bucket()
                    .policyChange()
                    .millis();
            system.execute(new ConversionCommand.NoteConversion(
                    bucket.id(), begun, ConversionProgress.START.with(ConversionProgress.Stage.CONVERTED, "")));
        }

        restore();

        assertThat(restored.ask(new ListConversions(true)).conversions())
                .singleElement()
                .matches(conversion -> conversion.progress().equals(ConversionProgress.START))
                .matches(conversion -> conversion.bucket().policyChange().converting());
    }

    @Test
    void disksKeepTheirClassAndALaterVolumeGetsThatOfMostOfItsDisks() throws Exception {
        DiskClass flash = new DiskClass("flash");
        try (TestGroup system = openSystem()) {
            system.pass(1000);
            system.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_4));
        }
        disks.metadata.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_4));
        for (int disk = 4; disk <= 6; disk++) {
            disks.metadata.execute(new NodeCommand.SetDiskClass(member(disk).disk(), flash));
        }
        disks.obeyedRevision = 1000;
        Volume later = volume(4, VolumeKind.parse("replica-3"), 7, 5, 6);
        store(later, successor(put("moved", extent(CODED))), 7, 5, 6);

        assertThat(restore()).isEmpty();
        assertThat(restored.map().disks().values())
                .filteredOn(disk -> disk.diskClass().equals(flash))
                .hasSize(3);
        assertThat(restored.map().volumes().get(later.id()).policy()).isEqualTo("replica-3~flash");
        assertThat(restored.map().volumes().get(CODED.id()).policy()).isEqualTo(CODED.policy());
    }
}
