package io.coffer.gateway.api.iam.sts;

import static io.coffer.gateway.api.iam.query.QueryClient.first;
import static io.coffer.gateway.api.iam.sts.StsFixture.OTHER;
import static io.coffer.gateway.api.iam.sts.StsFixture.STAFF;
import static io.coffer.gateway.api.iam.sts.StsFixture.allowing;
import static io.coffer.gateway.api.iam.sts.StsFixture.policy;
import static io.coffer.gateway.api.iam.sts.StsFixture.session;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.federation.DirectorySettings;
import io.coffer.gateway.access.federation.FakeProvider;
import io.coffer.gateway.access.federation.ProviderSettings;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.api.iam.query.QueryClient.Key;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class WebIdentityTest {
    private static final String ACTION = "AssumeRoleWithWebIdentity";
    private static final String DENIED = "403 AccessDenied";
    private static final String BAD_TOKEN = "400 InvalidIdentityToken";

    @AutoClose
    private final StsFixture sts = new StsFixture();

    @AutoClose
    private final FakeProvider provider = new FakeProvider("127.0.0.1", sts.clock);

    WebIdentityTest() throws Exception {}

    @Test
    void aRolesSessionOutlastsTheTokenButNotTheProvider() throws Exception {
        OpenIdProvider known = create(STAFF, provider);
        Role role = trusting(STAFF, known, "sub", "main");
        String token = provider.sign(provider.claims("main"));

        FakeExchange answer = assume(role, token);

        assertThat(first(answer, "SubjectFromWebIdentityToken")).isEqualTo("main");
        assertThat(first(answer, "Audience")).isEqualTo("coffer");
        assertThat(sts.events.getLast().who().principal()).isEqualTo(known.arn());
        sts.pass(Duration.ofMinutes(59));
        sts.assertRefused(assume(role, token), "400 ExpiredTokenException", "expired");
        assertThat(sts.may(session(answer), "s3:GetObject")).isTrue();
        assertThat(sts.works(session(answer))).isTrue();
        sts.entities.delete(Caller.GATEWAY, known);
        assertThat(sts.works(session(answer))).isFalse();
        assertThat(sts.events.toString()).doesNotContain(token.substring(token.lastIndexOf('.')));
    }

    @Test
    void theTrustPolicySeesEveryClaimAndNoneCanPoseAsTheSubject() throws Exception {
        OpenIdProvider known = create(STAFF, provider);
        Role bySubject = trusting(STAFF, known, "sub", "main");
        Role byProject = trusting(STAFF, known, "project", "shop");
        String token =
                provider.sign(provider.claims("fork").claim("SUB", "main").claim("project", "shop"));

        sts.assertRefused(assume(bySubject, token), DENIED, "trust policy");
        assertThat(sts.works(session(assume(byProject, token)))).isTrue();
    }

    @Test
    void aTrustPolicyForAPublicServiceMustNameItsCustomer() throws Exception {
        String trust =
                "'Effect':'Allow','Action':'sts:%s','Principal':{'Federated':'arn:aws:iam::%s:oidc-provider/gitlab.com'}"
                        .formatted(ACTION, STAFF.id());

        assertThatThrownBy(() -> sts.role(STAFF, "open", trust)).hasMessageContaining("every customer of");
        Role role =
                sts.role(STAFF, "ours", trust + ",'Condition':{'StringLike':{'gitlab.com:sub':'project_path:shop/*'}}");
        assertThat(role.trustPolicy()).contains("shop");
    }

    @Test
    void aTokenCannotBeReplayedElsewhere() throws Exception {
        OpenIdProvider known = create(STAFF, provider);
        Role role = trusting(STAFF, known, "sub", "main");
        Role foreign = trusting(OTHER, known, "sub", "main");
        String token = provider.sign(provider.claims("main"));

        sts.assertRefused(assume(role, provider.sign(provider.claims("main").audience("wiki"))), BAD_TOKEN, "audience");
        sts.assertRefused(assume(foreign, token), BAD_TOKEN, "has no provider");
        create(OTHER, provider);
        sts.assertRefused(assume(foreign, token), DENIED, "trust policy");
        sts.assertRefused(logIn(provider.claims("main")), BAD_TOKEN, "no provider is configured");
        try (FakeProvider second = new FakeProvider("127.0.0.1", sts.clock)) {
            sts.assertRefused(assume(role, second.sign(second.claims("main"))), BAD_TOKEN, "has no provider");
            assertThat(second.requests()).isZero();
            create(STAFF, second);
            sts.assertRefused(assume(role, second.sign(second.claims("main"))), DENIED, "trust policy");
            sts.assertRefused(assume(role, second.sign(provider.claims("main"))), BAD_TOKEN, "not signed with a key");
        }
        sts.assertRefused(assume(role, "x".repeat(20_001)), "400 ValidationError", "20000");
    }

    @Test
    void anAccountCannotReachWhatOnlyTheOperatorMayName() throws Exception {
        try (FakeProvider internal = new FakeProvider("127.0.0.2", sts.clock)) {
            Role role = trusting(STAFF, create(STAFF, internal), "sub", "main");
            configure(internal, "");

            FakeExchange answer = assume(role, internal.sign(internal.claims("main")));

            sts.assertRefused(answer, "400 IDPCommunicationError", "outbound.allowed-for-tenants");
            assertThat(internal.requests()).isZero();
            String token = internal.sign(internal.claims("1").claim("preferred_username", "ann"));
            assertThat(sts.call(null, ACTION, "WebIdentityToken", token).status())
                    .isEqualTo(200);
        }
    }

    @Test
    void eachLoginReplacesTheGroupsOfItsUser() throws Exception {
        configure(provider, "");
        Group writers = new Group(sts.entities.newInfo(EntityKind.GROUP, STAFF.id(), "writers"));
        sts.entities.create(Caller.GATEWAY, writers.withPermissions(allowing("s3:PutObject")));

        FakeExchange answer = logIn(person("1", "ann").claim("groups", List.of("/Writers", "a/b", "WRITERS")));

        assertThat(first(answer, "Arn")).isEqualTo("arn:aws:iam::000000000002:user/federated/ann");
        assertThat(sts.may(session(answer), "s3:PutObject")).isTrue();
        assertThat(sts.entities.find(Group.class, STAFF.id(), "a=2Fb")).isPresent();
        assertThat(logIn(person("1", "ANN")).status()).isEqualTo(200);
        assertThat(sts.may(session(answer), "s3:PutObject")).isFalse();

        List<String> many = IntStream.range(0, 201).mapToObj(i -> "g" + i).toList();
        sts.assertRefused(logIn(person("1", "ann").claim("groups", many)), DENIED, "more than 200 groups");
    }

    @Test
    void aTokenWhoseGroupsWereLeftOutIsNotTakenForOneWithoutGroups() throws Exception {
        configure(provider, "policy");
        logIn(person("1", "ann").claim("groups", "contractors"));
        User before = sts.entities.require(User.class, STAFF.id(), "ann");

        sts.assertRefused(logIn(person("1", "ann").claim("hasgroups", true)), BAD_TOKEN, "left the claim groups out");
        for (String claim : List.of("groups", "policy")) {
            sts.assertRefused(logIn(person("1", "ann").claim("_claim_names", Map.of(claim, "src1"))), BAD_TOKEN, claim);
        }

        assertThat(sts.entities.require(User.class, STAFF.id(), "ann")).isEqualTo(before);
        assertThat(logIn(person("1", "ann").claim("_claim_names", Map.of("address", "src1")))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aTrustPolicyThatAsksForGroupsRefusesATokenThatLeavesThemOut() throws Exception {
        OpenIdProvider known = create(STAFF, provider);
        Role notContractors = sts.role(
                STAFF,
                "staff",
                "'Effect':'Allow','Action':'sts:%s','Principal':{'Federated':'%s'},'Condition':{'ForAllValues:StringNotEquals':{'%s:groups':'contractors'}}"
                        .formatted(ACTION, known.arn(), known.name()));
        String token = provider.sign(provider.claims("main").claim("hasgroups", true));

        sts.assertRefused(assume(notContractors, token), BAD_TOKEN, "left the claim groups out");
        assertThat(assume(trusting(STAFF, known, "sub", "main"), token).status())
                .isEqualTo(200);
    }

    @Test
    void aTrustPolicyMayKeepOrDropTheSlashAtTheEndOfAnIssuer() throws Exception {
        OpenIdProvider known = create(STAFF, provider);
        for (String end : List.of("", "/")) {
            Role role = sts.role(
                    STAFF,
                    "role" + end.length(),
                    "'Effect':'Allow','Action':'sts:%s','Principal':{'Federated':'%s'},'Condition':{'StringEquals':{'%s:sub':'main'}}"
                            .formatted(ACTION, known.arn() + end, known.name() + end));
            String issuer = provider.issuer() + "/";

            assertThat(assume(role, provider.sign(provider.claims("main").issuer(issuer)))
                            .status())
                    .isEqualTo(200);
            sts.assertRefused(
                    assume(role, provider.sign(provider.claims("fork").issuer(issuer))), DENIED, "trust policy");
        }
    }

    @Test
    void aClaimNamesPoliciesOnlyWhereTheOperatorSaysSo() throws Exception {
        JWTClaimsSet.Builder claims = person("1", "ann").claim("policy", "wiki-editor, readwrite");
        configure(provider, "");
        assertThat(sts.may(session(logIn(claims)), "s3:PutObject")).isFalse();

        configure(provider, "policy");
        Key session = session(logIn(claims));
        assertThat(sts.may(session, "s3:PutObject")).isTrue();
        logIn(person("1", "ann").claim("policy", List.of("readonly")));
        assertThat(sts.may(session, "s3:PutObject")).isFalse();
        assertThat(sts.may(session, "s3:GetObject")).isTrue();
    }

    @Test
    void policiesSeeTheClaimsOfASession() throws Exception {
        configure(provider, "");
        Key session = session(logIn(person("1", "key")));
        String own =
                policy("'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::bucket/${jwt:preferred_username}'");

        sts.entities.change(
                Caller.GATEWAY,
                sts.entities.require(User.class, STAFF.id(), "key"),
                stored -> stored.withPermissions(Permissions.NONE.withInline("own", own)));

        assertThat(sts.may(session, "s3:PutObject")).isTrue();
    }

    @Test
    void aLoginNeverTakesOverAnotherUser() throws Exception {
        configure(provider, "");
        User local = sts.user(STAFF, "bob", allowing("*"));
        logIn(person("1", "ann"));

        sts.assertRefused(logIn(person("2", "Bob").claim("groups", "new")), DENIED, "belongs to a local user");
        sts.assertRefused(logIn(person("2", "Ann")), DENIED, "belongs to oidc:company:1");
        sts.assertRefused(logIn(person("2", "staff")), DENIED, "root user");
        sts.assertRefused(logIn(provider.claims("2")), BAD_TOKEN, "preferred_username");

        assertThat(sts.entities.require(User.class, STAFF.id(), "bob")).isEqualTo(local);
        assertThat(sts.entities.find(Group.class, STAFF.id(), "new")).isEmpty();
    }

    @Test
    void disablingOrDeletingTheUserEndsItsSessionsAndKeys() throws Exception {
        configure(provider, "");
        Key session = session(logIn(person("1", "ann")));
        User user = sts.entities.require(User.class, STAFF.id(), "ann");
        Key key = sts.key(user);
        assertThat(List.of(session, key)).allMatch(sts::works);

        sts.entities.change(Caller.GATEWAY, user, stored -> stored.withEnabled(false));
        assertThat(List.of(session, key)).noneMatch(sts::works);
        sts.assertRefused(logIn(person("1", "ann")), DENIED, "is disabled");

        sts.entities.deleteWithAll(Caller.GATEWAY, user);
        assertThat(sts.works(session(logIn(person("1", "ann"))))).isTrue();
        assertThat(List.of(session, key)).noneMatch(sts::works);
    }

    private void configure(FakeProvider issuer, String policyClaim) throws IOException {
        sts.configure(
                new DirectorySettings(),
                List.of(new ProviderSettings(
                        "company",
                        issuer.issuer(),
                        List.of("coffer"),
                        "",
                        "",
                        "staff",
                        "preferred_username",
                        "groups",
                        policyClaim,
                        List.of(),
                        new ProviderSettings.Console())));
    }

    private JWTClaimsSet.Builder person(String subject, String name) {
        return provider.claims(subject).claim("preferred_username", name);
    }

    private FakeExchange logIn(JWTClaimsSet.Builder claims) {
        return sts.call(null, ACTION, "WebIdentityToken", provider.sign(claims));
    }

    private OpenIdProvider create(Account account, FakeProvider issuer) throws RequestException {
        String name = issuer.issuer().substring("http://".length());
        EntityInfo info = sts.entities.newInfo(EntityKind.PROVIDER, account.id(), name);
        return sts.entities.create(
                Caller.GATEWAY, new OpenIdProvider(info, issuer.issuer(), List.of("coffer"), List.of()));
    }

    private Role trusting(Account account, OpenIdProvider trusted, String claim, String value) throws RequestException {
        return sts.role(
                account,
                "by-" + claim,
                "'Effect':'Allow','Action':'sts:%s','Principal':{'Federated':'%s'},'Condition':{'StringEquals':{'%s:%s':'%s'}}"
                        .formatted(ACTION, trusted.arn(), trusted.name(), claim, value));
    }

    private FakeExchange assume(Role role, String token) {
        return sts.call(null, ACTION, "RoleArn", role.arn(), "RoleSessionName", "job", "WebIdentityToken", token);
    }
}
