package io.coffer.gateway.access.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.CatalogFixture;
import io.coffer.gateway.access.auth.AccountBlocks;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.Authorizer;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.StoredFacts;
import io.coffer.gateway.access.log.AccessLog;
import io.coffer.gateway.access.meter.TestMetering;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.api.s3.S3Service;
import io.coffer.gateway.api.s3.S3Settings;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectLookup;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Every S3 operation, sent through the pipeline with the real keys of every kind of caller. {@code PrivilegeMatrixTest} tries all policies
 * and grants on the decision alone; this adds what only stored identities have: operators' roles, and keys that have ended.
 */
final class StoredCallersMatrixTest extends IdentityFixture {
    private static final String DONE = "done";
    private static final String DENIED = "AccessDenied";
    private static final String NO_KEY = "InvalidAccessKeyId";

    /** A sender with its expected results in the bucket of {@code lab}, and when it lists or creates buckets. */
    private record Sender(
            String name, String accessKey, String secret, String token, String inBucket, String withoutBucket) {
        Sender(String name, AccessKeys.Issued key, String inBucket, String withoutBucket) {
            this(name, key.key().accessKey(), key.secret(), "", inBucket, withoutBucket);
        }

        Sender(String name, Sessions.Issued issued, String answer) {
            this(name, issued.session().accessKey(), issued.session().secret(), issued.token(), answer, answer);
        }
    }

    /** Answers in place of an operation. If the operation would ask for its permission itself, this does so too. */
    private record Stand(OperationSpec spec, Authorizer access) implements Operation {
        @Override
        public S3Response handle(Request request) throws RequestException {
            if (spec.decidesItself()) {
                access.require(new AccessQuestion(
                        request, spec.actions(), request.target(), request.authorizedBucket(), null));
            }
            return S3Response.empty(200, Headers.EMPTY);
        }
    }

    private List<Sender> senders() throws RequestException {
        User ann = user(lab, "ann", "AmazonS3FullAccess");
        AccessKeys.Issued disabled = key(ann);
        AccessKeys.Issued deleted = key(ann);
        Sessions.Issued ended = here.sessions().ofKey(sign(here, deleted), Session.Terms.NONE, Duration.ofHours(1));
        here.keys().change(OPERATOR, disabled.key(), key -> key.withEnabled(false));
        here.keys().delete(OPERATOR, deleted.key());
        User away = here.entities()
                .change(OPERATOR, user(lab, "away", "AmazonS3FullAccess"), user -> user.withEnabled(false));
        List<Sender> senders = new ArrayList<>(List.of(
                new Sender("the account's root", rootKey(lab), DONE, DONE),
                new Sender("a user with a policy", key(ann), DONE, DONE),
                new Sender(
                        "its session",
                        here.sessions().ofKey(sign(here, key(ann)), Session.Terms.NONE, Duration.ofHours(1)),
                        DONE),
                new Sender("a user without a policy", key(user(lab, "bob")), DENIED, DENIED),
                new Sender("a disabled key", disabled, NO_KEY, NO_KEY),
                new Sender("a deleted key", deleted, NO_KEY, NO_KEY),
                new Sender("its session", ended, "InvalidToken"),
                new Sender("a disabled user", key(away), NO_KEY, NO_KEY),
                new Sender("the cluster's root", rootKey(root), DENIED, DONE),
                new Sender("a user of another account", key(user(root, "cy", "AmazonS3FullAccess")), DENIED, DONE)));
        for (OperatorRole role : List.of(
                OperatorRole.TENANT_ADMIN, OperatorRole.READ_ONLY, OperatorRole.OPERATIONS, OperatorRole.FULL)) {
            User operator = here.entities()
                    .change(
                            OPERATOR,
                            user(role.isOfCluster() ? root : lab, role.name()),
                            user -> user.withOperator(role));
            senders.add(new Sender(role.name(), key(operator), DENIED, DENIED));
        }
        return senders;
    }

    private FakeExchange request(Route route, Sender sender) throws RequestException {
        Map<String, String> query = new TreeMap<>(route.queryValues());
        route.subresources().forEach(name -> query.putIfAbsent(name, name.equals("events") ? "s3:ObjectAcl:Put" : ""));
        String target = switch (route.kind()) {
                    case SERVICE -> "/";
                    case BUCKET -> "/photos";
                    case OBJECT -> "/photos/key";
                    case CONTROL -> "/v20180820/tags/arn:aws:s3:::photos";
                }
                + query.entrySet().stream()
                        .map(one -> one.getKey() + "=" + one.getValue())
                        .collect(Collectors.joining("&", "?", ""));
        Headers.Builder headers = new Headers.Builder()
                .add("Host", "localhost")
                .add("Content-Length", "0")
                .add("x-amz-security-token", sender.token);
        if (route.kind() == Route.Kind.CONTROL) {
            headers.add("x-amz-account-id", lab.id().value());
        }
        route.headers().forEach(name -> headers.add(name, "photos/source"));
        Headers signed = new RequestSigner(sender.accessKey, Secret.of(sender.secret), "us-east-1", "s3")
                .sign(Request.parse(route.method(), target, headers.build(), null), RequestSigner.UNSIGNED_PAYLOAD, now)
                .headers();
        return new FakeExchange(route.method(), target, signed, new byte[0]);
    }

    @Test
    void eachSenderGetsTheSameAnswerFromEveryOperation() throws Exception {
        group.given().bucket("photos", lab.id());
        MetadataService metadata = new MetadataService(group, clock, Random::new, Duration.ofSeconds(1));
        BucketDocuments documents = new BucketDocuments(metadata, new BucketCache(metadata, clock));
        Authorizer access = new Authorizer(
                new StoredFacts(
                        metadata,
                        new ObjectLookup(metadata),
                        documents,
                        new AccountBlocks(metadata, clock),
                        new KeyStore(metadata, RootKeys.NONE, "us-east-1", clock, new SecureRandom()),
                        TestSwitches.of()),
                TestShares.standard());
        // A form is signed in its body, and then decided about as PutObject is.
        List<Stand> operations = CatalogFixture.CATALOG.operations().stream()
                .filter(operation -> !operation.spec().name().equals("PostObject"))
                .map(operation -> new Stand(operation.spec(), access))
                .toList();
        S3Service s3 = new S3Service(
                S3Settings.DEFAULT,
                new S3Service.Dependencies(
                        new RequestIds(clock, Random::new),
                        new Authenticator(AuthSettings.DEFAULT, there.credentials()),
                        access,
                        new BucketCache(metadata, clock),
                        documents,
                        TestSwitches.of(),
                        new Hosts(TestSwitches.of(), List.of()),
                        answered -> {},
                        AuditLog.NONE,
                        AccessLog.NONE,
                        TestShares.standard(),
                        new TestMetering().build(),
                        UnaryOperator.identity()),
                operations);
        assertThat(operations).hasSizeGreaterThan(50);
        for (Sender sender : senders()) {
            for (Stand operation : operations) {
                FakeExchange exchange = request(operation.spec.route(), sender);
                s3.handle(exchange);
                String expected = List.of("ListBuckets", "CreateBucket").contains(operation.spec.name())
                        ? sender.withoutBucket
                        : sender.inBucket;
                String about = sender.name + ": " + operation.spec.name();
                if (expected.equals(DONE)) {
                    assertThat(exchange.status())
                            .as("%s: %s", about, exchange.text())
                            .isEqualTo(200);
                } else if (operation.spec.route().method().equals("HEAD")) {
                    assertThat(exchange.status()).as(about).isIn(400, 403);
                } else {
                    assertThat(exchange.text()).as(about).contains("<Code>" + expected + "</Code>");
                }
            }
        }
    }
}
