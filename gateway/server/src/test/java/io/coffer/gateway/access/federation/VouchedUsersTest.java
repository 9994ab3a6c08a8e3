package io.coffer.gateway.access.federation;

import static io.coffer.gateway.api.iam.sts.StsFixture.OTHER;
import static io.coffer.gateway.api.iam.sts.StsFixture.STAFF;
import static io.coffer.gateway.api.iam.sts.StsFixture.allowing;
import static io.coffer.gateway.api.iam.sts.StsFixture.policy;
import static io.coffer.gateway.api.iam.sts.StsFixture.session;
import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.api.iam.query.QueryClient;
import io.coffer.gateway.api.iam.query.QueryClient.Key;
import io.coffer.gateway.api.iam.sts.StsFixture;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** AssumeDirectoryUser. */
final class VouchedUsersTest {
    private static final String ACTION = "sts:AssumeDirectoryUser";
    private static final String ANN = "S-1-5-21-1-2-3-4";
    private static final String DENIED = "403 AccessDenied";

    @AutoClose
    private final StsFixture sts = new StsFixture();

    @AutoClose
    private final FakeDirectory directory = new FakeDirectory("127.0.0.1", true);

    private final Key gateway;

    VouchedUsersTest() throws Exception {
        Sid sid = Sid.ofAccount(ANN).orElseThrow();
        sts.configure(directory.settings("staff"), List.of());
        directory.addPerson("ann", new Attribute("objectSid", sid.bytes()));
        directory
                .server()
                .modify(
                        "dc=example",
                        new Modification(
                                ModificationType.ADD, "objectSid", sid.domain().bytes()));
        gateway = keyWith("gateway", "'Action':'" + ACTION + "','Resource':'arn:aws:s3:::office/team/*'");
    }

    @Test
    void anIdentifierHasTheBytesOfActiveDirectory() {
        assertThat(HexFormat.of()
                        .formatHex(Sid.ofAccount("S-1-5-21-1-2-4294967295-500")
                                .orElseThrow()
                                .bytes()))
                .isEqualTo("0105000000000005" + "15000000" + "01000000" + "02000000" + "ffffffff" + "f4010000");
    }

    @Test
    void onlyAKeyOfTheAccountWhosePolicyNamesTheActionAndTheFolderMayAsk() throws Exception {
        for (Key key : List.of(
                keyWith("all", "'Action':'*','Resource':'*'"),
                keyWith("sts", "'Action':'sts:Assume*','Resource':'*'"),
                keyWith("power", "'NotAction':'iam:*','Resource':'*'"))) {
            sts.assertRefused(ask(key, ANN, "team/"), DENIED, "no identity policy");
        }
        sts.assertRefused(ask(gateway, ANN, ""), DENIED, "no identity policy");
        sts.assertRefused(ask(gateway, ANN, "teams/"), DENIED, "no identity policy");
        sts.assertRefused(ask(sts.key(sts.user(OTHER, "far", allowing(ACTION))), ANN, "team/"), DENIED, "account");
        sts.assertRefused(ask(session(sts.call(gateway, "GetSessionToken")), ANN, "team/"), DENIED, "temporary");
        assertThat(sts.entities.find(User.class, STAFF.id(), "ann")).isEmpty();

        Key ann = session(ask(gateway, ANN, "team/"));
        assertThat(sts.works(ann)).isTrue();
        sts.pass(Duration.ofMinutes(15));
        assertThat(sts.works(ann)).isFalse();
    }

    @Test
    void theSessionIsDeniedEverythingOutsideItsFolder() throws Exception {
        String folder = "team/*\"${x}\\/";
        Key ann = session(ask(gateway, ANN, folder));
        assertThat(outcome(ann, "s3:GetObject", "office/" + folder + "a", ""))
                .isNotEqualTo(Verdict.Outcome.EXPLICIT_DENY);
        assertThat(verdict(ann, "s3:GetObject", "office/" + folder + "a", "").isAllowed())
                .isFalse();
        sts.entities.change(
                Caller.GATEWAY,
                sts.entities.require(User.class, STAFF.id(), "ann"),
                user -> user.withPermissions(allowing("*")));
        ann = session(ask(gateway, ANN, folder));

        assertThat(verdict(ann, "s3:PutObject", "office/" + folder + "a", "").isAllowed())
                .isTrue();
        assertThat(verdict(ann, "s3:ListBucket", "office", folder).isAllowed()).isTrue();
        assertThat(List.of(
                        outcome(ann, "s3:GetObject", "office/" + folder.replace("*", "a") + "a", ""),
                        outcome(ann, "s3:GetObject", "other/" + folder + "a", ""),
                        outcome(ann, "s3:ListBucket", "office", "team/"),
                        outcome(ann, "s3:ListBucket", "other", folder),
                        outcome(ann, "s3:PutBucketPolicy", "office", ""),
                        outcome(ann, "s3:DeleteObjectVersion", "office/" + folder + "a", ""),
                        outcome(ann, "sts:AssumeRole", "office", "")))
                .containsOnly(Verdict.Outcome.EXPLICIT_DENY);
    }

    @Test
    void aFolderAboveADeniedOneIsRefused() throws Exception {
        Key key = keyWith(
                "most",
                "'Action':'" + ACTION + "','Resource':'arn:aws:s3:::office/*'},{'Effect':'Deny','Action':'" + ACTION
                        + "','Resource':'arn:aws:s3:::office/board/*'");

        assertThat(ask(key, ANN, "team/").status()).isEqualTo(200);
        sts.assertRefused(ask(key, ANN, "board/"), DENIED, "denies");
        sts.assertRefused(ask(key, ANN, ""), DENIED, "denies");
    }

    @Test
    void theSessionMakesNoLinkThatOutlastsIt() throws Exception {
        try (MemoryGateways store = new MemoryGateways()) {
            store.sources = Sources.load(
                    new FederationSettings(
                            directory.settings("staff"),
                            List.of(),
                            new FederationSettings.Certificates(),
                            new KeystoneSettings(),
                            ""),
                    _ -> new byte[0]);
            store.gateway = store.newGateway();
            MemoryGateways.Client staff = store.newAccount("staff");
            staff.ok("PUT", "/office", "");
            staff.manage("PUT", "buckets/office/policy/signed", Map.of());
            JsonNode made = staff.manage("POST", "keys", Map.of("account", "-"));
            Key root = new Key(
                    made.path("accessKey").asString(), made.path("secretKey").asString());
            Key ann = session(new QueryClient(store.gateway.s3(), () -> Instant.ofEpochMilli(store.now()), "sts")
                    .call(root, "AssumeDirectoryUser", "Sid", ANN, "Bucket", "office", "Prefix", "team/"));
            staff.permit("users/ann", "{'Effect':'Allow','Action':'*','Resource':'*'}");

            Map.of(10, false, 16, true, 5_000_000, true).forEach((minutes, refused) -> {
                Instant life = Instant.ofEpochMilli(store.now()).plus(Duration.ofMinutes(minutes));
                FakeExchange link = store.withKey(staff.account, ann.id(), ann.secret())
                        .signed(
                                "POST",
                                "/v1/buckets/office/delivery/links",
                                "{\"prefix\":\"team/\",\"expires\":\"" + life + "\"}",
                                "X-Amz-Security-Token",
                                ann.token());
                store.gateway.admin().handle(link);
                assertThat(link.status() == 403).as(link.text()).isEqualTo(refused);
                assertThat(link.text().contains("~link")).as(link.text()).isEqualTo(!refused);
            });
        }
    }

    @Test
    void strangersLockedPeopleAndBadInputGetNoSession() throws Exception {
        sts.assertRefused(ask(gateway, "S-1-5-21-1-2-3-5", "team/"), "404 NoSuchEntity", "no person");
        sts.assertRefused(ask(gateway, "S-1-5-21-1-2-9-4", "team/"), "400 InvalidInput", "not that of the domain");
        for (String sid : List.of("*", "S-1-5-32-544", "S-1-5-21-1-2-3-4294967300")) {
            sts.assertRefused(ask(gateway, sid, "team/"), "400 ValidationError", "account of a domain");
        }
        sts.assertRefused(ask(gateway, ANN, "team/x"), "400 ValidationError", "slash");
        directory.server().modify(FakeDirectory.dn("ann"), new Modification(ModificationType.ADD, "locked", "yes"));
        sts.assertRefused(ask(gateway, ANN, "team/"), "404 NoSuchEntity", "user-filter");
    }

    private Key keyWith(String user, String statement) throws Exception {
        return sts.key(
                sts.user(STAFF, user, Permissions.NONE.withInline("own", policy("'Effect':'Allow'," + statement))));
    }

    private FakeExchange ask(Key key, String sid, String prefix) {
        return sts.call(key, "AssumeDirectoryUser", "Sid", sid, "Bucket", "office", "Prefix", prefix);
    }

    private Verdict.Outcome outcome(Key session, String action, String path, String prefix) throws Exception {
        return verdict(session, action, path, prefix).outcome();
    }

    private Verdict verdict(Key session, String action, String path, String prefix) throws Exception {
        Identity.Signed who = sts.identities
                .sessions()
                .holder(session.token(), SessionTokens.Use.SIGNED)
                .orElseThrow();
        return Evaluator.evaluate(
                who.principal(), who.rights(), action, "arn:aws:s3:::" + path, Map.of("s3:prefix", List.of(prefix)));
    }
}
