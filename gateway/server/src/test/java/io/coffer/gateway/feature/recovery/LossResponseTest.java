package io.coffer.gateway.feature.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.MemoryGateways.Client;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The route of unusual losses states one state for each bucket, whatever its attacks and rollbacks have been. */
final class LossResponseTest extends RecoveryFixture {
    private static final int FILES = 30;

    private Client backups;

    @BeforeEach
    void makeTarget() {
        backups = target("office", "rclone");
        IntStream.range(0, FILES).forEach(i -> backups.ok("PUT", "/office/file" + i, "good"));
        gateways.pass(Duration.ofHours(3));
    }

    /** Returns a moment just before it. */
    private String attack(Client thief) throws Exception {
        String before = moment();
        IntStream.range(0, FILES).forEach(i -> thief.ok("DELETE", "/office/file" + i, ""));
        assertThat(alarms("UNUSUAL_LOSSES")).isNotEmpty();
        return before;
    }

    private static String order(String to) {
        return "POST buckets/office/rollback {'to':'" + to + "'}";
    }

    private void rollBack(String to) throws Exception {
        moment();
        complete(operator, order(to));
        alarms("UNUSUAL_LOSSES");
    }

    private void acknowledge() {
        call(operator, "POST buckets/office/acknowledge");
    }

    private JsonNode listed(String to) {
        JsonNode items = call(operator, "GET unusual-losses" + (to.isEmpty() ? "" : "?to=" + to))
                .path("items");
        assertThat(items).hasSize(1);
        return items.get(0);
    }

    private String state(String to) {
        return listed(to).path("state").asString();
    }

    private String advice() {
        return String.join(" ", call(operator, "GET health").path("alarms").findValuesAsString("remedy"));
    }

    @Test
    void aRepeatedRollbackLeavesTheBucketRestored() throws Exception {
        String then = attack(backups);
        assertThat(state("")).isEqualTo("needs-rollback");
        rollBack(then);
        assertThat(state("")).isEqualTo("restored");
        rollBack(then);
        assertThat(state("")).isEqualTo("restored");
        assertThat(advice()).doesNotContain("bucket rollback");
        assertThat(state(then)).isEqualTo("restored");
        assertThat(state(moment())).isEqualTo("needs-rollback");
        refused(operator, "GET unusual-losses?to=yesterday", "InvalidArgument");
    }

    @Test
    void aCancelledRollbackOrThatOfAPartNeedsNoChoice() throws Exception {
        attack(backups);
        String before = listed("").path("before").asString();
        complete(operator, order(before).replace("}", ",'key':'file1'}"));
        assertThat(state("")).isEqualTo("needs-rollback");
        assertThat(state(before)).isEqualTo("needs-rollback");

        call(operator, order(before));
        RollbackJob job = newJob();
        job.run();
        job.run();
        call(operator, "DELETE buckets/office/rollback");
        assertThat(call(operator, "GET buckets/office/rollback").path("state").asString())
                .isEqualTo("cancelled");
        assertThat(state("")).isEqualTo("needs-rollback");
    }

    @Test
    void theAlarmOfALateResponseDoesNotLeadBackToTheThiefsData() throws Exception {
        String then = moment();
        backups.ok("PUT", "/office/junk", "x");
        gateways.pass(Duration.ofMinutes(10));
        attack(backups);
        acknowledge();

        gateways.pass(Duration.ofDays(2));
        rollBack(then);
        assertThat(alarms("UNUSUAL_LOSSES")).singleElement().asString().contains("a rollback");
        assertThat(state("")).isEqualTo("needs-moment");
        assertThat(advice()).contains("would undo a rollback", "'coffer admin bucket timeline office'");
        assertThat(state(then)).isEqualTo("restored");
    }

    @Test
    void aRollbackDoesNotRepairItsOwnLosses() throws Exception {
        String then = moment();
        backups.ok("PUT", "/office/newest", "good");
        rollBack(then);
        assertThat(state("")).isEqualTo("needs-moment");
        rollBack(listed("").path("before").asString());
        assertThat(state("")).isEqualTo("restored");
    }

    @Test
    void anEarlierRollbackDoesNotRepairASecondAttack() throws Exception {
        String then = attack(backups);
        rollBack(then);
        gateways.pass(Duration.ofHours(3));
        attack(backups);
        assertThat(alarms("UNUSUAL_LOSSES")).hasSize(2);
        assertThat(state("")).isEqualTo("needs-moment");
        assertThat(state(then)).isEqualTo("needs-rollback");
    }

    @Test
    void aSecondAttackAfterAnAcknowledgedOneHasItsOwnMoment() throws Exception {
        rollBack(attack(backups));
        acknowledge();
        gateways.pass(Duration.ofHours(3));
        String second = attack(backups);
        assertThat(state("")).isEqualTo("needs-rollback");
        rollBack(second);
        assertThat(state("")).isEqualTo("restored");
    }

    @Test
    void theBackupsBetweenTwoAttacksOfOneAlarmAreNotRemovedByDefault() throws Exception {
        rollBack(attack(backups));
        acknowledge();
        backups.ok("PUT", "/office/next", "good");
        gateways.pass(Duration.ofMinutes(10));
        String second = attack(backups);
        assertThat(state("")).isEqualTo("needs-moment");

        rollBack(second);
        assertThat(listed("").path("acknowledged").asBoolean()).isFalse();
        assertThat(state("")).isEqualTo("needs-moment");
        assertThat(state(second)).isEqualTo("restored");
    }

    @Test
    void theKeysAreThoseOfAllLossesSinceTheMoment() throws Exception {
        String first = attack(lab);
        rollBack(first);
        acknowledge();
        gateways.pass(Duration.ofHours(3));
        attack(backups);
        assertThat(listed("").path("enabledKeys")).hasSize(1);
        assertThat(listed(first).path("enabledKeys")).hasSize(2);
    }
}
