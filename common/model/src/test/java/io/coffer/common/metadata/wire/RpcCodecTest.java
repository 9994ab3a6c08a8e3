package io.coffer.common.metadata.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.proto.rpc.MetadataMessages.HeartbeatRequest;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class RpcCodecTest {
    private final HeartbeatRequest heartbeat = RpcCodec.encode(new Heartbeat(new NodeId(new UUID(1, 1)), List.of(), 0));

    @Test
    void aHeartbeatCarriesTheVersionsOfItsProgram() {
        assertThat(RpcCodec.decode(heartbeat).versions()).isEqualTo(KnownVersions.OWN);
    }

    @Test
    void aHeartbeatWithoutVersionsKnowsOnlyTheFirst() {
        HeartbeatRequest silent =
                heartbeat.toBuilder().clearOldestVersion().clearNewestVersion().build();

        assertThat(RpcCodec.decode(silent).versions())
                .isEqualTo(new KnownVersions(KnownVersions.FIRST, KnownVersions.FIRST));
    }
}
