package io.coffer.common.rpc;

import io.coffer.common.codec.Messages;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.DiskClass;
import io.coffer.proto.rpc.JoinMessages.CheckHostResponse;
import java.util.List;

/**
 * A cluster's answer to a host that prepares to join. The addresses are those of nodes that are up.
 *
 * @param nowMillis the cluster's time
 * @param needsMetaserver whether the host would get a metaserver now
 * @param unreachable the reason for each of the host's ports that the metaserver could not reach
 * @param diskClasses the default class and those of the disks; none if the cluster version has no classes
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
        List<DiskClass> diskClasses) {
    public CheckHostResponse toMessage() {
        return CheckHostResponse.newBuilder()
                .setNowMillis(nowMillis)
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
                Messages.map(m.getDiskClassesList(), DiskClass::new));
    }
}
