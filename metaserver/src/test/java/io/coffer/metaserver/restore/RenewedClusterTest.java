package io.coffer.metaserver.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.cluster.ClusterRows;
import java.nio.ByteBuffer;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RenewedClusterTest extends RestoreFixture {
    @ParameterizedTest
    @ValueSource(strings = {"verification", "approvals"})
    void aVerificationAndTheRequestsForApprovalAreDiscarded(String name) throws Exception {
        try (TestGroup system = openSystem()) {
            system.tell(new ClusterCommand.SetDocument(name, 0, ByteBuffer.allocate(1)));
        }
        put("lost", extent(COPIES));

        assertThat(restore()).containsExactly("lost");
        assertThat(restored.store(GroupId.SYSTEM).begin().get(ClusterRows.DOCUMENTS, ClusterRows.document(name)))
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"METADATA", "GONE"})
    void theSearchForPlaintextStartsAgainUnlessItHadEnded(PlaintextTraces.Stage stage) throws Exception {
        PlaintextTraces traces = new PlaintextTraces(stage, 1, 2, 3, Set.of());
        try (TestGroup system = openSystem()) {
            system.tell(new ClusterCommand.SetDocument(ValueNames.PLAINTEXT_TRACES, 0, traces.encode()));
        }

        restore();

        assertThat(PlaintextTraces.decode(restored.ask(new ClusterQuery.GetDocument(ValueNames.PLAINTEXT_TRACES))
                        .value()))
                .isEqualTo(stage == PlaintextTraces.Stage.GONE ? traces : PlaintextTraces.NONE);
    }

    @Test
    void noJoinTokenIsRestoredBecauseItMayHaveBeenWithdrawnOrUsedSince() throws Exception {
        try (TestGroup system = openSystem()) {
            system.tell(new ClusterCommand.CreateToken(
                    "line", Node.Role.METASERVER, ByteBuffer.allocate(32), Long.MAX_VALUE, true));
        }

        restore();

        assertThat(restored.store(GroupId.SYSTEM).begin().get(ClusterRows.TOKENS, ClusterRows.token("line")))
                .isNull();
    }
}
