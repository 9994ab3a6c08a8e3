package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

final class AdminServiceTest extends AdminFixture {
    private AccessKey storedKey(String name) {
        return group.ask(new AccountQuery.GetAccessKey(name)).key();
    }

    private void refuseCommands(RefusedException refusal) {
        group.intercept(Interceptor.failing(refusal).when(MetadataCall::isCommand));
    }

    @Test
    void healthAndMetricsNeedNoKey() {
        assertThat(unsigned("GET", "/healthz").text()).isEqualTo("ok\n");
        assertThat(unsigned("GET", "/readyz").text()).isEqualTo("ready\n");
        assertThat(unsigned("GET", "/metrics").text()).isEqualTo("coffer_up 1\n");
        assertThat(unsigned("HEAD", "/readyz").announced()).isEqualTo(6);
        notReady = Optional.of("no leader");
        FakeExchange exchange = unsigned("GET", "/readyz");
        assertThat(exchange.status()).isEqualTo(503);
        assertThat(exchange.text()).isEqualTo("no leader\n");
        assertThat(unsigned("GET", "/healthz").status()).isEqualTo(200);
    }

    @Test
    void anAccountLivesFromCreationToDeletion() {
        JsonNode made = ok("POST", "/v1/accounts", "{\"name\":\"alice\",\"email\":\"a@example.com\"}");
        assertThat(made.propertyNames()).containsExactlyInAnyOrder("accountId", "canonicalId", "name", "email");
        assertThat(made.get("accountId").asString()).matches("[0-9]{12}");
        assertThat(made.get("canonicalId").asString()).matches("[0-9a-f]{64}");
        assertThat(made.get("name").asString()).isEqualTo("alice");
        refused(run("POST", "/v1/accounts", "{\"name\":\"alice\"}"), 409, "AccountExists");

        JsonNode listed = ok("GET", "/v1/accounts", "").get("items");
        assertThat(listed).hasSize(2);
        assertThat(listed.get(0).get("name").asString()).isEqualTo("alice");
        assertThat(listed.get(1).get("root").asBoolean()).isTrue();

        String id = made.get("accountId").asString();
        done(run("POST", "/v1/accounts/alice/disable", ""));
        assertThat(ok("GET", "/v1/accounts", "")
                        .get("items")
                        .get(0)
                        .get("enabled")
                        .asBoolean())
                .isFalse();
        done(run("POST", "/v1/accounts/" + id + "/enable", ""));
        group.given().bucket("b", new AccountId(id));
        group.given().bucket("of-root", ROOT);
        FakeExchange notEmpty = run("DELETE", "/v1/accounts/alice", "");
        refused(notEmpty, 409, "AccountNotEmpty");
        assertThat(notEmpty.text()).contains("delete them first: b\"");
        done(run("DELETE", "/v1/buckets/b", ""));
        done(run("DELETE", "/v1/accounts/" + id, ""));
        refused(run("DELETE", "/v1/accounts/" + id, ""), 404, "NoSuchAccount");
    }

    @ParameterizedTest
    @EnumSource(Refusal.class)
    void whateverTheMetadataRefuseIsAnswered(Refusal refusal) {
        refuseCommands(new RefusedException(refusal, "20393984 bytes are free for metadata"));
        FakeExchange exchange = run("POST", "/v1/accounts", "{\"name\":\"alice\"}");
        assertThat(exchange.status()).as(exchange.text()).isBetween(400, 599).isNotEqualTo(500);
        assertThat(exchange.text()).contains("requestId");
    }

    @Test
    void aFullDiskIsNamedWithTheWordsOfTheRefusal() {
        refuseCommands(new RefusedException(Refusal.NO_SPACE, "20393984 bytes are free for metadata"));
        FakeExchange exchange = run("POST", "/v1/accounts/root/enable", "");
        refused(exchange, 503, "InsufficientStorage");
        assertThat(exchange.text()).contains("20393984 bytes are free for metadata");
        refuseCommands(new RefusedException(Refusal.REQUEST_TOO_OLD));
        refused(run("POST", "/v1/accounts/root/enable", ""), 503, "ServiceUnavailable");
    }

    @Test
    void theRootAccountCantBeLockedOut() {
        refused(run("POST", "/v1/accounts/root/disable", ""), 409, "RootAccount");
        refused(run("DELETE", "/v1/accounts/000000000001", ""), 409, "RootAccount");
        refused(run("POST", "/v1/keys/ROOT/disable", ""), 409, "KeyInUse");
        refused(run("DELETE", "/v1/keys/ROOT", ""), 409, "KeyInUse");
    }

    @Test
    void aKeyLivesFromCreationToDeletion() throws Exception {
        ok("POST", "/v1/accounts", "{\"name\":\"alice\"}");
        JsonNode key = ok("POST", "/v1/keys", "{\"account\":\"alice\",\"description\":\"laptop\"}");
        assertThat(key.propertyNames()).containsExactly("accessKey", "secretKey");
        String access = key.get("accessKey").asString();
        String secret = key.get("secretKey").asString();
        assertThat(access).matches("[A-Z2-7]{20}");
        assertThat(secret).matches("[A-Za-z0-9]{40}");
        assertThat(sealer.open(access, storedKey(access).sealedSecret())).isEqualTo(Secret.of(secret));

        JsonNode listed = ok("GET", "/v1/keys?account=alice", "").get("items");
        assertThat(listed).hasSize(1);
        assertThat(listed.get(0).get("description").asString()).isEqualTo("laptop");
        assertThat(listed.toString()).doesNotContain(secret);
        assertThat(ok("GET", "/v1/keys", "").get("items")).hasSize(2);

        done(run("POST", "/v1/keys/" + access + "/disable", ""));
        assertThat(storedKey(access).enabled()).isFalse();
        done(run("POST", "/v1/keys/" + access + "/enable", ""));
        assertThat(storedKey(access).enabled()).isTrue();
        done(run("DELETE", "/v1/keys/" + access, ""));
        refused(run("POST", "/v1/keys/" + access + "/enable", ""), 404, "NoSuchAccessKey");
        refused(run("POST", "/v1/keys", "{\"account\":\"bob\"}"), 404, "NoSuchAccount");
    }

    @Test
    void onlyKeysOfTheRootAccountGetIn() {
        ok("POST", "/v1/accounts", "{\"name\":\"alice\"}");
        JsonNode key = ok("POST", "/v1/keys", "{\"account\":\"alice\"}");
        assertThat(run("GET", "/v1/status", "", "s3").status()).isEqualTo(200);
        refused(run("GET", "/v1/status", "", "sns"), 400, "AuthorizationHeaderMalformed");
        accessKey = key.get("accessKey").asString();
        secretKey = key.get("secretKey").asString();
        refused(run("GET", "/v1/accounts", ""), 403, "AccessDenied");
        secretKey = "wrong";
        refused(run("GET", "/v1/accounts", ""), 403, "SignatureDoesNotMatch");
        for (String path : List.of("/v1/accounts", "/v1/nothing", "/", "/v1/keys/ROOT/disable", "/healthz/x")) {
            refused(unsigned("GET", path), 403, "AccessDenied");
            refused(unsigned("POST", path), 403, "AccessDenied");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "\"x\"",
                "{",
                "{\"name\":1}",
                "{\"name\":\"\"}",
                "{\"name\":null}",
                "{\"name\":\"a b\"}",
                "{\"name\":\"123456789012\"}",
                "{\"name\":\"-x\"}",
                "{\"name\":\"a\",\"email\":\"none\"}"
            })
    void anAccountNeedsAGoodName(String body) {
        refused(run("POST", "/v1/accounts", body), 400, "InvalidArgument");
        assertThat(group.accounts()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /, 404, NoSuchPath",
        "GET, /v1, 404, NoSuchPath",
        "GET, /v1/, 404, NoSuchPath",
        "GET, /v2/accounts, 404, NoSuchPath",
        "GET, /v1/accounts/, 404, NoSuchAccount",
        "PUT, /v1/accounts, 405, MethodNotAllowed",
        "GET, /v1/accounts/a/enable, 405, MethodNotAllowed",
        "POST, /healthz, 404, NoSuchPath",
        "GET, /v1/buckets?limit=0, 400, InvalidArgument",
        "GET, /v1/buckets?limit=x, 400, InvalidArgument",
    })
    void whatIsntThereIsTold(String method, String path, int status, String code) {
        refused(run(method, path, ""), status, code);
    }

    @Test
    void aLargeBodyIsRefused() {
        refused(run("POST", "/v1/accounts", " ".repeat(70_000)), 413, "BodyTooLarge");
    }

    @Test
    void bucketsAndTheirUsageComeInPages() {
        for (String name : List.of("a-bucket", "b-bucket", "c-bucket")) {
            Bucket bucket = group.given().bucket(ofTwoPartitions(name));
            for (String key : List.of("a", "b", "c", "x", "y", "z")) {
                group.given().object(bucket, key, 500);
            }
        }
        JsonNode first = ok("GET", "/v1/buckets?limit=2", "");
        assertThat(first.get("items")).hasSize(2);
        assertThat(first.get("next").asString()).isEqualTo("b-bucket");
        JsonNode second = ok("GET", "/v1/usage?after=b-bucket", "");
        assertThat(second.get("next").isNull()).isTrue();
        JsonNode usage = second.get("items").get(0);
        assertThat(usage.get("bucket").asString()).isEqualTo("c-bucket");
        assertThat(usage.get("bytes").asLong()).as("of both partitions").isEqualTo(3000);
        assertThat(usage.get("objects").asLong()).isEqualTo(6);
        assertThat(usage.get("owner").asString()).as("the account's name").isEqualTo("root");
    }

    @Test
    void aBucketOfAnyAccountIsDeletedAndWithForceAlsoWhatIsInIt() {
        ok("POST", "/v1/accounts", "{\"name\":\"alice\"}");
        AccountId alice = group.accounts().stream()
                .map(Account::id)
                .filter(id -> !id.equals(ROOT))
                .findFirst()
                .orElseThrow();
        Bucket bucket = group.given().bucket("b", alice);
        group.given().object(bucket, "key", 1);
        refused(run("DELETE", "/v1/buckets/b", ""), 409, "BucketNotEmpty");
        refused(run("DELETE", "/v1/buckets/b?force=yes", ""), 400, "InvalidArgument");
        assertThat(group.ask(new BucketQuery.ListPurges()).purges()).isEmpty();
        JsonNode purge = ok("DELETE", "/v1/buckets/b?force=true", "");
        assertThat(purge.get("state").asString()).isEqualTo("RUNNING");
        Partition only = bucket.partitions().getFirst();
        group.execute(
                only.group(), new ObjectCommand.PurgePartition(bucket.id(), only.id(), ByteBuffer.allocate(0), 10, 0));
        done(run("DELETE", "/v1/buckets/b", ""));
        refused(run("DELETE", "/v1/buckets/b", ""), 404, "NoSuchBucket");
    }

    private static Bucket ofTwoPartitions(String name) {
        long id = name.charAt(0);
        return TestValues.bucket(
                new BucketId(id),
                name,
                ROOT,
                "us-east-1",
                0,
                Bucket.State.ACTIVE,
                Versioning.UNVERSIONED,
                "",
                List.of(
                        new Partition(new PartitionId(2 * id), "", "m", new GroupId(1), 1),
                        new Partition(new PartitionId(2 * id + 1), "m", "", new GroupId(1), 1)));
    }

    @Test
    void aTokenLivesFromCreationToDeletion() {
        X509Certificate issuer = new TestAuthority().authority().certificate();
        authority = Optional.of(issuer);
        JsonNode made = ok("POST", "/v1/tokens", "{\"role\":\"dataserver\",\"ttl\":\"2h\"}");

        assertThat(made.propertyNames()).containsExactly("token", "id", "role", "expires", "joinLine");
        Invitation invitation = Invitation.parse(made.get("token").asString());
        String id = made.get("id").asString();
        assertThat(id).isEqualTo(invitation.id());
        assertThat(made.get("role").asString()).isEqualTo("dataserver");
        assertThat(Instant.parse(made.get("expires").asString()))
                .isEqualTo(clock.instant().plus(Duration.ofHours(2)));
        JoinToken kept = group.ask(new ClusterQuery.ListTokens()).tokens().getFirst();
        assertThat(kept.id()).isEqualTo(id);
        assertThat(kept.role()).isEqualTo(Node.Role.DATASERVER);
        assertThat(kept.secretHash()).isEqualTo(ByteBuffer.wrap(invitation.secretHash()));

        JsonNode listed = ok("GET", "/v1/tokens", "").get("items").get(0);
        assertThat(listed.propertyNames()).containsExactly("id", "role", "state", "nodeId", "expires");
        assertThat(listed.get("state").asString()).isEqualTo("OPEN");
        now += 7_200_000;
        assertThat(ok("GET", "/v1/tokens", "").get("items").get(0).get("state").asString())
                .isEqualTo("EXPIRED");
        done(run("DELETE", "/v1/tokens/" + id, ""));
        refused(run("DELETE", "/v1/tokens/" + id, ""), 404, "NoSuchToken");
        assertThat(run("DELETE", "/v1/tokens/" + invitation.text(), "").text()).doesNotContain(invitation.text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"role\":\"root\"}",
                "{\"role\":\"GATEWAY\"}",
                "{\"role\":\"gateway\",\"ttl\":\"1\"}",
                "{\"role\":\"gateway\",\"ttl\":\"59 s\"}",
                "{\"role\":\"gateway\",\"ttl\":\"31 d\"}",
            })
    void aTokenNeedsARoleAndALife(String body) {
        authority = Optional.of(new TestAuthority().authority().certificate());
        refused(run("POST", "/v1/tokens", body), 400, "InvalidArgument");
        assertThat(group.ask(new ClusterQuery.ListTokens()).tokens()).isEmpty();
    }

    @Test
    void aSealedTokenOpensOnlyWithTheCallersSecretKey() throws Exception {
        authority = Optional.of(new TestAuthority().authority().certificate());
        SecureRandom random = new SecureRandom();
        String sealed = ok("POST", "/v1/tokens", "{\"role\":\"metaserver\",\"sealFor\":\"pod-1\"}")
                .get("token")
                .asString();

        assertThatThrownBy(() -> Invitation.parse(sealed)).isInstanceOf(IllegalArgumentException.class);
        Invitation opened = Invitation.open(sealed, ROOT_SECRET, "pod-1", random);
        assertThat(group.ask(new ClusterQuery.ListTokens()).tokens().getFirst().secretHash())
                .isEqualTo(ByteBuffer.wrap(opened.secretHash()));
        for (String other : List.of(
                opened.text(),
                "",
                opened.sealed("another secret", "pod-1", random),
                opened.sealed(ROOT_SECRET, "pod-2", random))) {
            assertThatThrownBy(() -> Invitation.open(other, ROOT_SECRET, "pod-1", random))
                    .isInstanceOf(GeneralSecurityException.class);
        }
        refused(run("POST", "/v1/tokens", "{\"role\":\"host\",\"sealFor\":\"pod-1\"}"), 400, "InvalidArgument");
    }

    @Test
    void nothingJoinsAStoreOfOneProcess() {
        refused(run("POST", "/v1/tokens", "{\"role\":\"gateway\"}"), 409, "OneProcess");
    }

    @Test
    void anOperatorsKeyIsMadeEnabledOrGivenItsNewSecret() throws Exception {
        group.execute(new AccountCommand.SetAccessKeyEnabled("ROOT", false));
        accounts.ensureRootKey(ROOT, "ROOT", ROOT_SECRET);
        assertThat(storedKey("ROOT").enabled()).isTrue();
        accounts.ensureRootKey(ROOT, "ROOT", "another");
        assertThat(sealer.open("ROOT", storedKey("ROOT").sealedSecret())).isEqualTo(Secret.of("another"));
        AccountId other = accounts.createAccount("other", "", "").id();
        assertThatThrownBy(() -> accounts.ensureRootKey(other, "ROOT", "x")).isInstanceOf(RefusedException.class);
    }

    @Test
    void anAccountMayHaveAnOwnershipOfItsOwnForNewBuckets() throws Exception {
        ok("POST", "/v1/accounts", "{\"name\":\"old-app\"}");
        String path = "/v1/accounts/old-app/ownership";
        assertThat(ok("GET", path, "").get("ownership").asString()).isEqualTo("default");

        done(run("PUT", path, "{\"ownership\":\"ObjectWriter\"}"));
        assertThat(ok("GET", path, "").get("ownership").asString()).isEqualTo("ObjectWriter");
        // This is the stored form, which later releases must read.
        assertThat(group.calls(ClusterCommand.SetDocument.class))
                .singleElement()
                .satisfies(stored -> {
                    assertThat(stored.name()).matches("account-object-ownership/[0-9]{12}");
                    assertThat(StandardCharsets.UTF_8
                                    .decode(group.document(stored.name())
                                            .orElseThrow()
                                            .value()
                                            .duplicate())
                                    .toString())
                            .isEqualTo("ObjectWriter");
                });
        refused(run("PUT", path, "{\"ownership\":\"Mine\"}"), 400, "InvalidArgument");
        refused(run("PUT", path, "{}"), 400, "InvalidArgument");
        refused(run("GET", "/v1/accounts/nobody/ownership", ""), 404, "NoSuchAccount");

        done(run("PUT", path, "{\"ownership\":\"default\"}"));
        assertThat(ok("GET", path, "").get("ownership").asString()).isEqualTo("default");
    }
}
