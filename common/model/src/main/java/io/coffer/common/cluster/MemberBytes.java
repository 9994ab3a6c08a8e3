package io.coffer.common.cluster;

import io.coffer.common.id.VolumeId;
import io.coffer.proto.rpc.ChunkMessages;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The bytes that one disk holds of one volume.
 *
 * @param live the bytes of its chunks with their headers, which a move has to copy
 * @param occupied these and the bytes of deleted chunks whose space is not free yet
 */
public record MemberBytes(long live, long occupied) {
    public static final MemberBytes NONE = new MemberBytes(0, 0);

    public MemberBytes plus(MemberBytes other) {
        return new MemberBytes(live + other.live, occupied + other.occupied);
    }

    public static ChunkMessages.MemberBytes toMessage(Map<VolumeId, MemberBytes> members) {
        ChunkMessages.MemberBytes.Builder m = ChunkMessages.MemberBytes.newBuilder();
        new TreeMap<>(members)
                .forEach((volume, bytes) ->
                        m.addVolumes(volume.value()).addLive(bytes.live).addOccupied(bytes.occupied));
        return m.build();
    }

    public static Map<VolumeId, MemberBytes> fromMessage(ChunkMessages.MemberBytes m) {
        if (m.getLiveCount() != m.getVolumesCount() || m.getOccupiedCount() != m.getVolumesCount()) {
            throw new IllegalArgumentException("the lists of member bytes differ in length");
        }
        Map<VolumeId, MemberBytes> members = new HashMap<>();
        for (int i = 0; i < m.getVolumesCount(); i++) {
            members.put(new VolumeId(m.getVolumes(i)), new MemberBytes(m.getLive(i), m.getOccupied(i)));
        }
        return members;
    }
}
