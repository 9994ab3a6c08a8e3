package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.backup.job.BackupJob;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.common.seal.ClusterKey;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No new version of the cluster key gets into a backup whose key or passphrase is older than that version. */
final class BackupRenewalRoutesTest extends ActsFixture {
    private static final String KNOWN = "{'location':'/old','key':'YSBsZW5ndGh5IHNlY3JldA==','every':'1h','last':3}";
    private static final String FRESH =
            "{'location':'/new','key':'YW5vdGhlciBsb25nIHNlY3JldA==','every':'1h','last':3}";

    private final Node writer = new Node(
            new NodeId(UUID.randomUUID()), Node.Role.METASERVER, "meta", "s/r/h", "h:1", "h:2", Node.State.UP, false);
    private final RecoveryKey saved = RecoveryKey.make(new SecureRandom());

    @BeforeEach
    void beACluster() throws Exception {
        authority = Optional.of(new TestAuthority().authority().certificate());
        group.given().node(writer);
    }

    private void addVersion() {
        clusterKey.set(
                clusterKey.get().with(ClusterKey.make(new SecureRandom())).sealingWithNewest());
    }

    private void reach(RenewalStep step) throws Exception {
        Renewal renewal =
                new Renewal(new UUID(1, 1), Renewal.Scope.CLUSTER, writer.id(), "h:1", List.of(), step, "", 1, 1, 0);
        var _ = Renewal.stored(TimedCalls.of(group, clock::millis, random, Duration.ofMinutes(1)))
                .update(_ -> Optional.of(renewal));
    }

    private Bound<RecoveryKeys> keys() throws BackupException {
        return gateway.diskBackups().boundKeys().orElseThrow();
    }

    @Test
    void nobodyOrdersABackupOrGetsAKeyWhileStolenCredentialsMayWork() throws Exception {
        List<String> calls = List.of(
                "POST backup " + KNOWN,
                "PUT backup/schedule " + KNOWN,
                "POST backup/schedule/run",
                "POST recovery-key");
        for (RenewalStep step : List.of(RenewalStep.TRUST, RenewalStep.CREDENTIALS)) {
            reach(step);
            calls.forEach(one -> refused(send(one), 409, "RenewalRunning"));
        }
        reach(RenewalStep.MASTER_KEYS);
        call("PUT backup/schedule " + KNOWN);
        call("POST recovery-key");

        addVersion();
        reach(RenewalStep.PREPARED);
        calls.forEach(one -> refused(send(one), 409, "RenewalRunning"));
    }

    @Test
    void onlyTheRenewalBindsARecoveryKeyToTheNewVersion() throws Exception {
        call("POST recovery-key");
        Bound<RecoveryKeys> before = keys();
        assertThat(before.clusterKey()).contains(clusterKey.get());

        addVersion();
        assertThat(before.clusterKey()).as("a run that began earlier").isEmpty();
        assertThat(gateway.diskBackups().confirmKey(gateway.diskBackups().offerKey()))
                .isTrue();
        assertThat(keys().isPaused()).as("a request that began earlier").isTrue();

        gateway.diskBackups().renewKey(Optional.of(saved));
        RecoveryKeys renewed = keys().value();
        assertThat(keys().clusterKey()).contains(clusterKey.get());
        assertThat(renewed).isEqualTo(new RecoveryKeys(renewed.generation(), saved, true, false, Optional.empty(), 0));
        assertThat(renewed.generation()).isGreaterThan(before.value().generation());

        now += 1000;
        gateway.diskBackups().renewKey(Optional.of(saved));
        assertThat(keys().value()).isEqualTo(renewed);
        addVersion();
        assertThat(keys().isPaused()).isTrue();
    }

    @Test
    void aBackupThatIsOffStaysOffAndADamagedKeyIsReplaced() throws Exception {
        addVersion();
        gateway.diskBackups().renewKey(Optional.of(saved));
        assertThat(gateway.diskBackups().keys()).isEmpty();

        var _ = NamedValue.ofBytes(
                        TimedCalls.of(group, clock::millis, random, Duration.ofMinutes(1)), ValueNames.RECOVERY_KEYS)
                .update(_ -> ByteBuffer.allocate(50));
        gateway.diskBackups().renewKey(Optional.empty());
        assertThat(keys().value().shown()).isFalse();

        clusterKey.set(clusterKey.get().with(ClusterKey.make(new SecureRandom())));
        assertThatThrownBy(() -> gateway.diskBackups().renewKey(Optional.of(saved)))
                .hasMessageContaining("not in use yet");
    }

    @Test
    void theOutsideBackupsStopWithAnAlarmAndTheirPassphraseIsRefused() throws Exception {
        call("PUT backup/schedule " + KNOWN);
        call("POST backup/schedule/run");
        addVersion();
        assertThat(backups.report(1, BackupJob.Progress.running(1, 2))).isTrue();
        assertThat(backups.boundAgenda().orElseThrow().isPaused()).isTrue();

        backups.stopForRenewal();
        backups.stopForRenewal();
        assertThat(backups.report(1, BackupJob.Progress.running(2, 2))).isFalse();
        refused(send("GET backup/schedule"), 404, "NoSuchSchedule");
        assertThat(call("GET health").path("alarms").toString())
                .contains("outside backups have stopped", "a new passphrase");

        // The same passphrase, with a line end.
        assertThat(send("PUT backup/schedule "
                                + FRESH.replace("YW5vdGhlciBsb25nIHNlY3JldA==", "YSBsZW5ndGh5IHNlY3JldAo="))
                        .text())
                .contains("an intruder may know it");
        call("PUT backup/schedule " + FRESH);
        assertThat(backups.boundAgenda().orElseThrow().isPaused()).isFalse();
        assertThat(backups.health().isStopped()).isFalse();
    }

    @Test
    void aStoreWithoutOutsideBackupsGetsNoAlarm() throws Exception {
        addVersion();
        backups.stopForRenewal();
        assertThat(backups.health().problem()).isEmpty();
    }
}
