package io.coffer.common.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three copies, of which two are a write quorum; member 0 is the one that compares itself. */
final class CompletenessTest {
    private static final long SOME_TIME = 1000;

    private final List<Member> members = new ArrayList<>(IntStream.range(0, 3)
            .mapToObj(index ->
                    new Member(new NodeId(new UUID(1, index)), new DiskId(new UUID(2, index))).behindSince(SOME_TIME))
            .toList());

    private final Set<ChunkSource> abandoned = new HashSet<>();

    private Volume volume() {
        return new Volume(
                new VolumeId(1), 5, "replica-3", new ProtectionScheme.Replicated(3), Volume.State.OPEN, members);
    }

    private boolean isProven(boolean missed, boolean gaps, int... compared) {
        Volume volume = volume();
        Set<ChunkSource> seen = IntStream.of(compared)
                .mapToObj(index ->
                        new ChunkSource(index, volume.members().get(index).location()))
                .collect(Collectors.toSet());
        return Completeness.isProven(volume, 0, new Completeness.Findings(seen, abandoned, missed, gaps));
    }

    @Test
    void oneCurrentMemberIsEnough() {
        members.set(2, new Member(new NodeId(new UUID(1, 2)), new DiskId(new UUID(2, 2))));
        assertThat(isProven(true, false, 2)).isTrue();
        assertThat(isProven(true, false, 1)).isFalse();
        assertThat(isProven(false, true, 2))
                .as("with a chunk that nobody can read")
                .isFalse();
    }

    @Test
    void withoutOneEveryQuorumMustHaveBeenSeen() {
        assertThat(isProven(false, false, 1, 2)).isTrue();
        assertThat(isProven(false, false, 1)).as("two of three slots").isTrue();
        assertThat(isProven(true, false, 1)).as("while the third may come back").isFalse();
        assertThat(isProven(false, false)).isFalse();
    }

    @Test
    void theLastCopyHasAllThatIsLeftOnceBothOthersAreAbandoned() {
        abandoned.add(new ChunkSource(1, members.get(1).location()));
        assertThat(isProven(false, false)).isFalse();

        abandoned.add(new ChunkSource(2, members.get(2).location()));
        assertThat(isProven(false, false)).isTrue();
    }

    @Test
    void aProofReliesOnAbandonedDisksOnlyIfItFailsWithoutThem() {
        ChunkSource second = new ChunkSource(1, members.get(1).location());
        ChunkSource third = new ChunkSource(2, members.get(2).location());
        assertThat(reliesOnAbandonedDisks(Set.of(), Set.of(second, third))).isTrue();
        assertThat(reliesOnAbandonedDisks(Set.of(second), Set.of(third)))
                .as("two slots cover every quorum")
                .isFalse();
        assertThat(reliesOnAbandonedDisks(Set.of(), Set.of(third)))
                .as("there is no proof")
                .isFalse();
    }

    private boolean reliesOnAbandonedDisks(Set<ChunkSource> compared, Set<ChunkSource> lost) {
        return Completeness.reliesOnAbandonedDisks(
                volume(), 0, new Completeness.Findings(compared, lost, false, false));
    }

    @Test
    void aMovingSlotCountsOnlyWithBothDisksAndWithoutALoss() {
        Member.Location previous = new Member.Location(new NodeId(new UUID(1, 9)), new DiskId(new UUID(2, 9)));
        Member target = members.get(1);
        Member moving = new Member(target.node(), target.disk(), Member.BEHIND_FROM_THE_START, previous, true);
        members.set(1, moving);
        assertThat(coversEveryQuorumWith(moving.location(), previous)).isTrue();
        assertThat(coversEveryQuorumWith(moving.location())).isFalse();
        assertThat(coversEveryQuorumWith(previous)).isFalse();

        members.set(1, moving.withPreviousIncomplete());
        assertThat(coversEveryQuorumWith(moving.location(), previous)).isFalse();
    }

    private boolean coversEveryQuorumWith(Member.Location... others) {
        return Completeness.coversEveryQuorum(
                volume(), source -> source.index() == 0 || List.of(others).contains(source.location()));
    }

    @Test
    void aSlotThatLostWhatItHadCountsForNothing() {
        members.set(0, members.get(0).behindSince(Member.BEHIND_FROM_THE_START));
        assertThat(isProven(false, false, 1)).isFalse();
        assertThat(isProven(false, false, 1, 2)).as("all there is").isTrue();
    }
}
