package io.coffer.metaserver.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.rpc.HostPast;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FormerHostTest {
    private static final Node ABSENT = new Node(
            new NodeId(new UUID(1, 1)),
            Node.Role.DATASERVER,
            "store-1-dataserver",
            "a/b/store-1",
            "h:1",
            "",
            Node.State.DOWN,
            false);
    private static final ClusterMap MAP = ClusterMap.of(
            1,
            List.of(ABSENT),
            IntStream.range(0, 4)
                    .mapToObj(i ->
                            new Disk(new DiskId(new UUID(2, i)), ABSENT.id(), "/" + i, Disk.State.HEALTHY, 1000, 1000))
                    .toList(),
            List.of());

    private static Optional<FormerHost> find(String name, int disks) {
        HostPast past = new HostPast(Collections.nCopies(disks, ABSENT.id()), List.of());
        return FormerHost.find(MAP, new HostAdmission.Host("", ByteBuffer.allocate(0), name, past), _ -> true);
    }

    @Test
    void aHostIsOfferedAnotherNameOnlyWithMostOfItsDisks() {
        assertThat(find("store-9", 2)).isEmpty();
        assertThat(find("store-9", 3)).map(FormerHost::name).hasValue("store-1");
    }

    @Test
    void aHostWithTheFormerNameRemainsTheSameDataserver() {
        assertThat(find("store-1", 1).flatMap(FormerHost::dataserver)).hasValue(ABSENT.id());
    }
}
