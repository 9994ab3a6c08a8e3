package io.coffer.common.placement;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import java.util.ArrayList;
import java.util.List;

/** A volume as the moves that were planned so far leave it. A plan moves each slot at most once. */
final class PlannedVolume {
    final Volume volume;
    final VolumeKind kind;
    final Spread spread;

    /** The size of a member. */
    final long bytes;

    final List<DiskId> disks;

    PlannedVolume(Volume volume, DiskChoice choice, long bytes) {
        this.volume = volume;
        this.kind = VolumeKind.of(volume);
        this.spread = choice.spread(kind);
        this.bytes = bytes;
        this.disks = new ArrayList<>(volume.disks());
    }

    boolean mayMove(int index) {
        Member member = volume.members().get(index);
        return member.isCurrent() && member.disk().equals(disks.get(index));
    }
}
