package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.gateway.api.iam.query.QueryClient;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The changes of identities that need approval, and those that never do. */
final class OperatorChangesTest extends OperatorsFixture {

    private static final String DENIAL = "{'document':{'Statement':{'Effect':'Deny','Action':'*','Resource':'*'}}}";

    @Test
    void noOperatorIsTakenOverOrShutOutWithoutApproval() {
        call("PUT accounts/root/users/bob/password {'password':'his password'}");
        call("PUT accounts/root/password {'password':'its password'}");
        grant("root", "bob", "{'Effect':'Allow','Action':'s3:*','Resource':'*'}");
        call("POST accounts/root/groups {'name':'staff'}");
        call("POST accounts/root/policies {'name':'shared','document':" + READ + "}");
        call("PUT accounts/root/groups/staff/policies/shared");
        call("PUT accounts/root/groups/staff/members/bob");
        user("root", "cay", "none");
        Key limited = key("'account':'root','user':'bob','expires':'9d'");
        requireApprovals();
        group.forgetCalls();

        Stream.of(
                        "PUT accounts/root/users/cay/operator {'role':'read-only'}",
                        "PUT accounts/root/users/bob/operator {'role':'none'}",
                        "PUT accounts/root/users/ann/operator {'role':'none'}",
                        "POST accounts/root/users/bob/disable",
                        "DELETE accounts/root/users/bob?force=true",
                        "POST accounts/root/users/bob/revoke-sessions",
                        "PUT accounts/root/users/bob/password {'password':'her password'}",
                        "DELETE accounts/root/users/bob/password",
                        "PUT accounts/root/users/ann/password {'password':'her password'}",
                        "PUT accounts/root/password {'password':'her password'}",
                        "DELETE accounts/root/password",
                        "PUT accounts/root/users/ann/inline-policies/none " + DENIAL,
                        "PUT accounts/root/policies/of-bob " + DENIAL,
                        "PUT accounts/root/policies/shared " + DENIAL,
                        "PUT accounts/root/groups/staff/inline-policies/none " + DENIAL,
                        "PUT accounts/root/groups/staff/members/ann",
                        "PUT accounts/root/users/bob/boundary/shared",
                        "POST keys {'account':'root','user':'bob'}",
                        "POST keys {'account':'root','user':'ann'}",
                        "POST keys/" + bob.id() + "/rotate {}",
                        "POST keys/" + bob.id() + "/disable",
                        "PATCH keys/" + bob.id() + " {'expires':'1s'}",
                        "DELETE keys/" + bob.id(),
                        "POST keys/ROOT/disable",
                        "PATCH keys/" + limited.id() + " {'expires':''}",
                        "DELETE accounts/lab?force=true",
                        "POST directory/rebind {'all':true}")
                .forEach(this::ask);

        assertThat(group.commands())
                .allMatch(command -> command instanceof ClusterCommand.SetDocument set
                        && set.name().equals(ValueNames.APPROVALS));
    }

    @Test
    void theAnswerToALeakAndTheCareOfOrdinaryUsersAreNeverDelayed() {
        Key spare = key("'account':'root','user':'ann'");
        Key spareOfRoot = key("'account':'root'");
        requireApprovals();
        for (Key leaked : List.of(
                spare,
                user("root", "cay", "none"),
                user("lab", "dean", "tenant-admin"),
                key("'account':'lab'"),
                key("'account':'root','policy':" + READ))) {
            call("POST keys/" + leaked.id() + "/disable");
            assertThat(as(leaked, "GET whoami").status()).isEqualTo(403);
            call("DELETE keys/" + leaked.id());
        }
        done(as(spareOfRoot, "POST keys/ROOT/disable"));
        grant("root", "cay", "{'Effect':'Allow','Action':'s3:*','Resource':'*'}");
        call("PUT accounts/root/policies/of-cay " + DENIAL);
        call("POST accounts/root/users/cay/disable");
        call("POST accounts/root/users/ann/revoke-sessions");
        assertThat(all("approvals", "id")).isEmpty();
    }

    @Test
    void theKeyOfAPairingIsNotTheRootsOwn() throws Exception {
        String key = accounts.createKey(ROOT, AccessKey.PAIR_KEY).accessKey();
        requireApprovals();
        assertThat(stateOf(idIn(as(ROOT_KEY, "DELETE keys/" + key)))).isEqualTo("PENDING");
    }

    @Test
    void theApprovalOfANewOperatorEndsWhenItsCredentialsChange() {
        Key cay = user("root", "cay", "none");
        requireApprovals();
        String promotion = "PUT accounts/root/users/cay/operator {'role':'full'}";
        for (String change : List.of(
                "PUT accounts/root/users/cay/password {'password':'known to ann'}",
                "POST keys/" + cay.id() + "/rotate {}",
                "POST keys {'account':'root','user':'cay'}")) {
            String id = ask(promotion);
            approve(bob, id);
            call(change);
            assertThat(ask(promotion)).as(change).isNotEqualTo(id);
        }
        approve(bob, ask(promotion));
        TotpSecret seed =
                new TotpSecret(call("POST second-factor?user=cay").path("seed").asString());
        call("POST second-factor/enable?user=cay {'code':'" + seed.code(now / TotpSecret.STEP_MILLIS) + "'}");
        approve(bob, ask(promotion));
        call(promotion);
    }

    @Test
    void iamAsksForTheSameApproval() {
        requireApprovals();
        QueryClient iam = new QueryClient(gateway.s3(), clock, "iam");
        QueryClient.Key key = new QueryClient.Key(ann.id(), ann.secret());
        idIn(iam.call(key, "CreateOpenIDConnectProvider", "Url", "https://id.example.test"));
        String id = idIn(iam.call(key, "CreateLoginProfile", "UserName", "bob", "Password", "his password"));
        assertThat(call("GET approvals/" + id).path("arguments"))
                .hasToString("{\"Password\":\"[hidden]\",\"UserName\":\"bob\"}");
        approve(bob, id);
        idIn(iam.call(key, "CreateLoginProfile", "UserName", "bob", "Password", "her password"));
        assertThat(iam.call(key, "CreateLoginProfile", "UserName", "bob", "Password", "his password")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void theApprovalOfANewPermissionEndsWhenItsPolicyChanges() {
        call("POST accounts/root/groups {'name':'staff'}");
        call("POST accounts/root/groups {'name':'team'}");
        call("PUT accounts/root/groups/team/members/bob");
        call("POST accounts/root/policies {'name':'shared','document':" + READ + "}");
        call("PUT accounts/root/groups/staff/policies/shared");
        requireApprovals();
        List<String> changes = List.of(
                "PUT accounts/root/users/bob/policies/shared",
                "PUT accounts/root/groups/staff/members/bob",
                "PUT accounts/root/groups/team/policies/shared");
        changes.forEach(change -> approve(bob, ask(change)));

        call("PUT accounts/root/policies/shared " + DENIAL);

        assertThat(changes)
                .allSatisfy(change -> assertThat(stateOf(ask(change))).isEqualTo("PENDING"));
    }
}
