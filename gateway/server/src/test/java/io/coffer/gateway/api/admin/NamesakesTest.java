package io.coffer.gateway.api.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A grant stays with the user or role that it was made for. The bucket and the role belong to another account than the grantees. */
class NamesakesTest extends TenantsFixture {
    private static final String ALL = "{'Statement':{'Effect':'Allow','Action':'*','Resource':'*'}}";
    private Key lab = ROOT_KEY;
    private Key office = ROOT_KEY;
    private String labId = "";

    @BeforeEach
    void makeBucket() throws RequestException {
        lab = key("'account':'lab'");
        office = key("'account':'office'");
        labId = idOf("lab").value();
        succeeds(request(office, "s3", "PUT", "/data", ""));
        call("POST accounts/office/roles {'name':'treasurer','trustPolicy':" + TRUST + "}");
    }

    @Test
    void aNewcomerInheritsNothingHoweverTheNameBecameFree() throws RequestException {
        List<String> ways = List.of("admin", "iam", "minio", "rename");
        for (String name : ways) {
            Key first = newUser(name);
            grantTo(arn("user/" + name));
            assertThat(access(first)).as(name).containsOnly(200);

            switch (name) {
                case "admin" -> call("DELETE accounts/lab/users/admin?force=true");
                case "iam" -> {
                    call("DELETE keys/" + first.id());
                    call("DELETE accounts/lab/users/iam/inline-policies/all");
                    succeeds(iam("DeleteUser&UserName=iam"));
                }
                case "minio" ->
                    succeeds(request(lab, "s3", "DELETE", "/minio/admin/v3/remove-user?accessKey=minio", ""));
                default -> {
                    succeeds(iam("UpdateUser&UserName=rename&NewUserName=renamed"));
                    assertThat(access(first)).containsOnly(200);
                }
            }

            Key newcomer = newUser(name);
            assertThat(access(newcomer)).as(name).containsOnly(403);
            succeeds(request(office, "s3", "PUT", "/data?policy", storedPolicy()));
            assertThat(access(newcomer)).as(name).containsOnly(403);
            grantTo(arn("user/" + name));
            assertThat(access(newcomer)).as(name).containsOnly(200);
        }
    }

    @Test
    void aPolicyThatIsStoredJustBeforeTheNameBecomesFreeIsPinnedToo() throws RequestException {
        for (String name : List.of("deleted", "renamed")) {
            newUser(name);
            before(IdentityCommand.class, () -> grantTo(arn("user/" + name)));
            if (name.equals("deleted")) {
                call("DELETE accounts/lab/users/deleted?force=true");
            } else {
                succeeds(iam("UpdateUser&UserName=renamed&NewUserName=other"));
            }
            assertThat(storedPolicy()).contains("user/" + name + "#AIDA");
            assertThat(access(newUser(name))).as(name).containsOnly(403);
        }
    }

    @Test
    void aBucketPolicyWhoseUserIsDeletedAfterItsCheckGrantsNothing() throws RequestException {
        newUser("ann");
        before(BucketCommand.SetBucketDocument.class, () -> call("DELETE accounts/lab/users/ann?force=true"));
        putPolicy(office, "data", statement("Allow", "Principal", arn("user/ann")));
        assertThat(list(newUser("ann"), "data")).isEqualTo(403);
    }

    @Test
    void manyPoliciesAreRewrittenSideBySide() throws RequestException {
        newUser("ann");
        List<String> names = IntStream.range(0, 32).mapToObj(i -> "data-" + i).toList();
        for (String name : names) {
            succeeds(request(office, "s3", "PUT", "/" + name, ""));
            putPolicy(
                    office,
                    name,
                    statement("Allow", "Principal", arn("user/ann")).replace("data", name));
        }
        CountDownLatch two = new CountDownLatch(2);
        group.intercept(Interceptor.before(_ -> {
                    two.countDown();
                    await().pollDelay(Duration.ZERO).until(() -> two.getCount() == 0);
                })
                .when(call -> call.message() instanceof BucketCommand.SetBucketDocument));
        call("DELETE accounts/lab/users/ann?force=true");

        Key newcomer = newUser("ann");
        for (String name : names) {
            assertThat(list(newcomer, name)).as(name).isEqualTo(403);
        }
    }

    @Test
    void aNewRoleInheritsNeitherTheGrantsOfTheRoleNorThoseOfItsSessions() throws RequestException {
        Key ann = newUser("ann");
        newRole();
        for (String principal : List.of(arn("role/robot"), "arn:aws:sts::" + labId + ":assumed-role/robot/job")) {
            grantTo(principal);
            assertThat(access(session(ann))).as(principal).containsOnly(200);
            call("DELETE accounts/lab/roles/robot");
            newRole();
            assertThat(access(session(ann))).as(principal).containsOnly(403);
        }
    }

    @Test
    void aDenialBindsTheRenamedUserAndTheNewcomerButAnExceptionOnlyItsHolder() throws RequestException {
        String open = statement("Allow", "Principal", labId) + ",";
        Key ann = newUser("ann");
        putPolicy(office, "data", open + statement("Deny", "Principal", arn("user/ann")));
        succeeds(iam("UpdateUser&UserName=ann&NewPath=/staff/&NewUserName=anne"));
        assertThat(List.of(list(ann, "data"), list(newUser("ann"), "data"))).containsOnly(403);
        call("DELETE accounts/lab/users/ann?force=true");
        assertThat(list(newUser("ann"), "data")).isEqualTo(403);

        Key bob = newUser("bob");
        putPolicy(office, "data", open + statement("Deny", "NotPrincipal", arn("user/bob")));
        assertThat(list(bob, "data")).isEqualTo(200);
        call("DELETE accounts/lab/users/bob?force=true");
        assertThat(list(newUser("bob"), "data")).isEqualTo(403);
    }

    @Test
    void aRefusedCallLeavesThePolicyAsItWasWritten() throws RequestException {
        newUser("ann");
        newUser("bob");
        call("DELETE accounts/lab/users/ann/inline-policies/all");
        grantTo(arn("user/ann"));
        String written = storedPolicy();
        for (String action : List.of(
                "DeleteUser&UserName=ann",
                "CreateUser&UserName=ann",
                "UpdateUser&UserName=ann&NewUserName=bob",
                "UpdateUser&UserName=bob&NewUserName=ann")) {
            assertThat(iam(action).status()).as(action).isEqualTo(409);
            assertThat(storedPolicy()).as(action).isEqualTo(written);
        }
    }

    @Test
    void aGrantThatAnInterruptedDeletionLeftBehindEndsButATrustPolicyMayNameAFutureUser() throws RequestException {
        succeeds(request(lab, "s3", "PUT", "/own", ""));
        call("POST accounts/lab/users {'name':'ann'}");
        putPolicy(office, "data", statement("Allow", "Principal", arn("user/ann")));
        User ann = identities.entities().require(User.class, idOf("lab"), "ann");
        // The deletion gets as far as its commit, and the policies are stored again just before that.
        group.intercept(Interceptor.failing(new RefusedException(Refusal.ENTITY_IN_USE))
                .when(call -> call.message() instanceof IdentityCommand.DeleteEntity));
        assertThat(iam("DeleteUser&UserName=ann").status()).isEqualTo(409);
        group.intercept(Interceptor.NONE);
        assertThat(storedPolicy()).contains(ann.id());
        putPolicy(lab, "own", statement("Allow", "Principal", arn("user/ann")).replace("data", "own"));
        putPolicy(office, "data", statement("Allow", "Principal", arn("user/ann")));
        group.execute(new IdentityCommand.DeleteEntity(ann.id(), ann.info().revision(), true));
        assertThat(list(user("lab", "ann", "none"), "own")).isEqualTo(403);
        assertThat(storedPolicy()).contains("user/ann#AIDA0");

        trust(arn("user/bob"));
        assertThat(access(newUser("bob"))).containsExactly(403, 200);
    }

    @Test
    void aGrantThatTheUpgradeHasLeftEndsWithTheFirstCreation() throws RequestException {
        call("POST accounts/lab/users {'name':'ann'}");
        putPolicy(office, "data", statement("Allow", "Principal", arn("user/ann")));
        User ann = identities.entities().require(User.class, idOf("lab"), "ann");
        group.execute(new IdentityCommand.DeleteEntity(ann.id(), ann.info().revision(), true));
        // An upgraded store has no such mark yet.
        group.execute(new ClusterCommand.SetDocument("freed-names-complete", 1, ByteBuffer.allocate(0)));
        newUser("bob");
        assertThat(list(newUser("ann"), "data")).isEqualTo(403);
    }

    @Test
    void onlyANameThatWasFreedCostsASearchOfTheBuckets() throws RequestException {
        newUser("ann");
        call("DELETE accounts/lab/users/ann?force=true");
        assertThat(listingsFor("POST accounts/lab/users {'name':'bob'}")).isZero();
        assertThat(listingsFor("POST accounts/lab/roles {'name':'robot','trustPolicy':" + TRUST + "}"))
                .isZero();
        assertThat(listingsFor("POST accounts/office/users {'name':'ann'}")).isZero();
        assertThat(listingsFor("POST accounts/lab/users {'name':'ann'}")).isOne();
    }

    @Test
    void aFreedNameIsOneBitOfItsAccountsValue() {
        newUser("B");
        call("DELETE accounts/lab/users/B?force=true");
        assertThat(group.ask(new ClusterQuery.GetDocument("account-freed-names/" + labId))
                        .value())
                .isEqualTo(ByteBuffer.wrap(HexFormat.of().parseHex("00".repeat(12) + "04")));
    }

    private long listingsFor(String request) {
        int before = group.calls().size();
        call(request);
        return group.calls().stream()
                .skip(before)
                .filter(call -> call.message() instanceof BucketQuery.ListBuckets)
                .count();
    }

    @Test
    void aPolicyOfTheGreatestLengthStaysReadableAndKeepsItsNumbers() throws RequestException {
        newUser("ann");
        Key bob = newUser("bob");
        String statements = statement("Allow", "Principal", arn("user/ann")) + ","
                + statement("Allow", "Principal", arn("user/bob"))
                        .replace("'Effect'", "'Sid':'PAD','Condition':{'StringNotEquals':{'s3:prefix':1.50}},'Effect'");
        int room = BucketPolicy.MAX_BYTES - MemoryGateways.policy(statements).length();
        putPolicy(office, "data", statements.replace("PAD", "x".repeat(room + 3)));

        call("DELETE accounts/lab/users/ann?force=true");

        assertThat(List.of(list(bob, "data"), list(newUser("ann"), "data"))).containsExactly(200, 403);
        assertThat(storedPolicy()).contains(":1.50}");
    }

    private interface Act {
        void run() throws RequestException;
    }

    /** Lets something happen just before the next command of a type is applied. */
    private void before(Class<?> command, Act act) {
        group.intercept(Interceptor.before(_ -> {
                    group.intercept(Interceptor.NONE);
                    assertThatCode(act::run).doesNotThrowAnyException();
                })
                .when(call -> command.isInstance(call.message())));
    }

    private String arn(String name) {
        return "arn:aws:iam::" + labId + ":" + name;
    }

    private Key newUser(String name) {
        Key key = user("lab", name, "none");
        call("PUT accounts/lab/users/" + name + "/inline-policies/all {'document':" + ALL + "}");
        return key;
    }

    private void newRole() {
        call("POST accounts/lab/roles {'name':'robot','trustPolicy':" + TRUST + "}");
        call("PUT accounts/lab/roles/robot/inline-policies/all {'document':" + ALL + "}");
    }

    private Key session(Key key) throws RequestException {
        FakeExchange answer = assume(key, arn("role/robot"));
        return new Key(
                FactorFixture.element(answer, "AccessKeyId"),
                FactorFixture.element(answer, "SecretAccessKey"),
                FactorFixture.element(answer, "SessionToken"));
    }

    private void grantTo(String principal) throws RequestException {
        putPolicy(office, "data", statement("Allow", "Principal", principal));
        trust(principal);
    }

    private void trust(String principal) {
        call("PUT accounts/office/roles/treasurer/trust-policy {'trustPolicy':"
                + TRUST.replace("'*'", "['" + principal + "']") + "}");
    }

    private static String statement(String effect, String element, String principal) {
        return "{'Effect':'%s','%s':{'AWS':'%s'},'Action':'s3:ListBucket','Resource':'arn:aws:s3:::data'}"
                .formatted(effect, element, principal);
    }

    private void putPolicy(Key owner, String bucket, String statements) throws RequestException {
        succeeds(request(owner, "s3", "PUT", "/" + bucket + "?policy", MemoryGateways.policy(statements)));
    }

    private String storedPolicy() throws RequestException {
        return succeeds(request(office, "s3", "GET", "/data?policy", "")).text();
    }

    /** The statuses of a listing of the bucket, and of a request for the role. */
    private List<Integer> access(Key key) throws RequestException {
        return List.of(
                list(key, "data"),
                assume(key, "arn:aws:iam::" + idOf("office") + ":role/treasurer")
                        .status());
    }

    private int list(Key key, String bucket) throws RequestException {
        return request(key, "s3", "GET", "/" + bucket, "").status();
    }

    private FakeExchange assume(Key key, String role) throws RequestException {
        return request(
                key, "sts", "GET", "/?Version=2011-06-15&Action=AssumeRole&RoleSessionName=job&RoleArn=" + role, "");
    }

    private FakeExchange iam(String query) throws RequestException {
        return request(lab, "iam", "GET", "/?Version=2010-05-08&Action=" + query, "");
    }

    private FakeExchange request(Key key, String service, String method, String target, String body)
            throws RequestException {
        byte[] bytes = body.getBytes(UTF_8);
        Headers given = new Headers.Builder()
                .add("Host", "localhost")
                .addIfPresent("x-amz-security-token", key.token().isEmpty() ? null : key.token())
                .build();
        Headers headers = new RequestSigner(key.id(), Secret.of(key.secret()), "eu-central-1", service)
                .sign(
                        Request.parse(method, target, given, null),
                        HexFormat.of().formatHex(ChecksumAlgorithm.SHA256.digest(bytes)),
                        now)
                .headers();
        FakeExchange exchange = new FakeExchange(method, target, headers, bytes);
        gateway.s3().handle(exchange);
        return exchange;
    }

    private static FakeExchange succeeds(FakeExchange exchange) {
        assertThat(exchange.status()).as(exchange.text()).isBetween(200, 299);
        return exchange;
    }
}
