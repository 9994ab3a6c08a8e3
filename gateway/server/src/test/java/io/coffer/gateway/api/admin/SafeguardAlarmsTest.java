package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.trace.Work;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.access.safeguard.Weakenings;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.feature.health.AlarmKind;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SafeguardAlarmsTest extends AdminFixture {
    private static final long MINUTE = 60_000;

    @BeforeEach
    void switchOn() {
        ok("PATCH", "/v1/safeguards", "{\"alarms\":true}");
    }

    private List<String> alarms(AlarmKind kind) throws Exception {
        return health.check().verdict().causes().stream()
                .filter(one -> one.kind() == kind)
                .map(one -> one.problem() + " " + one.remedy())
                .toList();
    }

    private List<String> weakened() throws Exception {
        return alarms(AlarmKind.PROTECTION_WEAKENED);
    }

    private void act(Act act, String subject, int status) throws Exception {
        now++;
        try (Work.Scope _ = new Work(Long.toString(now), null).enter()) {
            ActCheck check = identities.safeguards().beginUnapprovable(Identity.ANONYMOUS);
            check.protect(act, subject);
            if (status != 200) {
                check.failed(status);
            }
        }
    }

    @Test
    void aRequestHasAnAlarmWhileItIsOpenOrNew() throws Exception {
        ok("PATCH", "/v1/safeguards", "{\"approvals\":true}");
        refused(run("PATCH", "/v1/safeguards", "{\"approvals\":false}"), 403, "ApprovalRequired");
        String id = ok("GET", "/v1/approvals", "").at("/items/0/id").asString();
        assertThat(alarms(AlarmKind.APPROVAL_WAITING))
                .singleElement()
                .asString()
                .contains(
                        ":root has asked",
                        "to change the safeguards",
                        "can run from 2023-11-17",
                        "approval veto " + id + "' and replace the key "
                                + ok("GET", "/v1/whoami", "").get("accessKey").asString());
        ok("POST", "/v1/approvals/" + id + "/veto", "");
        assertThat(alarms(AlarmKind.APPROVAL_WAITING))
                .singleElement()
                .asString()
                .contains("was vetoed");

        refused(run("PATCH", "/v1/safeguards", "{\"approvals\":false}"), 403, "ApprovalRequired");
        now += 6 * MINUTE;
        assertThat(alarms(AlarmKind.APPROVAL_WAITING))
                .singleElement()
                .asString()
                .doesNotContain(id);
        assertThat(weakened())
                .singleElement()
                .asString()
                .startsWith("This is expected if you have just hardened")
                .contains("approvals are now on", "If it was you, end the alarm", "--request ");
    }

    @Test
    void switchingTheSafeguardsOffRaisesAnAlarmForADay() throws Exception {
        ok("PATCH", "/v1/safeguards", "{\"alarms\":false}");
        now += 1439 * MINUTE;
        assertThat(weakened())
                .singleElement()
                .asString()
                .contains(":root made a call to change the safeguards: alarms off");
        now += MINUTE;
        assertThat(weakened()).isEmpty();
    }

    @Test
    void anAcknowledgementLeavesTimeForTheMessagesAndCoversNoLaterAct() throws Exception {
        refused(run("POST", "/v1/safeguards/acknowledge", ""), 404, "NoSuchAlarm");
        act(Act.LIFT_HOLD, "earlier", 200);
        assertThat(ok("POST", "/v1/safeguards/acknowledge", "").get("alarms").asInt())
                .isOne();
        act(Act.LIFT_HOLD, "later", 200);
        now += 29 * MINUTE;
        assertThat(weakened()).hasSize(2);
        assertThat(weakened().getFirst())
                .contains("is acknowledged, and ends by itself at 2023-11-14 22:43 UTC", "earlier", "--request ")
                .doesNotContain("undo it", "alarm acknowledge");
        assertThat(weakened().getLast())
                .contains("undo it", "alarm acknowledge")
                .doesNotContain("is acknowledged");
        now += 2 * MINUTE;
        assertThat(weakened()).singleElement().asString().contains("later");
    }

    @Test
    void refusedCallsDisplaceNothing() throws Exception {
        for (int i = 0; i < 9; i++) {
            now += i == 5 ? 6 * MINUTE : 0;
            act(Act.LIFT_HOLD, "real", i == 0 ? 503 : 200);
        }
        List<String> before = weakened();
        for (int i = 0; i < 50; i++) {
            act(Act.LIFT_HOLD, "refused", 409);
        }
        assertThat(weakened()).hasSize(9).isEqualTo(before);
    }

    @Test
    void aFloodTakesSixWritesAndHidesNoOtherOrLaterAct() throws Exception {
        for (int i = 0; i < 1000; i++) {
            act(Act.LIFT_HOLD, "object " + i, 200);
        }
        assertThat(NamedValue.ofText(metadata, ValueNames.WEAKENINGS).read().revision())
                .isEqualTo(6);
        act(Act.CHANGE_TIER, "tier cold", 200);
        now += 5 * MINUTE;
        act(Act.LIFT_HOLD, "later", 200);
        assertThat(weakened()).hasSize(8).asString().contains("object 0", "are not named", "tier cold", "later");
    }

    @Test
    void theLongestEntriesOfAllActsFit() throws Exception {
        Weakenings weakenings = identities.safeguards().weakenings();
        for (int i = 0; i < 18; i++) {
            now += i % 6 == 0 ? 5 * MINUTE : 0;
            for (Act act : Act.values()) {
                weakenings.add(new Weakenings.Weakening(
                        "%016d".formatted(i), act, "한".repeat(1000), "a".repeat(1000), "0123456789", now));
            }
        }
        assertThat(weakened()).hasSize(11 * Act.values().length);
    }

    @Test
    void storedBytes() throws Exception {
        identities.safeguards().weakenings().add(new Weakenings.Weakening("C", Act.LIFT_HOLD, "s", "ann", "a", now));
        assertThat(NamedValue.ofText(metadata, ValueNames.WEAKENINGS).read().value())
                .isEqualTo("""
{"acts":[{"call":"C","act":"LIFT_HOLD","subject":"s","by":"ann","approval":"a","millis":1700000000000}],"floods":[],"acknowledgedMillis":0}""");
    }
}
