package io.coffer.metaserver.restore;

import static io.coffer.metaserver.machine.TestGroup.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores of coded extents, and of those that were coded after the backup. */
final class CodedRestoreTest extends RestoreFixture {
    @Test
    void aCodedExtentNeedsKChunksOfDifferentSlots() throws Exception {
        store(CODED, put("whole", extent(CODED)), 0, 1, 2, 3, 4);
        store(CODED, put("three", extent(CODED)), GONE, 1, GONE, 3, 4);
        store(CODED, put("two", extent(CODED)), 0, GONE, GONE, GONE, 4);
        ExtentId twice = put("twice", extent(CODED));
        store(CODED, twice, 0, 1);
        store(CODED, twice, 5, 6);
        store(CODED, put("swapped", extent(CODED)), 1, 0, 2, 3);
        ExtentId elsewhere = put("elsewhere", extent(CODED));
        store(CODED, elsewhere, GONE, GONE, GONE, 3, 4);
        store(COPIES, elsewhere, 0, 1, 2);
        assertThat(restore()).containsExactly("elsewhere", "swapped", "twice", "two");
    }

    @Test
    void membersThatHaveMovedAreFoundInTheirSlots() throws Exception {
        store(CODED, put("a", extent(CODED)), 7, 5, 6, 3, 4);
        assertThat(restore()).isEmpty();
        assertThat(membersOf(CODED)).isEqualTo(volume(2, KIND, 7, 5, 6, 3, 4).members());
    }

    @Test
    void aDiskThatAnotherNodeHasAdoptedSinceKeepsItsSlotsAlsoInAnEmptyVolume() throws Exception {
        Member adopted = new Member(member(7).node(), member(0).disk());
        disks.addDisk(adopted.node(), adopted.disk());
        store(CODED, put("a", extent(CODED)), 0, 1, 2, 3, 4);
        assertThat(restore(0)).isEmpty();
        assertThat(membersOf(CODED)).startsWith(adopted);
        assertThat(membersOf(COPIES)).startsWith(adopted);
    }

    @Test
    void whatADeleteLeftOnOneDiskPutsNoMemberBehind() throws Exception {
        store(CODED, put("kept", extent(CODED)), 0, 1, 2, 3, 4);
        store(CODED, put("deleted", extent(CODED)), 0);
        assertThat(restore()).containsExactly("deleted");
        assertThat(membersOf(CODED)).isEqualTo(CODED.members());
    }

    @Test
    void aMemberIsBehindThatLacksWhatDisksThatAreAwayMayComplete() throws Exception {
        store(CODED, put("a", extent(CODED)), 0, 1, GONE, 3, 4);
        assertThat(restore(3, 4)).containsExactly("a");
        assertThat(membersOf(CODED)).extracting(Member::isCurrent).containsExactly(true, true, false, true, true);
    }

    @Test
    void aStandInThatWasReplacedBeforeTheBackupIsReadFromItsSuccessor() throws Exception {
        for (String key : List.of("coded", "lost")) {
            ExtentId standIn = putStandIn(key);
            ExtentId coded = successor(standIn);
            group.execute(new ReplaceStandIn(standIn, coded, CODED.id()));
            store(key.equals("coded") ? CODED : COPIES, key.equals("coded") ? coded : standIn, 0, 1, 2);
        }
        assertThat(restore()).containsExactly("lost");
    }

    @Test
    void aStandInThatWasCodedAndDeletedSinceIsReplacedAgain() throws Exception {
        ExtentId standIn = putStandIn("a");
        ExtentId coded = successor(standIn);
        store(CODED, coded, 0, 1, 5, 6, 7);
        assertThat(restore()).isEmpty();
        assertThat(sliceOf("a")).isEqualTo(new ExtentSlice(coded, CODED.id(), GROUP, LENGTH, 0, LENGTH));
        assertThat(membersOf(CODED)).isEqualTo(volume(2, KIND, 0, 1, 5, 6, 7).members());
        assertThat(waiting()).isZero();
        assertThat(isCounted(coded)).isTrue();
        assertThat(restored.survey().unknown().chunks()).isZero();
    }

    @Test
    void aVolumeThatWasMadeAfterTheBackupIsTakenIn() throws Exception {
        int standIns = Query.MAX_PAGE + 1;
        for (int i = 0; i < standIns; i++) {
            store(LATER, successor(putStandIn("key" + i)), 7, 6, 5, 4, 3);
        }
        assertThat(restore()).isEmpty();
        Volume found = restored.map().volumes().get(LATER.id());
        assertThat(found.members()).isEqualTo(LATER.members());
        assertThat(VolumeKind.of(found)).isEqualTo(KIND);
        assertThat(found.state()).isEqualTo(Volume.State.READ_ONLY);
        assertThat(found.epoch()).isGreaterThan(takenMillis);
        assertThat(waiting()).isZero();
    }

    @Test
    void slotsOfALaterVolumeWhoseDisksAreLostGetFailedOnes() throws Exception {
        store(LATER, successor(putStandIn("a")), 7, 6, 5, 4, 3);
        assertThat(restore(6, 4)).isEmpty();
        ClusterMap map = restored.map();
        assertThat(membersOf(LATER)).extracting(Member::isCurrent).containsExactly(true, false, true, false, true);
        assertThat(membersOf(LATER))
                .extracting(member -> map.disks().get(member.disk()).state() == Disk.State.FAILED)
                .containsExactly(false, true, false, true, false);
        assertThat(membersOf(LATER)).extracting(Member::disk).doesNotHaveDuplicates();
        assertThat(membersOf(LATER)).allMatch(member -> map.nodes().containsKey(member.node()));
    }

    @Test
    void theFullestOfSeveralAttemptsIsTaken() throws Exception {
        ExtentId standIn = putStandIn("a");
        ExtentId coded = successor(standIn);
        store(CODED, coded, 0, 1, 2, 3);
        store(CODED, successor(coded), 0, 1, 2);
        assertThat(restore()).isEmpty();
        assertThat(sliceOf("a").extent()).isEqualTo(coded);
        assertThat(restored.survey().unknown().chunks()).isEqualTo(3);
    }

    @Test
    void copiesThatBearMoreLossesThanTheirSuccessorGoOnWaiting() throws Exception {
        ExtentId standIn = putStandIn("a");
        store(COPIES, standIn, 0, 1, 2);
        store(CODED, successor(standIn), 0, 1, 2);
        assertThat(restore()).isEmpty();
        assertThat(sliceOf("a").extent()).isEqualTo(standIn);
        assertThat(waiting()).isOne();
        assertThat(restored.survey().unknown().chunks()).isEqualTo(3);
    }

    @Test
    void nothingIsTakenThatMayHaveOtherBytesOrCannotBeRead() throws Exception {
        ExtentId split = putStandIn("split");
        store(LATER, successor(split), 7, 6);
        store(LATER, successor(split), GONE, GONE, 5, 4);
        store(LATER, LENGTH + 1, successor(putStandIn("longer")), 7, 6, 5);
        store(LATER, new ExtentId(1, putStandIn("older").low()), 7, 6, 5);
        ExtentId alike = successor(putStandIn("alike-1"));
        put("alike-2", new ExtentSlice(alike, COPIES.id(), GROUP, LENGTH, 0, LENGTH).asStandInFor(KIND));
        store(LATER, successor(alike.successor(takenMillis + 2 * DAY, random)), 7, 6, 5);
        assertThat(restore()).containsExactly("alike-1", "alike-2", "longer", "older", "split");
        assertThat(waiting()).isEqualTo(5);
        assertThat(restored.map().volumes()).doesNotContainKey(LATER.id());
        assertThat(restored.survey().unknown().chunks()).isEqualTo(13);
    }

    @Test
    void aLaterVolumeKeepsItsSchemeForEachSite() throws Exception {
        VolumeKind kind = VolumeKind.parse("uk:ec-2+1,us:ec-2+1:async/host@uk,us");
        alsoInTheBackup.add(volume(4, kind, 0, 1, 2, 4, 5, 6));
        Volume later = volume(5, kind, 1, 2, 3, 5, 6, 7);
        store(later, successor(put("converted", extent(COPIES))), 1, 2, 3, 5, 6, 7);
        store(later, successor(put("coded", extent(COPIES).asStandInFor(kind))), 1, 2, 3, 5, 6, 7);

        assertThat(restore()).isEmpty();
        assertThat(VolumeKind.of(restored.map().volumes().get(later.id()))).isEqualTo(kind);
        assertThat(membersOf(later)).isEqualTo(later.members());
        assertThat(restored.survey().unknown().chunks()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"uk:3,us:3@uk,us | replica-3@uk", "uk:ec-2+1,us:ec-2+1@uk,us | ec-2+1@uk"})
    void dataThatHaveReachedTheSecondSiteSinceTheBackupAreFoundThere(String both, String first) throws Exception {
        VolumeKind kind = VolumeKind.parse(both);
        Volume inOneSite = volume(4, VolumeKind.parse(first), 0, 1, 2);
        Volume inBoth = volume(5, kind, 0, 1, 2, 4, 5, 6);
        alsoInTheBackup.addAll(List.of(inOneSite, inBoth));
        ExtentId arrived = successor(put("arrived", extent(inOneSite).asStandInFor(kind)));
        store(inBoth, arrived, 0, 1, 2, 4, 5, 6);
        store(inOneSite, put("waiting", extent(inOneSite).asStandInFor(kind)), 0, 1, 2);

        assertThat(restore(0, 1, 2, 3)).containsExactly("waiting");
        assertThat(sliceOf("arrived").extent()).isEqualTo(arrived);
        assertThat(waiting()).isOne();
    }

    @Test
    void theSecondSiteAloneRestoresVolumesOfAPolicyThatTheBackupLacks() throws Exception {
        Volume coded = volume(4, VolumeKind.parse("uk:ec-2+1,us:ec-2+1@uk,us"), 1, 2, 3, 5, 6, 7);
        store(coded, successor(put("coded", extent(COPIES))), 1, 2, 3, 5, 6, 7);
        Volume copies = volume(5, VolumeKind.parse("a:4,b:1,us:1@a,b,us"), 0, 1, 2, 3, 4, 5);
        store(copies, successor(put("copies", extent(COPIES))), 0, 1, 2, 3, GONE, 5);

        assertThat(restore(0, 1, 2, 3)).isEmpty();
        assertThat(restored.map().volumes().get(coded.id()).policy()).isEqualTo(coded.policy());
        assertThat(membersOf(coded)).endsWith(member(5), member(6), member(7));
    }

    @Test
    void anAsynchronousSiteIsNotCurrentWhileTheOtherSiteMayHaveMore() throws Exception {
        Volume volume = volume(4, VolumeKind.parse("uk:2,us:1:async@uk,us"), 0, 1, 4);
        alsoInTheBackup.add(volume);
        store(volume, put("arrived", extent(volume)), 0, 1, 4);
        store(volume, put("backlog", extent(volume)), 0, 1);

        assertThat(restore(0, 1, 2, 3)).containsExactly("backlog");
        assertThat(membersOf(volume).getLast()).isEqualTo(member(4).behindSince(Member.BEHIND_AT_ANY_AGE));
    }
}
