package io.coffer.common.metadata.wire;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.MemberBytes;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.Backing;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.proto.rpc.MetadataMessages.Answer;
import io.coffer.proto.rpc.MetadataMessages.HeartbeatRequest;
import io.coffer.proto.rpc.MetadataMessages.Unavailable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the messages that are only sent and never stored: answers and heartbeats. Same rules as
 * {@link MetadataCodec}.
 */
public final class RpcCodec {
    private RpcCodec() {}

    public static Answer answer(Reply reply) {
        return Answer.newBuilder().setOutcome(MetadataCodec.success(reply)).build();
    }

    public static Answer answer(RefusedException refused) {
        return Answer.newBuilder().setOutcome(MetadataCodec.refused(refused)).build();
    }

    public static Answer answer(MetadataUnavailableException why) {
        Unavailable.Builder m = Unavailable.newBuilder()
                .setReason(
                        switch (why.reason()) {
                            case NO_ANSWER -> Unavailable.Reason.UNKNOWN;
                            case NOT_LEADER -> Unavailable.Reason.NOT_LEADER;
                            case NOT_HERE -> Unavailable.Reason.NOT_HERE;
                            case OVERLOADED -> Unavailable.Reason.OVERLOADED;
                        })
                .setDetail(String.valueOf(why.getMessage()));
        why.leader().ifPresent(leader -> m.setLeader(IdCodec.encode(leader)));
        return Answer.newBuilder().setUnavailable(m).build();
    }

    public static MetadataUnavailableException decode(Unavailable m) {
        @Nullable NodeId leader = m.hasLeader() ? IdCodec.node(m.getLeader()) : null;
        return switch (m.getReason()) {
            case NOT_LEADER -> MetadataUnavailableException.notLeader(m.getDetail(), leader);
            case NOT_HERE -> MetadataUnavailableException.notHere(m.getDetail());
            case OVERLOADED -> MetadataUnavailableException.overloaded(m.getDetail());
            case UNKNOWN, UNRECOGNIZED -> new MetadataUnavailableException(m.getDetail(), null);
        };
    }

    public static HeartbeatRequest encode(Heartbeat heartbeat) {
        HeartbeatRequest.Builder m = HeartbeatRequest.newBuilder()
                .setNode(IdCodec.encode(heartbeat.node()))
                .setMillis(heartbeat.millis())
                .setAwaitsRecovery(heartbeat.awaitsRecovery())
                .setOldestVersion(heartbeat.versions().oldest())
                .setNewestVersion(heartbeat.versions().newest());
        heartbeat.self().ifPresent(self -> m.setSelf(self.toMessage()));
        for (DiskStatus disk : heartbeat.disks()) {
            m.addDisks(io.coffer.proto.rpc.MetadataMessages.DiskStatus.newBuilder()
                    .setDisk(IdCodec.encode(disk.disk()))
                    .setPath(disk.path())
                    .setState(disk.state().toMessage())
                    .setTotalBytes(disk.totalBytes())
                    .setFreeBytes(disk.freeBytes())
                    .setLiveBytes(disk.liveBytes())
                    .setSequence(disk.sequence())
                    .setReason(disk.reason())
                    .setObeyedRevision(disk.obeyedRevision())
                    .setAccessMicros(disk.accessMicros())
                    .setDiskClass(disk.diskClass().stored())
                    .setDrive(disk.drive())
                    .setMembers(MemberBytes.toMessage(disk.members()))
                    .setRepair(disk.repair().toMessage()));
        }
        return m.build();
    }

    public static Heartbeat decode(HeartbeatRequest m) {
        return new Heartbeat(
                IdCodec.node(m.getNode()),
                Messages.map(
                        m.getDisksList(),
                        disk -> new DiskStatus(
                                IdCodec.disk(disk.getDisk()),
                                disk.getPath(),
                                Disk.State.fromMessage(disk.getState()),
                                disk.getTotalBytes(),
                                disk.getFreeBytes(),
                                disk.getLiveBytes(),
                                disk.getSequence(),
                                disk.getReason(),
                                disk.getObeyedRevision(),
                                RepairReport.fromMessage(disk.getRepair()),
                                MemberBytes.fromMessage(disk.getMembers()),
                                disk.getAccessMicros(),
                                DiskClass.fromStored(disk.getDiskClass()),
                                new Backing(disk.getDrive(), ""))),
                m.getMillis(),
                new KnownVersions(
                        Math.max(KnownVersions.FIRST, m.getOldestVersion()),
                        Math.max(KnownVersions.FIRST, m.getNewestVersion())),
                m.hasSelf() ? Optional.of(Node.fromMessage(m.getSelf())) : Optional.empty(),
                m.getAwaitsRecovery());
    }
}
