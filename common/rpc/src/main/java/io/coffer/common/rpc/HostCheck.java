package io.coffer.common.rpc;

import com.google.protobuf.ByteString;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.proto.rpc.JoinMessages.CheckHostResponse;
import java.util.List;
import java.util.Optional;

/**
 * A cluster's answer to a host that prepares to join. The addresses are those of nodes that are up.
 *
 * @param nowMillis the cluster's time
 * @param needsMetaserver whether the host would get a metaserver now
 * @param unreachable the reason for each of the host's ports that the metaserver could not reach
 * @param diskClasses the default class and those of the disks; none during a recovery
 */
public record HostCheck(
        long nowMillis,
        boolean needsMetaserver,
        List<HostPort> metaservers,
        List<HostPort> raftAddresses,
        List<HostPort> dataservers,
        List<String> unreachable,
        List<String> sharedAddresses,
        String sharedName,
        List<DiskClass> diskClasses,
        Return back) {

    /**
     * The cluster's answer to a {@link HostPast}.
     *
     * @param recovering whether {@code coffer recover} answers
     * @param name that of the absent host whose place this one takes; empty if there is none
     * @param dataserver that host's dataserver, if this host can go on as that node
     * @param settings those of that host
     * @param forgotten whether the host's first node must join again, as after a recovery
     * @param refused the nodes that the host must not obey, such as the former metaservers
     */
    public record Return(
            ClusterId cluster,
            boolean recovering,
            String name,
            String location,
            Optional<NodeId> dataserver,
            HostConfigurations settings,
            boolean forgotten,
            List<NodeId> refused) {}

    public CheckHostResponse toMessage() {
        CheckHostResponse.Builder m = CheckHostResponse.newBuilder()
                .setCluster(IdCodec.encode(back.cluster.value()))
                .setRecovering(back.recovering)
                .setFormerName(back.name)
                .setFormerLocation(back.location)
                .setSettings(ByteString.copyFrom(back.settings.encode()))
                .setForgotten(back.forgotten)
                .addAllRefused(Messages.map(back.refused, IdCodec::encode));
        back.dataserver.ifPresent(id -> m.setDataserver(IdCodec.encode(id)));
        return m.setNowMillis(nowMillis)
                .setNeedsMetaserver(needsMetaserver)
                .addAllMetaservers(Messages.map(metaservers, HostPort::toString))
                .addAllRaftAddresses(Messages.map(raftAddresses, HostPort::toString))
                .addAllDataservers(Messages.map(dataservers, HostPort::toString))
                .addAllUnreachable(unreachable)
                .addAllSharedAddresses(sharedAddresses)
                .setSharedName(sharedName)
                .addAllDiskClasses(Messages.map(diskClasses, DiskClass::name))
                .build();
    }

    static HostCheck fromMessage(CheckHostResponse m) {
        return new HostCheck(
                m.getNowMillis(),
                m.getNeedsMetaserver(),
                Messages.map(m.getMetaserversList(), HostPort::parse),
                Messages.map(m.getRaftAddressesList(), HostPort::parse),
                Messages.map(m.getDataserversList(), HostPort::parse),
                List.copyOf(m.getUnreachableList()),
                List.copyOf(m.getSharedAddressesList()),
                m.getSharedName(),
                Messages.map(m.getDiskClassesList(), DiskClass::new),
                new Return(
                        IdCodec.cluster(m.getCluster()),
                        m.getRecovering(),
                        m.getFormerName(),
                        m.getFormerLocation(),
                        m.hasDataserver() ? Optional.of(IdCodec.node(m.getDataserver())) : Optional.empty(),
                        HostConfigurations.decode(m.getSettings().asReadOnlyByteBuffer()),
                        m.getForgotten(),
                        Messages.map(m.getRefusedList(), IdCodec::node)));
    }
}
