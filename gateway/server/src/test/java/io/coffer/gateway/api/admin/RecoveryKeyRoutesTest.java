package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.gateway.access.safeguard.Act;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Creating, confirming and replacing the recovery key. */
final class RecoveryKeyRoutesTest extends ActsFixture {
    @BeforeEach
    void beACluster() throws Exception {
        authority = Optional.of(new TestAuthority().authority().certificate());
    }

    private RecoveryKeys stored() throws BackupException {
        return gateway.diskBackups().keys().orElseThrow();
    }

    private String create() {
        return call("POST recovery-key").path("key").asString();
    }

    private static String confirming(String key) {
        return "POST recovery-key/confirm {'key':'" + key + "'}";
    }

    @Test
    void theKeyOfTheFoundingIsShownOnce() throws Exception {
        gateway.diskBackups().switchOn();
        String founded = stored().key().text();

        JsonNode first = call("POST recovery-key");
        assertThat(first.path("key").asString()).isEqualTo(founded);
        assertThat(first.path("replacement").asBoolean()).isFalse();

        JsonNode second = call("POST recovery-key");
        assertThat(second.path("key").asString()).isNotEqualTo(founded);
        assertThat(second.path("replacement").asBoolean()).isTrue();
    }

    @Test
    void aReplacementTakesEffectOnlyWhenItIsConfirmed() throws Exception {
        String first = create();
        assertThat(call(confirming(first.toLowerCase(Locale.ROOT)))
                        .path("replaced")
                        .asBoolean())
                .isFalse();
        assertThat(stored().confirmed()).isTrue();

        String lost = create();
        String second = create();
        refused(send(confirming(lost)), 400, "InvalidArgument");

        RecoveryKeys waiting = stored();
        refused(send(confirming(first)), 409, "EarlierKey");
        assertThat(stored()).isEqualTo(waiting);
        assertThat(stored().key().text()).isEqualTo(first);
        assertThat(call(confirming(second)).path("replaced").asBoolean()).isTrue();
        assertThat(stored().key().text()).isEqualTo(second);
        refused(send(confirming(first)), 400, "InvalidArgument");
    }

    @Test
    void neitherTheAuditLogNorARefusalRepeatsAKey() throws Exception {
        String foreign = RecoveryKey.make(new SecureRandom()).text();
        refused(send(confirming(foreign)), 400, "InvalidArgument");
        assertThat(gateway.diskBackups().keys()).isEmpty();

        String key = create();
        assertThat(send(confirming(foreign)).text()).contains("neither").doesNotContain("COFFER-");
        assertThat(send(confirming(key + "A")).text())
                .contains("not a recovery key")
                .doesNotContain("COFFER-");
        assertThat(stored().confirmed()).isFalse();
        call(confirming(key));
        assertThat(events.toString())
                .contains("CreateRecoveryKey", "ConfirmRecoveryKey")
                .doesNotContain("COFFER-");
    }

    @Test
    void aReplacementNeedsApprovalAndIsAnnounced() throws Exception {
        call(confirming(create()));
        call("PATCH safeguards {'alarms':true}");
        requireApprovals();
        needsApproval(Act.CHANGE_BACKUPS, "POST recovery-key");
        assertThat(call("GET health").path("alarms"))
                .filteredOn(alarm -> alarm.path("kind").asString().equals("PROTECTION_WEAKENED"))
                .anyMatch(alarm -> alarm.toString().contains("a replacement of the recovery key"));
    }

    @Test
    void aSingleNodeHasNoKey() throws Exception {
        authority = Optional.empty();
        refused(send("POST recovery-key"), 409, "OneProcess");
        assertThat(gateway.diskBackups().keys()).isEmpty();
    }
}
