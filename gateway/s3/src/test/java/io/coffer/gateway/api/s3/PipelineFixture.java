package io.coffer.gateway.api.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.gateway.access.auth.AuthFixture;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.Authorizer;
import io.coffer.gateway.access.auth.FakeResources;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.log.AccessLog;
import io.coffer.gateway.access.meter.Metering;
import io.coffer.gateway.access.meter.TestMetering;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.switches.SigV2;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** A pipeline over operations that only remember they were reached, with two accounts and their buckets. */
final class PipelineFixture implements AutoCloseable {
    static final long NOW = AuthFixture.NOW;
    static final Account OTHER =
            new Account(new AccountId("000000000002"), "e".repeat(64), "other", "", false, true, 0);
    static final String OTHER_KEY = "OTHERKEY";
    static final String OTHER_SECRET = "other-secret";

    final AuthFixture.Keys keys = AuthFixture.keys().add(OTHER_KEY, OTHER_SECRET, OTHER, true);

    final MemoryMetadata group = new MemoryMetadata(() -> NOW).upgraded();
    final List<RequestObserver.Answered> observed = Collections.synchronizedList(new ArrayList<>());
    final List<AuditEvent> audited = Collections.synchronizedList(new ArrayList<>());
    boolean auditsDeletions;
    final TestMetering metering = new TestMetering();
    Duration patience = Metering.PATIENCE;
    long nowMillis = NOW;
    S3Settings settings = S3Settings.DEFAULT.withBaseDomains(List.of("s3.example.com"));
    Switches switches = Switches.DEFAULT;
    final FakeResources resources = new FakeResources();
    AuthSettings auth = AuthSettings.DEFAULT.withSigV2(SigV2.TRUE);

    PipelineFixture() {
        putBucket("mine", 1, AuthFixture.ACCOUNT.id());
        putBucket("theirs", 2, OTHER.id());
    }

    /** Makes a bucket, in the place of any other of that name. */
    void putBucket(String name, long id, AccountId owner) {
        group.given()
                .unopenedBucket(TestValues.bucket(
                        new BucketId(id),
                        name,
                        owner,
                        "us-east-1",
                        0,
                        Bucket.State.ACTIVE,
                        Versioning.UNVERSIONED,
                        "",
                        List.of()));
    }

    @Override
    public void close() {
        group.close();
        assertThat(group.commands()).as("the pipeline changes nothing").isEmpty();
    }

    /** An operation that remembers its requests. */
    static class Spy implements Operation {
        private final OperationSpec spec;
        final List<Request> requests = new ArrayList<>();

        Spy(OperationSpec spec) {
            this.spec = spec;
        }

        @Override
        public OperationSpec spec() {
            return spec;
        }

        @Override
        public S3Response handle(Request request) throws RequestException, IOException {
            requests.add(request);
            return S3Response.empty(200, Headers.EMPTY);
        }
    }

    Authenticator authenticator() {
        return new Authenticator(auth, keys);
    }

    S3Service service(List<? extends Operation> operations) {
        InstantSource clock = () -> Instant.ofEpochMilli(nowMillis);
        SplittableRandom random = new SplittableRandom(7);
        MetadataService metadata = new MetadataService(group, clock, () -> random, Duration.ofSeconds(1));
        return new S3Service(
                settings,
                new S3Service.Dependencies(
                        new RequestIds(clock, () -> random),
                        authenticator(),
                        new Authorizer(resources, TestShares.standard()),
                        new BucketCache(metadata, clock),
                        new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                        TestSwitches.supplied(() -> switches),
                        new Hosts(TestSwitches.supplied(() -> switches), settings.baseDomains()),
                        observed::add,
                        new AuditLog() {
                            @Override
                            public void record(AuditEvent event) {
                                audited.add(event);
                            }

                            @Override
                            public boolean recordsDeletions() {
                                return auditsDeletions;
                            }
                        },
                        AccessLog.NONE,
                        FairShares.of(settings.maxConnections(), _ -> ""),
                        metering.build(patience),
                        UnaryOperator.identity()),
                operations);
    }

    static RequestSigner mine() {
        return new RequestSigner(AuthFixture.ACCESS_KEY, Secret.of(AuthFixture.SECRET), "us-east-1", "s3");
    }

    static RequestSigner theirs() {
        return new RequestSigner(OTHER_KEY, Secret.of(OTHER_SECRET), "us-east-1", "s3");
    }

    /** Parses a request line and headers for signing, in the same way as the pipeline. */
    static Request toSign(String method, String target, Headers headers) {
        try {
            return new RequestParser(
                            new Hosts(TestSwitches.supplied(() -> Switches.DEFAULT), List.of("s3.example.com")))
                    .parse(method, target, headers);
        } catch (RequestException e) {
            throw new AssertionError(target, e);
        }
    }

    static FakeExchange signed(RequestSigner signer, String method, String target, String... headers) {
        return signed(signer, method, target, new byte[0], RequestSigner.UNSIGNED_PAYLOAD, headers);
    }

    static FakeExchange signed(
            RequestSigner signer, String method, String target, byte[] body, String payload, String... headers) {
        Headers plain = host(Headers.of(headers));
        Headers all = signer.sign(toSign(method, target, plain), payload, NOW).headers();
        return new FakeExchange(method, target, all, body);
    }

    private static Headers host(Headers headers) {
        if (headers.contains("Host")) {
            return headers;
        }
        Headers.Builder builder = new Headers.Builder().add("Host", "localhost:9000");
        for (Header line : headers) {
            builder.add(line.name(), line.value());
        }
        return builder.build();
    }

    static FakeExchange anonymous(String method, String target, String... headers) {
        return new FakeExchange(method, target, host(Headers.of(headers)), new byte[0]);
    }

    /** Sets the interval at which a slow answer gets white space. */
    void keepAliveEvery(Duration interval) {
        settings = new S3Settings(
                settings.baseDomains(),
                settings.maxInFlight(),
                settings.maxConnections(),
                interval,
                settings.corsOrigins());
    }
}
