package io.coffer.gateway.api.minio;

import static io.coffer.gateway.api.minio.MinioFixture.READ;
import static io.coffer.gateway.api.minio.MinioFixture.policy;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.api.minio.MinioFixture.Client;
import io.coffer.gateway.api.minio.MinioFixture.Reply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every route, called about the user ann by every kind of caller. The actions are those of MinIO's documentation. */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
final class MinioRightsTest {
    @AutoClose
    private final MinioFixture store = new MinioFixture();

    /** @param body sealed if it begins with an exclamation mark */
    record Case(String action, String call, String body) {
        Case(String action, String call) {
            this(action, call, "");
        }

        Reply by(Client client) {
            return body.startsWith("!") ? client.sealed(call, body.substring(1)) : client.call(call, body);
        }
    }

    static List<Case> cases() {
        return List.of(
                new Case("ServerInfo", "GET info"),
                new Case("DataUsageInfo", "GET datausageinfo"),
                new Case("GetBucketQuota", "GET get-bucket-quota?bucket=photos"),
                new Case("SetBucketQuota", "PUT set-bucket-quota?bucket=photos", "{'size':1000}"),
                new Case(
                        "CreateUser",
                        "PUT add-user?accessKey=ann",
                        "!{'secretKey':'another-secret','status':'enabled'}"),
                new Case("DeleteUser", "DELETE remove-user?accessKey=ann"),
                new Case("ListUsers", "GET list-users"),
                new Case("GetUser", "GET user-info?accessKey=ann"),
                new Case("EnableUser", "PUT set-user-status?accessKey=ann&status=enabled"),
                new Case("DisableUser", "PUT set-user-status?accessKey=ann&status=disabled"),
                new Case("RemoveServiceAccount", "POST revoke-tokens/builtin?user=ann&fullRevoke=true"),
                new Case("RemoveServiceAccount", "POST revoke-tokens/ldap?user=lea&fullRevoke=true"),
                new Case("AddUserToGroup", "PUT update-group-members", "{'group':'team','members':['lea']}"),
                new Case(
                        "RemoveUserFromGroup",
                        "PUT update-group-members",
                        "{'group':'team','members':['ann'],'isRemove':true}"),
                new Case("GetGroup", "GET group?group=team"),
                new Case("ListGroups", "GET groups"),
                new Case("EnableGroup", "PUT set-group-status?group=team&status=enabled"),
                new Case("DisableGroup", "PUT set-group-status?group=team&status=disabled"),
                new Case("CreatePolicy", "PUT add-canned-policy?name=photos", policy("Allow", "*")),
                new Case("DeletePolicy", "DELETE remove-canned-policy?name=photos"),
                new Case("ListUserPolicies", "GET list-canned-policies"),
                new Case("GetPolicy", "GET info-canned-policy?name=photos&v=2"),
                new Case(
                        "AttachUserOrGroupPolicy",
                        "PUT set-user-or-group-policy?policyName=readwrite&userOrGroup=ann&isGroup=false"),
                new Case(
                        "UpdatePolicyAssociation",
                        "POST idp/builtin/policy/attach",
                        "!{'user':'ann','policies':['readwrite']}"),
                new Case(
                        "AttachUserOrGroupPolicy",
                        "POST idp/ldap/policy/attach",
                        "!{'user':'lea','policies':['readwrite']}"),
                new Case(
                        "AttachUserOrGroupPolicy",
                        "POST idp/builtin/policy/detach",
                        "!{'user':'ann','policies':['readonly']}"),
                new Case(
                        "UpdatePolicyAssociation",
                        "POST idp/ldap/policy/detach",
                        "!{'user':'lea','policies':['readonly']}"),
                new Case("ListUserPolicies", "GET idp/builtin/policy-entities"),
                new Case("ListUsers", "GET idp/ldap/policy-entities?user=lea"),
                new Case("CreateServiceAccount", "PUT add-service-account", "!{'targetUser':'ann'}"),
                new Case("CreateServiceAccount", "PUT idp/ldap/add-service-account", "!{'targetUser':'lea'}"),
                new Case(
                        "UpdateServiceAccount",
                        "POST update-service-account?accessKey=ann-key",
                        "!{'newStatus':'off'}"),
                new Case("RemoveServiceAccount", "DELETE delete-service-account?accessKey=ann-key"),
                new Case("ListServiceAccounts", "GET info-service-account?accessKey=ann-key"),
                new Case("ListServiceAccounts", "GET info-access-key?accessKey=ann-key"),
                new Case("ListServiceAccounts", "GET list-service-accounts?user=ann"),
                new Case("ListServiceAccounts", "GET list-access-keys-bulk?listType=all&users=ann"),
                new Case("ListServiceAccounts", "GET idp/ldap/list-access-keys-bulk?listType=all&userDNs=lea"));
    }

    @Test
    void everyRouteHasACase() {
        assertThat(cases().stream().map(one -> one.call.replaceAll("\\?.*", "")))
                .containsAll(Routes.all(store.dependencies).stream()
                        // This call needs no action, and MinioQuotaTest checks its answers to limited callers.
                        .filter(route -> !route.path().equals("accountinfo"))
                        .map(route -> route.method() + " " + route.path())
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void onlyTheActionAllowsIt(Case one) throws RefusedException, RequestException {
        populate();
        Client root = store.root;
        root.call("PUT add-canned-policy?name=exact", policy("Allow", one.action))
                .ok();
        root.call("PUT add-canned-policy?name=denial", policy("Deny", "*")).ok();
        Client exact = user("exact", "exact");
        List<Client> refused = List.of(
                store.client(""),
                user("plain"),
                user("storage", "readwrite"),
                user("denied", "consoleAdmin", "denial"),
                key(store.stored("exact").id(), "limited", READ),
                key("", "limited-root", READ));
        List<Object> before = state();

        for (Client client : refused) {
            store.events.clear();
            one.by(client).denied();
            assertThat(store.events)
                    .singleElement()
                    .satisfies(event -> assertThat(event.code()).isEqualTo("AccessDenied"));
        }
        Reply foreign = one.by(store.other);
        if (foreign.status() == 200) {
            boolean sealed = "application/octet-stream"
                    .equals(foreign.exchange().headers().first("Content-Type"));
            assertThat(
                            sealed
                                    ? foreign.unsealed().toString()
                                    : foreign.exchange().text())
                    .doesNotContain("ann", "lea\"", "team", "photos");
        } else {
            assertThat(foreign.code())
                    .matches(
                            "NoSuchBucket|XMinioAdminNoSuch.*|XMinioInvalidIAMCredentials|XMinioIAMServiceAccountNotAllowed");
        }
        assertThat(state()).isEqualTo(before);

        store.events.clear();
        assertThat(one.by(exact).status()).isIn(200, 204);
        assertThat(store.events).hasSize(one.call.startsWith("GET") ? 0 : 1);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theAccountItselfMayDoIt(Case one) throws RequestException {
        populate();
        Case newer = new Case(one.action, one.call.replaceFirst(" ", " /minio/admin/v4/"), one.body);
        assertThat(newer.by(store.root).status()).isIn(200, 204);
    }

    private void populate() throws RequestException {
        store.metadata.given().bucket("photos", MinioFixture.ROOT.id());
        user("ann", "readonly");
        key(store.stored("ann").id(), "ann-key", "");
        user("lea", "readonly");
        store.identities
                .entities()
                .change(Caller.GATEWAY, store.stored("lea"), user -> user.withOrigin("ldap:entryUUID=1"));
        store.root
                .call("PUT update-group-members", "{'group':'team','members':['ann']}")
                .ok();
        store.root.call("PUT add-canned-policy?name=photos", READ).ok();
    }

    /** Users and keys are made by the services, since every sealed call costs the derivation of a key. */
    private Client user(String name, String... policies) throws RequestException {
        Entities entities = store.identities.entities();
        User user = entities.create(
                Caller.GATEWAY, new User(entities.newInfo(EntityKind.USER, MinioFixture.ROOT.id(), name)));
        store.root
                .call("PUT set-user-or-group-policy?userOrGroup=" + name + "&policyName=" + String.join(",", policies))
                .ok();
        return key(user.id(), name, "");
    }

    private Client key(String user, String id, String policy) throws RequestException {
        AccessKeys.Wanted wanted =
                new AccessKeys.Wanted(id, id + "-secret", "", "", policy.replace('\'', '"'), 0, true);
        store.identities
                .keys()
                .create(
                        new Caller(new Identity.Signed(MinioFixture.ROOT, "ROOT"), Map.of(), null),
                        MinioFixture.ROOT.id(),
                        user,
                        wanted);
        return store.client(id);
    }

    private List<Object> state() throws RefusedException, RequestException {
        Entities entities = store.identities.entities();
        return List.of(
                store.quotas.list("", 0, 100),
                entities.list(User.class, MinioFixture.ROOT.id(), "", 100),
                entities.list(Group.class, MinioFixture.ROOT.id(), "", 100),
                entities.list(ManagedPolicy.class, MinioFixture.ROOT.id(), "", 100),
                store.identities.keys().list(MinioFixture.ROOT.id(), null, "", 100));
    }
}
