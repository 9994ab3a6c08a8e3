package io.coffer.common.cluster;

import io.coffer.common.id.VolumeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A member that keeps its volume from being healthy, because it is behind or does not answer.
 *
 * @param index its slot
 * @param spare the further failures that its volume tolerates, see {@link Exposure}
 */
public record UnsettledMember(VolumeId volume, int index, Member member, State state, int spare) {
    /** The reason why the member is not healthy. */
    public enum State {
        /** Its node or disk is not expected to return, so the slot waits for another disk. */
        GONE,
        /** Its node does not answer, but may return at any moment. */
        AWAY,
        /** It answers and started empty. All chunks of the slot are being copied to it. */
        REBUILDING,
        /** It answers and is fetching the writes that it has missed. */
        CATCHING_UP
    }

    private static final Comparator<UnsettledMember> MOST_EXPOSED_FIRST = Comparator.comparingInt(
                    UnsettledMember::spare)
            .thenComparing(UnsettledMember::volume)
            .thenComparingInt(UnsettledMember::index);

    /** Lists all such members of a map, those of the volumes with the least redundancy first. */
    public static List<UnsettledMember> of(ClusterMap map) {
        List<UnsettledMember> unsettled = new ArrayList<>();
        for (Volume volume : map.unsettledVolumes()) {
            int spare = Exposure.of(map, volume).spare();
            for (int index = 0; index < volume.members().size(); index++) {
                Member member = volume.members().get(index);
                if (RepairStatus.needsRepair(map, volume, index) || !map.answers(member.location())) {
                    unsettled.add(new UnsettledMember(volume.id(), index, member, state(map, member), spare));
                }
            }
        }
        unsettled.sort(MOST_EXPOSED_FIRST);
        return unsettled;
    }

    private static State state(ClusterMap map, Member member) {
        if (map.isGone(member.location())) {
            return State.GONE;
        }
        if (!map.answers(member.location())) {
            return State.AWAY;
        }
        return member.isBehindFromTheStart() ? State.REBUILDING : State.CATCHING_UP;
    }
}
