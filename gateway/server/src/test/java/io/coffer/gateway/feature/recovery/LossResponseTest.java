package io.coffer.gateway.feature.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.MemoryGateways.Client;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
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

    private List<String> moments() {
        return listed("").path("moments").valueStream().map(JsonNode::asString).toList();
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
    void aRunningRollbackMayBeRepeatedButACancelledOneMayHideARepair() throws Exception {
        attack(backups);
        String before = listed("").path("before").asString();
        call(operator, order(before));
        RollbackJob job = newJob();
        job.run();
        job.run();
        assertThat(state("")).isEqualTo("needs-rollback");
        call(operator, "DELETE buckets/office/rollback");
        assertThat(call(operator, "GET buckets/office/rollback").path("state").asString())
                .isEqualTo("cancelled");
        assertThat(state("")).isEqualTo("needs-moment");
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
        assertThat(moments()).as("the moment before the repair is not offered").hasSize(1);
        assertThat(advice()).contains("may call for another moment", "'coffer admin bucket timeline office'");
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
        assertThat(state("")).isEqualTo("needs-moment");
        assertThat(moments()).hasSize(2).last().asString().isGreaterThanOrEqualTo(second);
        rollBack(second);
        assertThat(state(second)).isEqualTo("restored");
    }

    @Test
    void theBackupsBetweenTwoAttacksOfOneAlarmAreNotRemovedByDefault() throws Exception {
        rollBack(attack(backups));
        acknowledge();
        backups.ok("PUT", "/office/next", "good");
        gateways.pass(Duration.ofMinutes(10));
        String second = attack(backups);
        assertThat(state("")).isEqualTo("needs-moment");
        assertThat(moments()).hasSize(2).last().asString().isGreaterThanOrEqualTo(second);

        rollBack(second);
        assertThat(listed("").path("acknowledged").asBoolean()).isFalse();
        assertThat(state("")).isEqualTo("needs-moment");
        assertThat(state(second)).isEqualTo("restored");
    }

    @ParameterizedTest
    @ValueSource(strings = {",'key':'file1'", ",'into':'copy'"})
    void aLaterRollbackOfAnotherKindDoesNotMakeTheRepairDueAgain(String kind) throws Exception {
        rollBack(attack(backups));
        backups.ok("PUT", "/office/next", "good");
        String now = moment();
        complete(operator, order(now).replace("}", kind + "}"));
        assertThat(state("")).isEqualTo("needs-moment");
        assertThat(state(now)).isEqualTo("needs-rollback");
    }

    @Test
    void aRepeatedRollbackOfAThiefIsNoRepair() throws Exception {
        String then = moment();
        backups.ok("PUT", "/office/newest", "good");
        rollBack(then);
        rollBack(then);
        assertThat(state("")).isEqualTo("needs-moment");
    }

    @ParameterizedTest
    @CsvSource({"true,1,needs-moment", "false,30,needs-moment", "false,1,restored"})
    void lossesThatTheAlarmDoesNotKnowYetCountToo(boolean byThief, int files, String state) throws Exception {
        String then = attack(backups);
        rollBack(then);
        gateways.pass(Duration.ofMinutes(5));
        IntStream.range(0, files).forEach(i -> (byThief ? backups : lab).ok("DELETE", "/office/file" + i, ""));
        assertThat(state("")).isEqualTo(state);
        acknowledge();
        assertThat(state("")).isEqualTo(state);
        assertThat(state(then)).isEqualTo(state.replace("moment", "rollback"));
    }

    @Test
    void anAcknowledgedAttackDoesNotVanishBehindALaterOne() throws Exception {
        String then = moment();
        IntStream.range(0, FILES).forEach(i -> lab.ok("PUT", "/office/file" + i, "evil"));
        assertThat(alarms("UNUSUAL_LOSSES")).isNotEmpty();
        acknowledge();
        gateways.pass(Duration.ofHours(3));
        attack(backups);
        assertThat(state("")).isEqualTo("needs-moment");
        assertThat(listed(then).path("enabledKeys")).hasSize(2);

        rollBack(moments().getLast());
        assertThat(state("")).isEqualTo("needs-moment");
    }

    @Test
    void anOldOpenAlarmDoesNotChooseTheMomentOfALaterAttack() throws Exception {
        attack(lab);
        IntStream.range(0, FILES).forEach(i -> backups.ok("PUT", "/office/file" + i, "newer"));
        gateways.pass(Duration.ofDays(5));
        attack(backups);
        assertThat(state("")).isEqualTo("needs-moment");
        assertThat(moments()).hasSize(2);
    }

    @Test
    void theAlarmOfARepairAdvisesNoFurtherRollback() throws Exception {
        String then = moment();
        IntStream.range(0, FILES).forEach(i -> backups.ok("PUT", "/office/file" + i, "evil"));
        assertThat(alarms("UNUSUAL_LOSSES")).hasSize(1);
        gateways.pass(Duration.ofHours(5));
        rollBack(then);
        assertThat(alarms("UNUSUAL_LOSSES")).hasSize(2);
        assertThat(advice()).doesNotContain("bucket rollback");
    }

    @ParameterizedTest
    @CsvSource({"3,0", "4,1"})
    void moreKeysThanTheAlarmNamesAreReported(int keys, int others) throws Exception {
        List<Client> thieves = Stream.generate(this::anotherKey).limit(keys).toList();
        IntStream.range(0, FILES).forEach(i -> thieves.get(i % keys).ok("DELETE", "/office/file" + i, ""));
        assertThat(alarms("UNUSUAL_LOSSES")).hasSize(1);
        assertThat(listed("").path("otherSenders")).hasSize(others);
        listed("").path("otherSenders").forEach(key -> call(operator, "POST keys/" + key.asString() + "/disable"));
        assertThat(listed("").path("otherSenders")).isEmpty();
    }

    @Test
    void theSenderOfAForcedDeletionRemainsToBeFound() throws Exception {
        put("good", "file");
        purge();
        assertThat(alarms("UNUSUAL_LOSSES")).hasSize(1);
        assertThat(listed("").path("otherSenders").valueStream().map(JsonNode::asString))
                .containsExactly("(forced deletion)");
    }

    private Client anotherKey() {
        JsonNode key = call(operator, "POST keys {'account':'lab'}");
        return gateways.withKey(
                lab.account,
                key.path("accessKey").asString(),
                key.path("secretKey").asString());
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
