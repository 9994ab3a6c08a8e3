package io.coffer.gateway.api.minio;

import static io.coffer.gateway.api.minio.MinioFixture.READ;
import static io.coffer.gateway.api.minio.MinioFixture.ROOT;
import static io.coffer.gateway.api.minio.MinioFixture.json;
import static io.coffer.gateway.api.minio.MinioFixture.policy;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Sessions;
import io.coffer.gateway.access.share.FullQueues;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.minio.MinioFixture.Client;
import io.coffer.gateway.api.minio.MinioFixture.Reply;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.Series;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.metaserver.memory.Interceptor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The frame of the protocol, and its calls about users, groups and policies. */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
final class MinioAdminTest {
    @AutoClose
    private final MinioFixture store = new MinioFixture();

    private final Client root = store.root;

    @ParameterizedTest
    @ValueSource(strings = {"POST heal/", "DELETE info", "GET /minio/admin/v2/info", "GET /minio/admin/v4/config"})
    void whatIsNotOfferedSaysSoWithAStatusThatIsNotRepeated(String call) {
        assertThat(root.call(call).refused(501, "NotImplemented")).contains("coffer admin");
    }

    @Test
    void theSignatureAndTheRightsAreCheckedBeforeTheBodyIsRead() {
        Reply forged = store.new Client("ROOT", "wrong", "").sealed("PUT add-user?accessKey=ann", "{}");
        forged.refused(403, "SignatureDoesNotMatch");
        Reply denied = root.addUser("bob").sealed("PUT add-user?accessKey=ann", "{}");
        denied.denied();
        assertThat(List.of(forged, denied)).noneMatch(reply -> reply.exchange().bodyRead());
    }

    @Test
    void aBadBodyIsRefusedAndMakesNoUser() {
        String add = "PUT add-user?accessKey=ann";
        root.call(add, "{'secretKey':'ann-secret'}").refused(400, "XMinioAdminConfigBadJSON");
        root.send(add, store.other.seal("{'secretKey':'ann-secret'}")).refused(400, "XMinioAdminConfigBadJSON");
        for (String body :
                List.of("", "[]", "{'secretKey':ann-secret}", "{'secretKey':1}", "{'secretKey':'a','SecretKey':'b'}")) {
            root.sealed(add, body).refused(400, "XMinioAdminConfigBadJSON");
        }
        for (String body : List.of("{}", "{'secretKey':'short'}", "{'secretKey':'ann-secret','status':'maybe'}")) {
            root.sealed(add, body).refused(400, "XMinioAdminInvalidArgument");
        }
        root.send(add, new byte[CallBody.MAX_BYTES + 1]).refused(400, "XMinioAdminConfigTooLarge");
        root.call("GET user-info?accessKey=ann").refused(404, "XMinioAdminNoSuchUser");
        assertThat(store.events.toString()).doesNotContain("ann-secret");
    }

    @Test
    void addingAUserAgainSetsSecretAndStatusAndKeepsTheRest() {
        Client old = root.addUser("ann", "readonly", "diagnostics");
        root.call("PUT update-group-members", "{'group':'team','members':['ann']}")
                .ok();
        root.sealed("PUT add-user?accessKey=ann", "{'secretKey':'a new one','status':'disabled','policy':'readwrite'}")
                .ok();
        Client renewed = store.new Client("ann", "a new one", "");
        assertThat(renewed.works()).isFalse();
        assertThat(root.call("GET list-users").unsealed()).isEqualTo(json("""
                {'ann':{'status':'disabled','policyName':'diagnostics,readonly','memberOf':['team'],'updatedAt':'2026-01-01T10:00:00Z'}}"""));
        root.call("PUT set-user-status?accessKey=ann&status=enabled").ok();
        assertThat(renewed.works()).isTrue();
        assertThat(old.works()).isFalse();
        assertThat(store.events.getLast()).satisfies(event -> {
            assertThat(event.api()).isEqualTo(AuditEvent.Api.MINIO);
            assertThat(event.code()).isEqualTo("SignatureDoesNotMatch");
        });
    }

    @Test
    void aNameThatIsAKeyElsewhereIsRefusedAndThatKeyIsUntouched() {
        Client theirs = store.other.addUser("ann");
        for (String name : List.of("ann", "OTHER")) {
            assertThat(root.sealed("PUT add-user?accessKey=" + name, "{'secretKey':'stolen-secret'}")
                            .refused(400, "XMinioIAMServiceAccountNotAllowed"))
                    .contains("unique in the whole cluster");
            root.call("GET user-info?accessKey=" + name).refused(404, "XMinioAdminNoSuchUser");
        }
        assertThat(List.of(theirs, store.other)).allMatch(Client::works);
    }

    @Test
    void aNameInAnotherCaseNeverReachesTheOtherEntity() {
        Client ann = root.addUser("ann");
        root.call("PUT update-group-members", "{'group':'team'}").ok();
        root.call("PUT add-canned-policy?name=photos", READ).ok();
        root.sealed("PUT add-user?accessKey=Ann", "{'secretKey':'another-secret'}")
                .refused(409, "EntityAlreadyExists");
        root.call("DELETE remove-user?accessKey=Ann").refused(404, "XMinioAdminNoSuchUser");
        root.call("PUT update-group-members", "{'group':'Team','members':['ann']}")
                .refused(409, "EntityAlreadyExists");
        root.call("PUT add-canned-policy?name=Photos", policy("Allow", "*")).refused(409, "EntityAlreadyExists");
        assertThat(ann.works()).isTrue();
        assertThat(root.call("GET info-canned-policy?name=photos").json()).isEqualTo(json(READ));
    }

    @Test
    void usersChangeTheirOwnSecretButNotTheirRights() {
        Client ann = root.addUser("ann");
        root.addKey("ann", "ann-key", "")
                .sealed("PUT add-user?accessKey=ann", "{'secretKey':'a new one'}")
                .denied();
        ann.sealed("PUT add-user?accessKey=ann", "{'secretKey':'a new one','policy':'consoleAdmin'}")
                .ok();
        Client renewed = store.new Client("ann", "a new one", "");
        assertThat(renewed.call("GET user-info?accessKey=ann")
                        .json()
                        .path("policyName")
                        .asString())
                .isEmpty();

        root.call("PUT add-canned-policy?name=fixed", policy("Deny", "CreateUser"))
                .ok();
        root.addUser("bob", "fixed")
                .sealed("PUT add-user?accessKey=bob", "{'secretKey':'a new one'}")
                .denied();
    }

    @Test
    void nobodyRemovesOrDisablesItself() {
        Client boss = root.addUser("boss", "consoleAdmin");
        boss.call("DELETE remove-user?accessKey=boss").refused(403, "XMinioIAMActionNotAllowed");
        boss.call("PUT set-user-status?accessKey=boss&status=disabled").refused(403, "XMinioIAMActionNotAllowed");
        boss.sealed("PUT add-user?accessKey=boss", "{'secretKey':'a new one','status':'disabled'}")
                .refused(403, "XMinioIAMActionNotAllowed");
        assertThat(boss.works()).isTrue();
    }

    @Test
    void anAdministratorOfUsersCannotBecomeAnOperator() throws RequestException {
        Client boss = root.addUser("boss", "consoleAdmin");
        Client operator = root.addUser("operator");
        store.identities
                .entities()
                .change(Caller.GATEWAY, store.stored("operator"), user -> user.withOperator(OperatorRole.READ_ONLY));
        boss.sealed("PUT add-user?accessKey=operator", "{'secretKey':'stolen-secret'}")
                .denied();
        boss.sealed("PUT add-service-account", "{'targetUser':'operator'}").denied();
        boss.call("DELETE remove-user?accessKey=operator").denied();
        assertThat(operator.call("GET info").json().has("deploymentID")).isTrue();
        operator.call("GET list-users").denied();
    }

    @Test
    void removingOrRevokingEndsWhatTheUserHad() throws RequestException {
        Client ann = root.addUser("ann");
        Client key = root.addKey("ann", "ann-key", "");
        root.call("PUT update-group-members", "{'group':'team','members':['ann']}")
                .ok();
        Client first = login("ann");
        assertThat(first.call("GET list-service-accounts").unsealed().findValuesAsString("accessKey"))
                .containsExactly("ann-key");
        root.call("POST revoke-tokens/builtin?user=ann&tokenRevokeType=web").refused(501, "NotImplemented");
        root.call("POST revoke-tokens/builtin?user=ann&fullRevoke=true").noContent();
        Client second = login("ann");
        assertThat(first.works()).isFalse();
        assertThat(List.of(ann, key, second)).allMatch(Client::works);

        root.call("DELETE remove-user?accessKey=ann").ok();
        assertThat(List.of(ann, key, second)).noneMatch(Client::works);
        assertThat(root.call("GET group?group=team").json().path("members")).isEmpty();
    }

    private Client login(String name) throws RequestException {
        Sessions.Issued issued = store.identities
                .sessions()
                .ofLogin(store.stored(name), Session.Terms.NONE, Duration.ofHours(1), SessionTokens.Use.SIGNED);
        return store.new Client(issued.session().accessKey(), issued.session().secret(), issued.token());
    }

    @Test
    void aGroupComesWithItsFirstCallAndGoesWhenItIsEmpty() {
        String update = "PUT update-group-members";
        Client ann = root.addUser("ann");
        root.call(update, "{'group':'team','members':['ann','nobody']}").refused(404, "XMinioAdminNoSuchUser");
        assertThat(root.call("GET group?group=team").refused(404, "XMinioAdminNoSuchGroup"))
                .contains("group does not exist");
        root.call(update, "{'group':'team','members':['ann'],'groupStatus':'','isRemove':false}")
                .ok();
        root.sealed("POST idp/builtin/policy/attach", "{'group':'team','policies':['diagnostics']}")
                .ok();
        ann.call("GET info").ok();
        root.call("PUT set-group-status?group=team&status=disabled").ok();
        ann.call("GET info").denied();
        assertThat(root.call("GET group?group=team").json()).isEqualTo(json("""
                {'name':'team','status':'disabled','policy':'diagnostics','members':['ann'],'updatedAt':'2026-01-01T10:00:00Z'}"""));

        root.call(update, "{'group':'team','members':null,'isRemove':true}").refused(400, "XMinioAdminGroupNotEmpty");
        root.call(update, "{'group':'team','members':['ann'],'isRemove':true}").ok();
        root.call(update, "{'group':'team','members':[],'isRemove':true}").ok();
        assertThat(root.call("GET groups").json()).isEmpty();
    }

    @Test
    void policiesAreAttachedAllOrNotAtAll() {
        String attach = "POST idp/builtin/policy/attach";
        Client ann = root.addUser("ann", "readonly");
        root.call("PUT add-canned-policy?name=photos", READ).ok();
        root.sealed(attach, "{'user':'ann','policies':['photos','missing']}").refused(404, "XMinioAdminNoSuchPolicy");
        assertThat(root.sealed(attach, "{'user':'ann','policies':['readonly','photos']}")
                        .unsealed()
                        .path("policiesAttached"))
                .isEqualTo(json("['photos']"));
        root.sealed(attach, "{'user':'ann','policies':['photos']}")
                .refused(400, "XMinioAdminPolicyChangeAlreadyApplied");
        assertThat(root.call("GET idp/builtin/policy-entities?policy=photos&user=ann&group=none")
                        .unsealed())
                .isEqualTo(json("""
                {'timestamp':'2026-01-01T10:00:00Z','userMappings':[{'user':'ann','policies':['photos','readonly']}],
                 'policyMappings':[{'policy':'photos','users':['ann']}]}"""));

        root.call("PUT add-canned-policy?name=photos", policy("Allow", "ListGroups"))
                .ok();
        ann.call("GET groups").ok();
        root.call("DELETE remove-canned-policy?name=photos").refused(400, "XMinioIAMPolicyInUse");
        root.sealed("POST idp/builtin/policy/detach", "{'user':'ann','policies':['photos']}")
                .ok();
        ann.call("GET groups").denied();
        root.call("DELETE remove-canned-policy?name=photos").ok();
        root.call("GET info-canned-policy?name=photos&v=2").refused(404, "XMinioAdminNoSuchPolicy");
    }

    @Test
    void builtInAndMalformedPoliciesAreRefused() {
        assertThat(root.call("GET list-canned-policies").json().propertyNames())
                .contains("readonly", "readwrite", "writeonly", "diagnostics", "consoleAdmin");
        root.call("PUT add-canned-policy?name=readonly", READ).refused(400, "XMinioAdminInvalidArgument");
        root.call("DELETE remove-canned-policy?name=readonly").refused(400, "XMinioAdminInvalidArgument");
        root.call(
                        "PUT add-canned-policy?name=odd",
                        READ.replace("'Effect'", "'Condition':{'Roughly':{'aws:username':'a'}},'Effect'"))
                .refused(400, "XMinioMalformedIAMPolicy");
    }

    @Test
    void namesOfTheDirectoryMatchInAnyCase() throws RequestException {
        root.addUser("local");
        store.identities
                .entities()
                .create(
                        Caller.GATEWAY,
                        new User(store.identities.entities().newInfo(EntityKind.USER, ROOT.id(), "lea"))
                                .withOrigin("ldap:entryUUID=1"));
        String attach = "POST idp/ldap/policy/attach";
        String detach = "POST idp/ldap/policy/detach";
        root.sealed(attach, "{'user':'UID=LEA,OU=People,DC=example','policies':['readonly']}")
                .ok();
        assertThat(store.stored("lea").permissions().attached()).hasSize(1);
        root.sealed(detach, "{'user':'uid=lea, ou=people, dc=example','policies':['readonly']}")
                .ok();
        assertThat(store.stored("lea").permissions().attached()).isEmpty();
        root.sealed(attach, "{'group':'CN=Admins,DC=example','policies':['readonly']}")
                .ok();
        assertThat(root.call("GET group?group=Admins").json().path("policy").asString())
                .isEqualTo("readonly");
        root.sealed(detach, "{'group':'cn=admins,dc=example','policies':['readonly']}")
                .ok();

        root.sealed(attach, "{'user':'cn=lea,dc=example','policies':['readonly']}")
                .refused(400, "XMinioAdminInvalidArgument");
        root.sealed(attach, "{'user':'uid=local,dc=example','policies':['readonly']}")
                .refused(404, "XMinioAdminNoSuchUser");
        root.sealed("PUT add-user?accessKey=lea", "{'secretKey':'a new one'}")
                .refused(403, "XMinioIAMActionNotAllowed");
    }

    @Test
    void anotherAccountSeesOnlyItsOwnBuckets() {
        store.metadata.given().bucket("ours", ROOT.id());
        store.metadata.given().bucket("theirs", MinioFixture.OTHER.id());
        JsonNode all = root.call("GET info?metrics=false").json();
        assertThat(all.at("/buckets/count").asInt()).isEqualTo(2);
        assertThat(all.at("/backend/backendType").asString()).isEqualTo("Erasure");
        JsonNode own = store.other.call("GET info").json();
        assertThat(own.at("/buckets/count").asInt()).isEqualTo(1);
        assertThat(own.has("deploymentID")).isFalse();
        assertThat(own.findValuesAsString("endpoint")).containsExactly("localhost:9000");
    }

    @Test
    void aListThatIsTooLongIsRefusedRatherThanCut() {
        for (int i = 0; i <= 10_000; i++) {
            store.metadata.execute(new IdentityCommand.PutEntity(
                    new Group(store.identities.entities().newInfo(EntityKind.GROUP, ROOT.id(), "g" + i))));
        }
        assertThat(root.call("GET groups").refused(400, "XMinioAdminListTooLong"))
                .contains("more than 10000 groups");
    }

    @Test
    void anAccountWithAFullQueueIsToldToSlowDown() throws Exception {
        try (AutoCloseable _ = FullQueues.fill(store.identities.shares().calls(), Party.of(MinioFixture.OTHER))) {
            store.other.call("GET groups").refused(503, "SlowDown");
            store.root.call("GET groups").ok();
        }
        store.other.call("GET groups").ok();
    }

    @Test
    void aReadThatFailsIsNotRecordedAmongTheChanges() {
        store.root.call("GET groups").ok();
        store.metadata.intercept(Interceptor.unavailable());

        assertThat(store.root.call("GET groups").status()).isEqualTo(503);
        assertThat(store.events.getLast().series()).isEqualTo(Series.REFUSALS);
    }

    @Test
    void aPolicyIsStoredWithTheMeaningThatMinioGivesIt() throws Exception {
        root.call("PUT add-canned-policy?name=photos", READ).ok();
        assertThat(store.identities
                        .entities()
                        .require(ManagedPolicy.class, MinioFixture.ROOT.id(), "photos")
                        .document())
                .contains("s3:GetObjectVersion");
    }

    @Test
    void theSizesOfBucketsNeedTheirAction() {
        assertThat(root.call("GET datausageinfo")
                        .json()
                        .path("bucketsUsageInfo")
                        .isObject())
                .isTrue();
        root.addUser("ann", "diagnostics").call("GET datausageinfo").denied();
    }
}
