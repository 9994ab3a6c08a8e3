package io.coffer.metaserver.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.ExpiryRule;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.backup.job.BackupAgenda;
import io.coffer.common.backup.job.BackupOrder;
import io.coffer.common.backup.job.BackupSchedule;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.cluster.ClusterRows;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RenewedClusterTest extends RestoreFixture {
    @ParameterizedTest
    @ValueSource(strings = {"verification", "approvals"})
    void aVerificationAndTheRequestsForApprovalAreDiscarded(String name) throws Exception {
        try (TestGroup system = openSystem()) {
            system.execute(new ClusterCommand.SetDocument(name, 0, ByteBuffer.allocate(1)));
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
            system.execute(new ClusterCommand.SetDocument(ValueNames.PLAINTEXT_TRACES, 0, traces.encode()));
        }

        restore();

        assertThat(PlaintextTraces.decode(restored.ask(new ClusterQuery.GetDocument(ValueNames.PLAINTEXT_TRACES))
                        .value()))
                .isEqualTo(stage == PlaintextTraces.Stage.GONE ? traces : PlaintextTraces.NONE);
    }

    @Test
    void aRenewalThatHadPausedTheBackupsIsDroppedAndTheBackupOnTheDisksResumes() throws Exception {
        SecureRandom random = new SecureRandom();
        Sealer former = clusterKey.sealer(random);
        BackupSchedule schedule = new BackupSchedule(
                new BackupOrder("/old", "a2V5", false, "", "", "", "", "", "", ""),
                Duration.ofHours(1),
                new ExpiryRule(1, 1),
                1);
        Renewal running = new Renewal(
                new UUID(1, 1),
                Renewal.Scope.CLUSTER,
                new NodeId(new UUID(2, 2)),
                "h:1",
                List.of(),
                RenewalStep.SHARE_KEY,
                "",
                8,
                9,
                7);
        try (TestGroup system = openSystem()) {
            system.execute(new ClusterCommand.SetDocument(ValueNames.RENEWAL, 0, running.encode()));
            system.execute(new ClusterCommand.SetDocument(
                    ValueNames.RECOVERY_KEYS,
                    0,
                    RecoveryKeys.first(RecoveryKey.make(random), 1).seal(former)));
            system.execute(new ClusterCommand.SetDocument(
                    ValueNames.BACKUP_JOBS,
                    0,
                    new BackupAgenda(Optional.empty(), Optional.of(schedule), false, List.of()).seal(former)));
        }
        clusterKey = clusterKey.with(ClusterKey.make(random));

        restore();

        Renewal left = Renewal.decode(value(ValueNames.RENEWAL));
        assertThat(left.step()).isEqualTo(RenewalStep.DONE);
        assertThat(left.secretsRenewedMillis()).isEqualTo(7);
        Sealer newest = clusterKey.sealer(random).newestOnly();
        assertThat(RecoveryKeys.open(value(ValueNames.RECOVERY_KEYS), newest).generation())
                .isGreaterThan(1);
        BackupAgenda agenda = BackupAgenda.open(value(ValueNames.BACKUP_JOBS), newest);
        assertThat(agenda.schedule()).isEmpty();
        assertThat(agenda.stopped()).isTrue();
    }

    private ByteBuffer value(String name) throws Exception {
        return restored.ask(new ClusterQuery.GetDocument(name)).value();
    }

    @Test
    void noJoinTokenIsRestoredBecauseItMayHaveBeenWithdrawnOrUsedSince() throws Exception {
        try (TestGroup system = openSystem()) {
            system.execute(new ClusterCommand.CreateToken(
                    "line", Node.Role.METASERVER, ByteBuffer.allocate(32), Long.MAX_VALUE, true));
        }

        restore();

        assertThat(restored.store(GroupId.SYSTEM).begin().get(ClusterRows.TOKENS, ClusterRows.token("line")))
                .isNull();
    }
}
