package io.coffer.gateway.api.s3;

import static io.coffer.gateway.api.s3.PipelineFixture.anonymous;
import static io.coffer.gateway.api.s3.PipelineFixture.mine;
import static io.coffer.gateway.api.s3.PipelineFixture.signed;
import static io.coffer.gateway.api.s3.PipelineFixture.theirs;
import static io.coffer.gateway.core.response.S3Response.slow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.gateway.access.auth.AuthFixture;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.Route.Kind;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class S3ServiceTest {
    @AutoClose
    private final PipelineFixture fixture = new PipelineFixture();

    private final Scripted get =
            new Scripted("GetObject", Route.of("GET", Kind.OBJECT), "s3:GetObject", BodyPolicy.NONE);
    private final Scripted head =
            new Scripted("HeadObject", Route.of("HEAD", Kind.OBJECT), "s3:GetObject", BodyPolicy.NONE);
    private final Scripted put =
            new Scripted("PutObject", Route.of("PUT", Kind.OBJECT), "s3:PutObject", BodyPolicy.DATA);
    private final Scripted deletes = new Scripted(
            "DeleteObjects", Route.of("POST", Kind.BUCKET, "delete"), "s3:DeleteObject", BodyPolicy.document(1 << 20));
    private final Scripted list =
            new Scripted("ListObjects", Route.of("GET", Kind.BUCKET), "s3:ListBucket", BodyPolicy.NONE);
    private final Scripted location = new Scripted(
            "GetBucketLocation", Route.of("GET", Kind.BUCKET, "location"), "s3:GetBucketLocation", BodyPolicy.NONE);
    private final Scripted create =
            new Scripted("CreateBucket", Route.of("PUT", Kind.BUCKET), "s3:CreateBucket", BodyPolicy.document(1 << 20));
    private final Scripted buckets =
            new Scripted("ListBuckets", Route.of("GET", Kind.SERVICE), "s3:ListAllMyBuckets", BodyPolicy.NONE);

    /** An operation's behaviour in place of answering 200. */
    @FunctionalInterface
    private interface Script {
        S3Response run(Request request) throws RequestException, IOException;
    }

    private static final class Scripted extends PipelineFixture.Spy {
        private Script script = request -> S3Response.empty(200, Headers.EMPTY);

        Scripted(String name, Route route, String action, BodyPolicy body) {
            super(new OperationSpec(name, route, Set.of(action), body));
        }

        @Override
        public S3Response handle(Request request) throws RequestException, IOException {
            super.handle(request);
            return script.run(request);
        }
    }

    private FakeExchange run(FakeExchange exchange) {
        return run(service(), exchange);
    }

    private S3Service service() {
        return fixture.service(List.of(get, head, put, deletes, list, location, create, buckets));
    }

    private static FakeExchange run(S3Service service, FakeExchange exchange) {
        service.handle(exchange);
        return exchange;
    }

    private static void assertError(FakeExchange exchange, RequestError error) {
        assertThat(exchange.status()).as(exchange.text()).isEqualTo(error.status());
        assertThat(exchange.element("Code")).isEqualTo(error.code());
    }

    @Test
    void anAnswerCarriesItsIds() {
        FakeExchange exchange = run(signed(mine(), "GET", "/mine/a%20key"));

        assertThat(exchange.status()).isEqualTo(200);
        String id = exchange.headers().first("x-amz-request-id");
        assertThat(id).matches("[0-9A-F]{16}");
        assertThat(exchange.headers().first("x-amz-id-2")).matches("[A-Za-z0-9+/]{32}");
        assertThat(exchange.headers().first("Server")).isEqualTo("Coffer");
        Request seen = get.requests.getFirst();
        assertThat(seen.id()).isEqualTo(id);
        assertThat(seen.target()).isEqualTo(new Target.ObjectTarget("mine", "a key"));
        assertThat(seen.host()).isEqualTo("http://localhost:9000");
        assertThat(seen.authorizedBucket().id()).isEqualTo(new BucketId(1));
    }

    @Test
    void virtualHostStyleReachesTheSameBucket() {
        FakeExchange exchange = run(signed(mine(), "GET", "/dir/key", "Host", "mine.s3.example.com:9000"));

        assertThat(exchange.status()).isEqualTo(200);
        assertThat(get.requests.getFirst().target()).isEqualTo(new Target.ObjectTarget("mine", "dir/key"));
    }

    @Test
    void anErrorIsADocument() {
        get.script = request -> {
            throw new RequestException(RequestError.NO_SUCH_KEY)
                    .with("Key", "a<b")
                    .withHeader("x-amz-delete-marker", "true");
        };
        FakeExchange exchange = run(signed(mine(), "GET", "/mine/a%3Cb"));

        assertThat(exchange.status()).isEqualTo(404);
        assertThat(exchange.headers().first("Content-Type")).isEqualTo("application/xml");
        assertThat(exchange.headers().first("x-amz-delete-marker")).isEqualTo("true");
        assertThat(exchange.text())
                .isEqualTo("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<Error><Code>NoSuchKey</Code>"
                        + "<Message>The specified key does not exist.</Message><Key>a&lt;b</Key>"
                        + "<Resource>/mine/a&lt;b</Resource><RequestId>"
                        + exchange.headers().first("x-amz-request-id") + "</RequestId><HostId>"
                        + exchange.headers().first("x-amz-id-2") + "</HostId></Error>");
    }

    @Test
    void aHeadErrorHasNoBodyAndNeitherHasNotModified() {
        head.script = request -> {
            throw new RequestException(RequestError.NO_SUCH_KEY);
        };
        FakeExchange missing = run(signed(mine(), "HEAD", "/mine/k"));
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.text()).isEmpty();
        assertThat(missing.announced()).isEqualTo(-1);

        get.script = request -> {
            throw new RequestException(RequestError.NOT_MODIFIED).withHeader("ETag", "\"x\"");
        };
        FakeExchange unchanged = run(signed(mine(), "GET", "/mine/k"));
        assertThat(unchanged.status()).isEqualTo(304);
        assertThat(unchanged.text()).isEmpty();
        assertThat(unchanged.headers().first("ETag")).isEqualTo("\"x\"");
    }

    @Test
    void aBugIsAnInternalErrorThatTellsNothing() {
        get.script = request -> {
            throw new IllegalStateException("the password is sesame");
        };
        FakeExchange exchange = run(signed(mine(), "GET", "/mine/k"));

        assertError(exchange, RequestError.INTERNAL_ERROR);
        assertThat(exchange.text()).doesNotContain("sesame");
        get.script = request -> {
            throw new IOException("disk on fire");
        };
        assertError(run(signed(mine(), "GET", "/mine/k")), RequestError.INTERNAL_ERROR);
    }

    @Test
    void onlyTheOwnerGetsThroughAndMissingBucketsAreTold() {
        assertError(run(signed(mine(), "GET", "/theirs/k")), RequestError.ACCESS_DENIED);
        assertError(run(signed(theirs(), "GET", "/mine")), RequestError.ACCESS_DENIED);
        assertError(run(anonymous("GET", "/mine/k")), RequestError.ACCESS_DENIED);
        assertError(run(anonymous("PUT", "/new-bucket")), RequestError.ACCESS_DENIED);
        assertError(run(anonymous("GET", "/")), RequestError.ACCESS_DENIED);
        assertError(run(signed(mine(), "GET", "/nowhere/k")), RequestError.NO_SUCH_BUCKET);
        assertThat(get.requests).isEmpty();
        assertThat(list.requests).isEmpty();
        assertThat(run(signed(theirs(), "GET", "/")).status()).isEqualTo(200);
        assertThat(run(signed(theirs(), "PUT", "/mine")).status()).isEqualTo(200);
    }

    /** The operation finds these versions in turn. A tag lets others read them. */
    private FakeExchange readReplaced(boolean tagged, long... versions) throws RequestException {
        get.requests.clear();
        AccountId owner = PipelineFixture.OTHER.id();
        fixture.resources.policyOf("theirs", """
                {"Statement":{"Effect":"Allow","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::theirs/*",
                "Condition":{"StringEquals":{"s3:ExistingObjectTag/a":"b"}}}}
                """);
        fixture.resources.put("k", 1, owner, null, Map.of("a", "b"));
        get.script = request -> {
            int turn = get.requests.size() - 1;
            Map<String, String> tags = tagged ? Map.of("a", "b") : Map.of();
            request.permit().check(fixture.resources.put("k", versions[turn], owner, null, tags));
            return S3Response.empty(200, Headers.EMPTY);
        };
        return run(signed(mine(), "GET", "/theirs/k"));
    }

    @Test
    void anObjectThatIsReplacedMeanwhileIsDecidedAboutAgain() throws RequestException {
        assertThat(readReplaced(true, 1).status()).isEqualTo(200);
        assertThat(readReplaced(true, 2, 2).status()).isEqualTo(200);
        assertThat(get.requests).hasSize(2);
        assertError(readReplaced(false, 2, 2), RequestError.ACCESS_DENIED);
        assertThat(get.requests).hasSize(1);
        assertError(readReplaced(true, LongStream.range(2, 99).toArray()), RequestError.SERVICE_UNAVAILABLE);
        assertThat(get.requests).hasSize(32);
    }

    @Test
    void whatIsMissingIsToldToWhoMayListOnly() throws RequestException {
        get.script = request -> {
            throw new RequestException(RequestError.NO_SUCH_KEY);
        };
        put.script = get.script;
        String policy = """
                {"Statement":[{"Effect":"Allow","Principal":"*","Action":["s3:GetObject","s3:PutObject"%s],
                "Resource":["arn:aws:s3:::theirs","arn:aws:s3:::theirs/*"]}]}
                """;
        fixture.resources.policyOf("theirs", policy.formatted(""));
        String[] copying = {"x-amz-copy-source", "/mine/k"};
        assertError(run(signed(mine(), "GET", "/theirs/k")), RequestError.ACCESS_DENIED);
        assertError(run(signed(mine(), "GET", "/theirs/k", copying)), RequestError.ACCESS_DENIED);
        assertError(run(signed(mine(), "PUT", "/theirs/k")), RequestError.ACCESS_DENIED);
        assertError(run(signed(mine(), "PUT", "/theirs/k", copying)), RequestError.NO_SUCH_KEY);
        fixture.resources.policyOf("theirs", policy.formatted(",\"s3:ListBucket\""));
        assertError(run(signed(mine(), "GET", "/theirs/k")), RequestError.NO_SUCH_KEY);
        assertError(run(signed(mine(), "PUT", "/theirs/k")), RequestError.NO_SUCH_KEY);
    }

    @Test
    void namesThatCantBeAreRefusedAfterTheSignature() {
        for (String name : List.of("ab", "a!b", "a%20b", "%C3%A9%C3%A9%C3%A9", "b".repeat(256))) {
            assertError(run(signed(mine(), "GET", "/" + name)), RequestError.INVALID_BUCKET_NAME);
        }
        assertError(run(signed(mine(), "GET", "//key")), RequestError.INVALID_BUCKET_NAME);
        assertThat(run(signed(mine(), "PUT", "/ab")).status())
                .as("CreateBucket checks by its own rules")
                .isEqualTo(200);
        assertThat(run(signed(mine(), "GET", "/mine/" + "k".repeat(1024))).status())
                .isEqualTo(200);
        assertThat(run(signed(mine(), "GET", "/mine/" + "%C3%A9".repeat(512))).status())
                .isEqualTo(200);
        FakeExchange tooLong = run(signed(mine(), "GET", "/mine/" + "%C3%A9".repeat(512) + "k"));
        assertError(tooLong, RequestError.KEY_TOO_LONG);
        assertThat(tooLong.element("Size")).isEqualTo("1025");
        assertThat(tooLong.element("MaxSizeAllowed")).isEqualTo("1024");
        assertError(run(anonymous("GET", "/mine/%zz")), RequestError.INVALID_URI);
    }

    @Test
    void whatIsntOfferedIsToldOnlyToThoseWhoAreKnown() {
        FakeExchange tagging = run(signed(mine(), "PUT", "/mine?tagging"));
        assertError(tagging, RequestError.NOT_IMPLEMENTED);
        FakeExchange patch = run(signed(mine(), "PATCH", "/mine/k"));
        assertError(patch, RequestError.METHOD_NOT_ALLOWED);
        assertThat(patch.element("Method")).isEqualTo("PATCH");
        assertThat(patch.element("ResourceType")).isEqualTo("OBJECT");
        assertThat(patch.headers().first("Allow")).isEqualTo("GET, HEAD, PUT");

        FakeExchange forged = new FakeExchange(
                "PATCH",
                "/mine/k",
                PipelineFixture.signed(mine(), "GET", "/mine/k").head().headers(),
                new byte[0]);
        assertError(run(forged), RequestError.SIGNATURE_DOES_NOT_MATCH);
    }

    @Test
    void preflightsAreRefusedAsForABucketWithoutCors() {
        FakeExchange preflight =
                run(anonymous("OPTIONS", "/mine/k", "Origin", "http://a", "Access-Control-Request-Method", "PUT"));
        assertError(preflight, RequestError.ACCESS_FORBIDDEN);
        assertThat(preflight.element("Message")).isEqualTo("CORSResponse: CORS is not enabled for this bucket.");
        assertThat(preflight.element("Method")).isEqualTo("PUT");
        assertThat(preflight.element("ResourceType")).isEqualTo("OBJECT");
        assertError(run(anonymous("OPTIONS", "/mine/k")), RequestError.BAD_REQUEST);
    }

    @Test
    void nothingOfARefusedBodyIsRead() {
        FakeExchange denied = run(signed(mine(), "PUT", "/theirs/k", new byte[100], RequestSigner.UNSIGNED_PAYLOAD));
        assertError(denied, RequestError.ACCESS_DENIED);
        assertThat(denied.bodyRead()).isFalse();

        FakeExchange endless = run(signed(
                mine(),
                "PUT",
                "/mine/k",
                new byte[100],
                RequestSigner.UNSIGNED_PAYLOAD,
                "Transfer-Encoding",
                "chunked"));
        assertError(endless, RequestError.MISSING_CONTENT_LENGTH);
        FakeExchange huge = run(signed(
                mine(),
                "PUT",
                "/mine/k",
                new byte[100],
                "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
                "x-amz-decoded-content-length",
                Long.toString((5L << 30) + 1)));
        assertError(huge, RequestError.ENTITY_TOO_LARGE);
        assertThat(huge.element("ProposedSize")).isEqualTo("5368709121");
        assertThat(huge.element("MaxSizeAllowed")).isEqualTo("5368709120");
        FakeExchange document =
                run(signed(mine(), "POST", "/mine?delete", new byte[(8 << 20) + 1], RequestSigner.UNSIGNED_PAYLOAD));
        assertError(document, RequestError.MAX_MESSAGE_LENGTH_EXCEEDED);
        for (FakeExchange refused : List.of(endless, huge, document)) {
            assertThat(refused.bodyRead()).isFalse();
        }
        assertThat(put.requests).isEmpty();
        assertThat(deletes.requests).isEmpty();
    }

    @Test
    void aBodyNobodyAskedForIsVerifiedAllTheSame() {
        byte[] body = "hello".getBytes(StandardCharsets.UTF_8);
        String right = "2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824";
        assertThat(run(signed(mine(), "GET", "/mine/k", body, right)).status()).isEqualTo(200);
        assertError(
                run(signed(mine(), "GET", "/mine/k", new byte[1], right)), RequestError.X_AMZ_CONTENT_SHA256_MISMATCH);
        assertError(
                run(signed(mine(), "GET", "/mine/k", new byte[100_000], RequestSigner.UNSIGNED_PAYLOAD)),
                RequestError.MAX_MESSAGE_LENGTH_EXCEEDED);
        assertError(
                run(signed(mine(), "GET", "/mine/k", new byte[1], "STREAMING-AWS4-HMAC-SHA256-PAYLOAD")),
                RequestError.MISSING_CONTENT_LENGTH);
    }

    @Test
    void moreThanTheBoundIsToldToSlowDown() throws Exception {
        fixture.settings = fixture.settings.withMaxInFlight(1);
        S3Service service = service();
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch leave = new CountDownLatch(1);
        get.script = request -> {
            entered.countDown();
            try {
                leave.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return S3Response.empty(200, Headers.EMPTY);
        };
        Thread first = Thread.startVirtualThread(() -> run(service, signed(mine(), "GET", "/mine/k")));
        entered.await();
        assertError(run(service, signed(mine(), "GET", "/mine/k")), RequestError.SLOW_DOWN);
        leave.countDown();
        first.join();
        assertThat(run(service, signed(mine(), "GET", "/mine/k")).status()).isEqualTo(200);
        assertThat(service.metrics().value("coffer.s3.requests.available")).isEqualTo(1);
    }

    /** Whose client takes its object slowly leaves its place to others. */
    @Test
    void downloadsTakeNoPlaceOfOtherRequests() throws Exception {
        fixture.settings = fixture.settings.withMaxInFlight(1);
        S3Service service = service();
        CountDownLatch begun = new CountDownLatch(2);
        CountDownLatch taken = new CountDownLatch(1);
        AtomicInteger closed = new AtomicInteger();
        S3Response.Body slow = new S3Response.Body() {
            @Override
            public void writeTo(ResponseSink sink) throws IOException {
                begun.countDown();
                try {
                    taken.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
                sink.finish();
            }

            @Override
            public void close() {
                closed.incrementAndGet();
            }
        };
        get.script = request -> new S3Response(200, Headers.EMPTY, new S3Response.Content.Stream(0, slow));
        Thread first = Thread.startVirtualThread(() -> run(service, signed(mine(), "GET", "/mine/k")));
        await().until(() -> begun.getCount() == 1);
        Thread second = Thread.startVirtualThread(() -> run(service, signed(mine(), "GET", "/mine/k")));
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(service.metrics().value("coffer.s3.requests.available")).isEqualTo(1);
        assertThat(service.isShortOfDownloads()).isTrue();
        assertError(run(service, signed(mine(), "GET", "/mine/k")), RequestError.SLOW_DOWN);
        assertThat(closed).as("what was read for the refused one is given back").hasValue(1);
        get.script = request -> S3Response.empty(200, Headers.EMPTY);
        assertThat(run(service, signed(mine(), "GET", "/mine/k")).status()).isEqualTo(200);
        taken.countDown();
        first.join();
        second.join();
        assertThat(closed).hasValue(3);
        assertThat(service.isShortOfDownloads()).isFalse();
    }

    @Test
    void formsOfNobodyTakeNoPlaceOfOtherRequests() throws Exception {
        fixture.settings = fixture.settings.withMaxInFlight(1);
        S3Service service = service();
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch leave = new CountDownLatch(1);
        String type = "multipart/form-data; boundary=b";
        FakeExchange form = anonymous("POST", "/mine", "Content-Type", type).sendingWhen(() -> {
            entered.countDown();
            leave.await();
        });
        Thread first = Thread.startVirtualThread(() -> run(service, form));
        assertThat(entered.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(service.metrics().value("coffer.s3.requests.available")).isEqualTo(1);
        assertThat(run(service, signed(mine(), "GET", "/mine/k")).status()).isEqualTo(200);
        assertError(run(service, anonymous("POST", "/mine", "Content-Type", type)), RequestError.SLOW_DOWN);
        leave.countDown();
        first.join();
        assertThat(form.status()).isEqualTo(400);
        assertThat(service.metrics().value("coffer.s3.requests.available")).isEqualTo(1);
    }

    @Test
    void aBucketThatWasMadeAnewIsFoundAndAuthorisedAnew() {
        S3Service service = service();
        assertThat(run(service, signed(mine(), "GET", "/mine/k")).status()).isEqualTo(200);
        get.script = request -> {
            if (request.authorizedBucket().id().value() == 1) {
                throw new RequestException(RequestError.NO_SUCH_BUCKET);
            }
            return S3Response.empty(200, Headers.EMPTY);
        };
        fixture.putBucket("mine", 3, AuthFixture.ACCOUNT.id());
        assertThat(run(service, signed(mine(), "GET", "/mine/k")).status()).isEqualTo(200);

        fixture.putBucket("mine", 1, AuthFixture.ACCOUNT.id());
        fixture.nowMillis += 1000;
        assertError(run(service, signed(mine(), "GET", "/mine/k")), RequestError.NO_SUCH_BUCKET);
        fixture.putBucket("mine", 4, PipelineFixture.OTHER.id());
        assertError(run(service, signed(mine(), "GET", "/mine/k")), RequestError.ACCESS_DENIED);
    }

    /** Writes to a bucket that has been made anew since this gateway saw it; the operation notices when it has read the body. */
    private FakeExchange writeIntoNewBucket(byte[] body, List<byte[]> stored) {
        S3Service service = service();
        fixture.putBucket("mine", 1, AuthFixture.ACCOUNT.id());
        assertThat(run(service, signed(mine(), "GET", "/mine/k")).status()).isEqualTo(200);
        put.script = request -> {
            ByteBuffer all = ByteBuffer.allocate((int) request.body().length());
            for (ByteBuffer piece = request.body().read();
                    piece != null;
                    piece = request.body().read()) {
                all.put(piece);
            }
            if (request.authorizedBucket().id().value() == 1) {
                throw new RequestException(RequestError.NO_SUCH_BUCKET);
            }
            stored.add(all.array());
            return S3Response.empty(200, Headers.EMPTY);
        };
        fixture.putBucket("mine", 3, AuthFixture.ACCOUNT.id());
        return run(service, signed(mine(), "PUT", "/mine/k", body, RequestSigner.UNSIGNED_PAYLOAD));
    }

    @Test
    void aShortBodyIsReadAgainForABucketThatWasMadeAnew() {
        for (int length : new int[] {0, 5, CountedBody.MAX_KEPT_BYTES}) {
            byte[] body = new byte[length];
            Arrays.fill(body, (byte) 7);
            List<byte[]> stored = new ArrayList<>();
            assertThat(writeIntoNewBucket(body, stored).status()).isEqualTo(200);
            assertThat(stored).hasSize(1);
            assertThat(stored.getFirst()).isEqualTo(body);
        }
        // Operations ask the partition before they read a longer one.
        assertError(
                writeIntoNewBucket(new byte[CountedBody.MAX_KEPT_BYTES + 1], new ArrayList<>()),
                RequestError.SERVICE_UNAVAILABLE);
    }

    @Test
    void objectsDontAskForTheirBucketEachTime() {
        S3Service service = service();
        for (int i = 0; i < 10; i++) {
            run(service, signed(mine(), "GET", "/mine/k"));
        }
        assertThat(fixture.group.calls()).hasSize(1);
        run(service, signed(mine(), "GET", "/mine"));
        assertThat(fixture.group.calls()).as("partitions know of their bucket").hasSize(1);
        run(service, signed(mine(), "GET", "/mine?location"));
        run(service, signed(mine(), "GET", "/mine?location"));
        assertThat(fixture.group.calls()).hasSize(3);
    }

    @Test
    void anAnswerThatIsMadeQuicklyIsOrdinary() {
        put.script = request -> slow(() -> S3Response.xml(201, Headers.of("ETag", "e"), document("<A/>")));
        FakeExchange exchange = run(signed(mine(), "PUT", "/mine/k"));
        assertThat(exchange.status()).isEqualTo(201);
        assertThat(exchange.headers().first("ETag")).isEqualTo("e");
        assertThat(exchange.text()).endsWith("<A/>");

        put.script = request -> slow(() -> {
            throw new RequestException(RequestError.INVALID_PART);
        });
        assertError(run(signed(mine(), "PUT", "/mine/k")), RequestError.INVALID_PART);
    }

    @Test
    void anAnswerThatTakesLongIsKeptAliveWithWhiteSpace() {
        fixture.keepAliveEvery(Duration.ofMillis(5));
        FakeExchange exchange = signed(mine(), "PUT", "/mine/k");
        put.script = request -> slow(() -> {
            Awaitility.await().until(() -> exchange.flushes() > 3);
            return S3Response.xml(200, Headers.EMPTY, document("<A/>"));
        });
        run(exchange);
        assertThat(exchange.status()).isEqualTo(200);
        assertThat(exchange.headers().first("Content-Type")).isEqualTo("application/xml");
        assertThat(exchange.text()).matches("<\\?xml version=\"1.0\" encoding=\"UTF-8\"\\?>\n +<A/>");
        assertThat(exchange.finished()).isTrue();

        FakeExchange empty = signed(mine(), "PUT", "/mine/k");
        put.script = request -> slow(() -> {
            Awaitility.await().until(() -> empty.flushes() > 1);
            return S3Response.empty(200, Headers.EMPTY);
        });
        run(empty);
        assertThat(empty.text()).endsWith(" <Result/>");

        FakeExchange failing = signed(mine(), "PUT", "/mine/k");
        put.script = request -> slow(() -> {
            Awaitility.await().until(() -> failing.flushes() > 1);
            throw new RequestException(RequestError.INVALID_PART);
        });
        run(failing);
        assertThat(failing.status()).isEqualTo(200);
        assertThat(failing.element("Code")).isEqualTo("InvalidPart");
        assertThat(fixture.observed.getLast().status())
                .as("it failed all the same")
                .isEqualTo(400);
        assertThat(failing.text().indexOf("<?xml")).isEqualTo(failing.text().lastIndexOf("<?xml"));
    }

    private static ByteBuffer document(String text) {
        return ByteBuffer.wrap(
                ("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + text).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void everyRequestIsObservedAlsoWhenTheClientIsGone() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        S3Metrics metrics = new S3Metrics(registry);
        put.script = request -> {
            request.body().read();
            return S3Response.empty(200, Headers.EMPTY);
        };
        run(signed(mine(), "PUT", "/mine/k", new byte[100], RequestSigner.UNSIGNED_PAYLOAD));
        run(signed(mine(), "GET", "/theirs/k"));
        run(signed(mine(), "GET", "/mine/k").gone());
        fixture.observed.forEach(metrics::answered);

        assertThat(fixture.observed)
                .extracting(RequestObserver.Answered::operation, RequestObserver.Answered::status)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("PutObject", 200),
                        org.assertj.core.groups.Tuple.tuple("GetObject", 403),
                        org.assertj.core.groups.Tuple.tuple("GetObject", 200));
        assertThat(fixture.observed.get(2).complete()).isFalse();
        assertThat(registry.get("coffer.s3.requests")
                        .tags("operation", "PutObject", "status", "2xx")
                        .timer()
                        .count())
                .isEqualTo(1);
        assertThat(registry.get("coffer.s3.body.received")
                        .tag("operation", "PutObject")
                        .counter()
                        .count())
                .isEqualTo(100);
        assertThat(registry.get("coffer.s3.errors")
                        .tag("code", "AccessDenied")
                        .counter()
                        .count())
                .isEqualTo(1);
    }
}
