package io.coffer.metaserver.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.restore.DiskSurvey.Holder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Ten extents of a volume were found; the cases differ in where. */
final class VolumeRelocationTest {
    private static final Member.Location A = location(1);
    private static final Member.Location B = location(2);
    private static final Member.Location C = location(3);

    private static Member.Location location(int number) {
        return new Member.Location(new NodeId(new UUID(0, number)), new DiskId(new UUID(1, number)));
    }

    private static Volume on(Member.Location... places) {
        ProtectionScheme scheme = new ProtectionScheme.Replicated(places.length);
        return new Volume(
                new VolumeId(1),
                1,
                scheme.toString(),
                scheme,
                Volume.State.OPEN,
                Stream.of(places)
                        .map(location -> new Member(location.node(), location.disk()))
                        .toList());
    }

    private static Volume relocate(Volume volume, Map<Holder, Long> chunks, Member.Location... listed) {
        return new VolumeRelocation(volume, chunks, 10, Set.of(listed)).result();
    }

    @Test
    void membersStayThatHaveEverythingOrAreAway() {
        assertThat(relocate(on(A, B), Map.of(new Holder(0, A), 10L, new Holder(0, C), 10L), A, C))
                .isEqualTo(on(A, B));
    }

    @Test
    void aSlotGoesToTheDiskThatItWasDrainedTo() {
        assertThat(relocate(on(A), Map.of(new Holder(0, A), 3L, new Holder(0, B), 10L), A, B))
                .isEqualTo(on(B));
    }

    @Test
    void aFormerDiskThatIsAwayStaysAPlaceToReadFrom() {
        Member member =
                relocate(on(A), Map.of(new Holder(0, B), 10L), B).members().getFirst();
        assertThat(member.location()).isEqualTo(B);
        assertThat(member.previous()).isEqualTo(A);
        assertThat(member.isBehindFromTheStart()).isFalse();
    }

    @Test
    void aSlotThatIsSplitOverTwoDisksKeepsBoth() {
        Member member = relocate(on(A), Map.of(new Holder(0, A), 6L, new Holder(0, B), 4L), A, B)
                .members()
                .getFirst();
        assertThat(member.location()).isEqualTo(A);
        assertThat(member.previous()).isEqualTo(B);
    }

    @Test
    void aMemberThatLacksChunksIsBehind() {
        assertThat(relocate(on(A, B), Map.of(new Holder(0, A), 10L, new Holder(1, B), 9L), A, B)
                        .members())
                .extracting(Member::isCurrent)
                .containsExactly(true, false);
    }

    @Test
    void aDiskThatHasAnotherSlotNowIsNoMemberTwice() {
        List<Member> members =
                relocate(on(A, B), Map.of(new Holder(0, B), 10L), A, B).members();
        assertThat(members).extracting(Member::location).containsExactly(B, A);
        assertThat(members).extracting(Member::isCurrent).containsExactly(true, false);
    }

    @Test
    void copiesThatWereAddedSinceTheBackupAreMembers() {
        assertThat(relocate(on(A), Map.of(new Holder(0, A), 10L, new Holder(1, B), 10L), A, B))
                .isEqualTo(on(A, B));
    }

    @Test
    void anAddedCopyMayBeHalfFilledWhileTheDiskThatFilledItIsAway() {
        List<Member> members = relocate(on(A), Map.of(new Holder(1, B), 10L), B).members();
        assertThat(members).extracting(Member::location).containsExactly(A, B);
        assertThat(members).extracting(Member::isCurrent).containsExactly(true, false);
        assertThat(members.getLast().isBehindFromTheStart()).isFalse();
    }

    @Test
    void anAddedCopyStaysAMemberAlthoughAllDisksBeforeItAreAway() {
        List<Member> members = relocate(on(A), Map.of(new Holder(2, C), 10L), C).members();
        assertThat(members)
                .extracting(Member::location)
                .hasSize(3)
                .startsWith(A)
                .endsWith(C);
        assertThat(members.get(1).isBehindFromTheStart()).isTrue();
    }

    private static Volume of(String kind, Member.Location... places) {
        return new Volume(
                new VolumeId(1),
                1,
                kind,
                VolumeKind.parse(kind).scheme(),
                Volume.State.OPEN,
                on(places).members());
    }

    @Test
    void aVolumeThatHasGrownKeepsItsSpread() {
        assertThat(relocate(of("replica-1/rack", A), Map.of(new Holder(0, A), 10L, new Holder(1, B), 10L), A, B))
                .isEqualTo(of("replica-2/rack", A, B));
    }

    @Test
    void codedChunksDecideWhichSlotTheirDiskHas() {
        Map<Holder, Long> chunks = Map.of(new Holder(0, C), 10L, new Holder(1, A), 10L, new Holder(2, B), 10L);
        assertThat(relocate(of("ec-2+1", A, B, C), chunks, A, B, C)).isEqualTo(of("ec-2+1", C, A, B));
    }

    @Test
    void aDiskThatIsAwayWithOneCodedSlotIsNotGivenAnother() {
        List<Member> members = relocate(
                        of("ec-2+1", A, B, C), Map.of(new Holder(0, B), 10L, new Holder(2, C), 10L), B, C)
                .members();
        assertThat(members.get(0).location()).isEqualTo(B);
        assertThat(members.get(0).previous()).isEqualTo(A);
        assertThat(members.get(1).location()).isNotIn(A, B, C);
        assertThat(members.get(1).isBehindFromTheStart()).isTrue();
    }

    @Test
    void aCodedVolumeNeverGrows() {
        Volume volume = of("ec-2+1", A, B, C);
        Map<Holder, Long> chunks =
                Map.of(new Holder(0, A), 10L, new Holder(1, B), 10L, new Holder(3, location(4)), 10L);
        assertThat(relocate(volume, chunks, A, B, location(4))).isEqualTo(volume);
    }
}
