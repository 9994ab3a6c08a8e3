package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Signing in with a device, and changing devices. */
@Tag(Suite.FEATURES)
final class SecondFactorTest extends FactorFixture {
    private static final String APPROVAL = "ApprovalRequired";

    @Test
    @Tag(Suite.CI)
    void aSignInNeedsAnUnusedCodeAndLogsNone() {
        for (String proof : List.of(ANN, "'accessKey':'%s','secretKey':'%s'".formatted(ann.id(), ann.secret()))) {
            cookie = "";
            refused(signIn(proof), 403, NEEDED);
            refused(signIn(proof + ",'lostDevice':true"), 403, NEEDED);
            assertThat(cookie).isEmpty();
            String code = next(seed);
            assertThat(signIn(proof + and(code)).status()).isEqualTo(200);
            done(keepCookie(send("POST session/renew")));
            assertThat(hasPassed()).isTrue();
            refused(signIn(proof + and(code)), 403, WRONG);
            assertThat(events.toString())
                    .doesNotContain("=" + code, seed.base32(), passed.secret())
                    .doesNotContain(recovery);
        }
    }

    @Test
    void aRecoveryCodeGetsPastBothPauses() {
        for (int i = 0; i < 10; i++) {
            refused(signIn(ANN + and("000000")), 403, WRONG);
        }
        refused(signIn(ANN + and(next(seed))), 429, "TooManyTries");
        for (int i = 0; i < 10; i++) {
            refused(signIn(ANN.replace("first", "wrong") + and(recovery.getFirst())), 403, "AccessDenied");
        }
        refused(signIn(ANN + and("no-recovery-code")), 403, "AccessDenied");
        assertThat(signIn(ANN + and(recovery.getFirst())).status()).isEqualTo(200);
        assertThat(call("GET second-factor").get("recoveryCodesLeft").asInt()).isEqualTo(9);
    }

    @Test
    void aBrowserPassesByEnrollingOrByALaterCode() {
        signIn("'accessKey':'ROOT','secretKey':'root-secret'");
        String before = cookie;
        TotpSecret device = propose("");
        keepCookie(send(enable("", device)));
        assertThat(hasPassed()).isTrue();
        cookie = before;
        assertThat(hasPassed()).isFalse();
        refused(send("POST session/second-factor " + only(device.code(now / TotpSecret.STEP_MILLIS))), 403, WRONG);
        keepCookie(send("POST session/second-factor " + only(next(device))));
        assertThat(hasPassed()).isTrue();
    }

    @Test
    @Tag(Suite.CI)
    void aPassedSessionIsNoFreshCode() throws RequestException {
        TotpSecret second = propose("");
        List<String> changes = List.of(enable("", second), "POST second-factor/recovery-codes", "DELETE second-factor");
        changes.forEach(change -> refused(send(change), 403, NEEDED));
        require(true);
        changes.forEach(change -> refused(send(change), 403, APPROVAL));
        use(ann);
        propose("");
        use(passed);
        call(enable("", second).replace("}", and(recovery.getFirst()) + "}"));
        refused(send("DELETE second-factor " + only(recovery.getLast())), 403, WRONG);
        call("POST second-factor/recovery-codes " + only(next(second)));
        call("DELETE second-factor " + only(next(second)));
        assertThat(call("GET second-factor").get("enrolled").asBoolean()).isFalse();
    }

    @Test
    void aPasswordChangesAtOnceWithACode() throws RequestException {
        require(true);
        signIn(ANN + and(next(seed)));
        String change = "PUT password {'oldPassword':'first-password','password':'second-password'";
        refused(send(change + "}"), 403, NEEDED);
        done(keepCookie(send(change + and(next(seed)) + "}")));
        assertThat(hasPassed()).isTrue();
    }

    @Test
    void anApprovalHoldsForOneSeedAndAnyOfItsCodes() throws RequestException {
        Key bob = user("root", "bob", "full");
        TotpSecret ofBob = propose("?user=bob");
        assertThat(call(enable("?user=bob", ofBob)).hasNonNull("session")).isFalse();
        List<Key> approvers = List.of(
                passed,
                session(
                        bob,
                        "GetSessionToken&SerialNumber=" + SERIAL.replace("ann", "bob") + "&TokenCode=" + next(ofBob)));
        require(false);
        use(ROOT_KEY);
        assertThat(send("POST second-factor").text()).contains(NEEDED, "a full operator", "locks.rescue-key");
        identities.safeguards().replace(identities.safeguards().rule(), new SafeguardRule(true, true, true, 0), "test");
        refused(send("DELETE second-factor?user=ann"), 403, NEEDED);
        approve(send(enable("", propose(""))), approvers);
        TotpSecret other = propose("");
        approve(send(enable("", other)), approvers);
        assertThat(call(enable("", other)).get("recoveryCodes")).hasSize(10);
        use(passed);
        refused(send("DELETE second-factor?user=bob " + only(next(seed))), 403, APPROVAL);
    }

    private void approve(FakeExchange asked, List<Key> approvers) {
        refused(asked, 403, APPROVAL);
        for (Key approver : approvers) {
            use(approver);
            call("POST approvals/" + asked.text().replaceFirst(".*become request (\\w+).*", "$1") + "/approve");
        }
        use(ROOT_KEY);
    }

    @Test
    @Tag(Suite.CI)
    void aLoneOperatorReplacesALostDeviceByWaiting() throws Exception {
        require(true);
        refused(signIn(ANN + ",'lostDevice':true"), 403, APPROVAL);
        assertThat(cookie).isEmpty();
        letRequestsMature();
        assertThat(signIn(ANN + ",'lostDevice':true").status()).isEqualTo(200);
        assertThat(hasPassed()).isFalse();
        TotpSecret device = propose("");
        refused(send(enable("", device)), 403, APPROVAL);
        letRequestsMature();
        keepCookie(send(enable("", device)));
        assertThat(hasPassed()).isTrue();
    }

    private void letRequestsMature() {
        now += 120_000;
    }

    @Test
    @Tag(Suite.CI)
    void limitedKeysLeaveTheDeviceOfAnOperatorAlone() throws RequestException {
        for (Key limited :
                List.of(key("'account':'root','expires':'1d'"), key("'account':'root','user':'ann','expires':'1d'"))) {
            use(limited);
            refused(send("DELETE second-factor?user=ann " + only(next(seed))), 403, "AccessDenied");
            refused(send("POST second-factor"), 403, "AccessDenied");
            assertThat(outcome(iam(limited, "DeactivateMFADevice&UserName=ann&SerialNumber=" + SERIAL)))
                    .isEqualTo("AccessDenied");
        }
    }

    @Test
    void iamAssignsADeviceToOneHolder() throws RequestException {
        String create = "CreateVirtualMFADevice&VirtualMFADeviceName=phone";
        FakeExchange made = iam(ROOT_KEY, create);
        TotpSecret device = new TotpSecret(
                new String(Base64.getDecoder().decode(element(made, "Base32StringSeed")), StandardCharsets.US_ASCII));
        String serial = "&SerialNumber=" + element(made, "SerialNumber");
        String enable = "EnableMFADevice" + serial + "&AuthenticationCode1=" + next(device) + "&AuthenticationCode2="
                + next(device);
        assertThat(iam(ann, "ListVirtualMFADevices&AssignmentStatus=Unassigned").text())
                .contains("mfa/phone")
                .doesNotContain(SERIAL);
        List<String> outcomes = new ArrayList<>();
        for (String query : List.of(
                create,
                enable + "0",
                enable + "&UserName=ann",
                enable,
                enable + "&UserName=ann",
                "DeleteVirtualMFADevice" + serial,
                "DeactivateMFADevice" + serial)) {
            outcomes.add(outcome(iam(ROOT_KEY, query)));
        }
        assertThat(outcomes)
                .containsExactly(
                        "EntityAlreadyExists",
                        WRONG,
                        "LimitExceeded",
                        "ok",
                        "EntityAlreadyExists",
                        "DeleteConflict",
                        NEEDED);
        assertThat(iam(ann, "ListVirtualMFADevices").text())
                .containsOnlyOnce("mfa/phone")
                .contains(SERIAL);
        assertThat(iam(ann, "GetAccountSummary").text())
                .contains("MFADevicesInUse</key><value>2<", "AccountMFAEnabled</key><value>1<");
        assertThat(outcome(sts(ann, "GetSessionToken" + serial + "&TokenCode=" + next(device))))
                .isEqualTo(WRONG);
        assertThat(outcome(iam(
                        session(ROOT_KEY, "GetSessionToken" + serial + "&TokenCode=" + next(device)),
                        "DeactivateMFADevice" + serial)))
                .isEqualTo("ok");
    }

    @Test
    void usersWithoutADeviceCostIamNoQueries() throws RequestException {
        for (String name : List.of("abe", "bea", "Cay", "dan")) {
            call("POST accounts/root/users {'name':'" + name + "'}");
        }
        call(enable("?user=Cay", propose("?user=Cay")));
        int before = group.calls(ClusterQuery.GetDocument.class).size();
        assertThat(iam(ann, "GetAccountSummary").text()).contains("MFADevicesInUse</key><value>2<");
        String list = "ListVirtualMFADevices&AssignmentStatus=Assigned&MaxItems=1";
        FakeExchange first = iam(ann, list);
        assertThat(first.text()).contains("mfa/ann").doesNotContain("mfa/Cay");
        assertThat(iam(ann, list + "&Marker=" + element(first, "Marker")).text())
                .contains("mfa/Cay", "<IsTruncated>false");
        String bea = identities.entities().require(User.class, ROOT, "bea").id();
        assertThat(group.calls(ClusterQuery.GetDocument.class).stream().skip(before))
                .doesNotContain(new ClusterQuery.GetDocument(ValueNames.SECOND_FACTOR + bea));
    }

    @Test
    void aRequestOfASessionNamesTheKeyBehindIt() throws RequestException {
        require(true);
        refused(run("PATCH", "/v1/safeguards", "{\"approvals\":false}"), 403, "ApprovalRequired");
        assertThat(call("GET approvals").at("/items/0/accessKey").asString()).isEqualTo(ann.id());
    }

    @Test
    void devicesAreSealedAndGoWithTheirHolders() throws RequestException {
        use(ROOT_KEY);
        call(enable("?account=shop", propose("?account=shop")));
        List<String> holders = List.of(
                idOf("shop").value(),
                identities.entities().require(User.class, ROOT, "ann").id());
        for (String holder : holders) {
            assertThat(stored(holder))
                    .contains("ACTIVE")
                    .doesNotContain(seed.base32())
                    .doesNotContain(recovery);
        }
        call("DELETE accounts/shop");
        call("DELETE accounts/root/users/ann?force=true");
        for (String holder : holders) {
            assertThat(stored(holder)).isEmpty();
        }
    }

    private String stored(String holder) throws RequestException {
        return NamedValue.ofText(metadata, ValueNames.SECOND_FACTOR + holder)
                .read()
                .value();
    }

    private boolean hasPassed() {
        return call("GET session").at("/secondFactor/passed").asBoolean();
    }

    private static String and(String code) {
        return ",'oneTimeCode':'" + code + "'";
    }

    private static String only(String code) {
        return "{'oneTimeCode':'" + code + "'}";
    }

    @Test
    void aSessionCannotTakeAwayTheOnlyWayInOfItsOwner() throws RequestException {
        call("DELETE accounts/root/users/ann/password");
        use(ROOT_KEY);
        JsonNode ofRoot = call(enable("", propose(""))).get("session");
        require(true);

        use(new Key(
                keyOf(ofRoot).id(),
                keyOf(ofRoot).secret(),
                ofRoot.get("sessionToken").asString()));
        refused(send("POST keys/ROOT/disable"), 403, "ApprovalRequired");

        use(session(ann, "GetSessionToken" + withCode()));
        Key next = key("'account':'root','user':'ann'");
        refused(send("POST keys/" + ann.id() + "/rotate {}"), 403, "ApprovalRequired");
        refused(send("DELETE keys/" + ann.id()), 403, "ApprovalRequired");

        use(session(next, "GetSessionToken" + withCode()));
        done(send("DELETE keys/" + ann.id()));
    }
}
