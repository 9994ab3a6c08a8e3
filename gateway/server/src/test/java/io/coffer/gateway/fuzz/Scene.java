package io.coffer.gateway.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.suite.Fuzzer;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.S3Samples;
import io.coffer.gateway.api.sftp.SftpFuzzer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.http.server.HttpFuzzers;
import io.coffer.gateway.core.http.server.HttpServer;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.policy.IpRange;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A whole gateway in memory with a tenant's buckets, and a fuzzer for each of its front ends. An input is a request without the version of HTTP,
 * with bare line feeds, and with variables such as {@code $KEY}. It is signed after it was damaged, so that it reaches the operation.
 */
final class Scene implements AutoCloseable {
    static final String MANIFEST = """
            [{"path":"/box/source","etag":"9a0364b9e99bb480dd25e1f0284c8555","size_bytes":7},{"path":"box/source","range":"1-2"}]\
            """;

    /** Larger objects need dataservers. */
    private static final int MAX_DATA = 16_000;

    /** The admin routes that look up a name or connect to it. */
    private static final Pattern OUTWARD = Pattern.compile("event|remote|replica|adopt|pair|domain|openid|purge");

    private static final Pattern VARIABLE = Pattern.compile("\\$[A-Z]+");
    private static final List<String> OPTIONS = S3Samples.ofOptions();
    private static final List<String> DOCUMENTS = S3Samples.ofDocuments();
    private static List<String> routes = List.of();

    private final MemoryGateways store = new MemoryGateways();
    private final Map<String, String> variables = new HashMap<>();
    private final List<Throwable> logged = new CopyOnWriteArrayList<>();
    private final Thread thread = Thread.currentThread();
    private final Logger log = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Gateway gateway;
    private final Account account;
    private final AccountKeys.NewKey key;
    private final RequestSigner owner;
    private final RequestSigner tenantAdmin;
    private int accepted;
    private volatile boolean lackedVolume;

    /** A front end answers an unexpected exception with 500, and only its log has the cause. */
    private final AppenderBase<ILoggingEvent> errors = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            Thread current = Thread.currentThread();
            if (!current.equals(thread) && !current.getName().equals("bridge")) {
                return;
            }
            if (event.getFormattedMessage().contains("no volume of policy")) {
                lackedVolume = true;
            } else if (event.getLevel().equals(Level.ERROR)
                    && event.getThrowableProxy() instanceof ThrowableProxy cause) {
                logged.add(cause.getThrowable());
            }
        }
    };

    /** @param locked whether the requests that the SDK describes go to a bucket with Object Lock and versions */
    Scene(boolean locked) throws Exception {
        store.outbound = Outbound.of(
                Stream.of("0.0.0.0/0", "::/0")
                        .map(all -> IpRange.parse(all).orElseThrow())
                        .toList(),
                List.of());
        gateway = store.newGateway();
        gateway.addresses()
                .servesSwiftAt(
                        new HttpServer.Port(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), false), "");
        AccountId rootId = new AccountId("000000000001");
        store.metadata.given().account(new Account(rootId, "f".repeat(64), "root", "", true, true, 0));
        gateway.accounts().ensureRootKey(rootId, "ROOT", "root-secret");
        RequestSigner root = signer("ROOT", "root-secret", "s3");
        admin(root, "POST /v1/tenants\n\n{'name':'campus'}");
        account = gateway.accounts().createAccount("team", "", "campus");
        key = gateway.accounts().createKey(account.id(), "");
        owner = signer(key.accessKey(), key.secretKey(), "s3");
        admin(root, "POST /v1/accounts/team/users\n\n{'name':'ann'}");
        admin(root, "POST /v1/accounts/team/users\n\n{'name':'chief'}");
        admin(root, "PUT /v1/accounts/team/users/chief/operator\n\n{'role':'TENANT_ADMIN'}");
        JsonNode made = admin(root, "POST /v1/keys\n\n{'account':'team','user':'chief'}");
        tenantAdmin =
                signer(made.path("accessKey").asString(), made.path("secretKey").asString(), "s3");
        if (routes.isEmpty()) {
            routes = Samples.ofAdmin(admin(root, "GET /v1/openapi.json"));
        }
        variables.putAll(Map.of(
                "$KEY", key.accessKey(),
                "$ACCOUNT", account.id().value(),
                "$OWNER", account.canonicalId(),
                "$BUCKET", locked ? "locked" : "box",
                "$PAST", "2001-09-09T01:46:40Z"));
        fillBuckets();
        admin(owner, "PUT /v1/buckets/box/policy/public");
        signInToSwift();
        errors.start();
        log.addAppender(errors);
    }

    private void fillBuckets() {
        s3("PUT /box\nx-amz-object-ownership: ObjectWriter");
        s3("PUT /locked\nx-amz-bucket-object-lock-enabled: true");
        for (String object : List.of("box/key", "box/source", "locked/key", "locked/source")) {
            s3("PUT /" + object + "\n\ncontent");
        }
        s3("""
                PUT /box?policy

                {"Statement":{"Effect":"Allow","Principal":"*","Action":["s3:GetObject","s3:PutObject*"],"Resource":"arn:aws:s3:::box/*"}}""");
        s3("""
                PUT /box?cors

                <CORSConfiguration><CORSRule><AllowedOrigin>https://*.test</AllowedOrigin><AllowedMethod>GET</AllowedMethod>\
                <AllowedHeader>*</AllowedHeader></CORSRule></CORSConfiguration>""");
        s3("""
                PUT /box?website

                <WebsiteConfiguration><IndexDocument><Suffix>key</Suffix></IndexDocument><RoutingRules><RoutingRule>\
                <Condition><KeyPrefixEquals>old/</KeyPrefixEquals></Condition><Redirect><ReplaceKeyPrefixWith>new/</ReplaceKeyPrefixWith>\
                </Redirect></RoutingRule></RoutingRules></WebsiteConfiguration>""");
        variables.put(
                "$UPLOAD", s3("POST /$BUCKET/key?uploads").text().replaceAll("(?s).*<UploadId>|</UploadId>.*", ""));
        variables.put(
                "$ETAG",
                header(s3("PUT /$BUCKET/key?partNumber=1&uploadId=$UPLOAD\n\npart"), "ETag")
                        .replace("\"", ""));
    }

    private void signInToSwift() {
        FakeExchange answer =
                ok(gateway.swift(), null, "GET /auth/v1.0\nX-Auth-User: $KEY\nX-Auth-Key: " + key.secretKey());
        variables.put("$TOKEN", header(answer, "X-Auth-Token"));
        variables.put("$SWIFT", header(answer, "X-Storage-Url").replaceFirst(".*/v1/", "/v1/"));
        ok(gateway.swift(), null, withToken("PUT $SWIFT/box/static?multipart-manifest=put\n\n" + MANIFEST));
        ok(gateway.swift(), null, withToken("PUT $SWIFT/box/dynamic\nX-Object-Manifest: box/so"));
    }

    /** Those that delete most come last. */
    List<Fuzzer> fuzzers() {
        RequestSigner iam = signer(key.accessKey(), key.secretKey(), "iam");
        RequestSigner sts = signer(key.accessKey(), key.secretKey(), "sts");
        RequestSigner minio = new RequestSigner(key.accessKey(), Secret.of(key.secretKey()), "", "s3");
        Fuzzer sftp = SftpFuzzer.of(gateway, account);
        return List.of(
                fuzzer("strangers", Samples.STRANGERS, MAX_DATA, input -> send(gateway.s3(), null, input)),
                fuzzer("console", Samples.CONSOLE, MAX_DATA, input -> send(gateway.admin(), null, input)),
                // Each line of a bulk deletion is a request of its own.
                new Fuzzer(
                        "Swift",
                        Samples.SWIFT,
                        MAX_DATA,
                        Fuzzer.Never.class,
                        input -> send(gateway.swift(), null, withToken(input)),
                        10_000),
                fuzzer(
                        "IAM",
                        Samples.IAM,
                        64 << 10,
                        input -> send(gateway.s3(), input.contains("2011-06") ? sts : iam, input)),
                fuzzer("MinIO", Samples.MINIO, 64 << 10, input -> send(gateway.s3(), minio, input)),
                fuzzer("S3", Samples.S3, MAX_DATA, input -> send(gateway.s3(), owner, input)),
                new Fuzzer(sftp.name(), sftp.samples(), sftp.maxBytes(), sftp.refusal(), input -> {
                    sftp.parser().parse(input);
                    requireNoError();
                }),
                fuzzer("documents", DOCUMENTS, 64 << 10, input -> send(gateway.s3(), owner, input)),
                fuzzer("options", OPTIONS, MAX_DATA, input -> send(gateway.s3(), owner, input)),
                fuzzer("admin", routes, 64_000, input -> {
                    if (staysInside(input.split("\n", 2)[0])) {
                        // A tenant's administrator has no rights on objects.
                        send(gateway.admin(), input.contains("/buckets/") ? owner : tenantAdmin, input);
                    }
                }));
    }

    /** The number of requests that have passed all parsers and checks. */
    int accepted() {
        return accepted;
    }

    private static Fuzzer fuzzer(String name, List<String> samples, int maxBytes, Fuzzer.Parser parser) {
        return new Fuzzer(name, samples, maxBytes, Fuzzer.Never.class, parser);
    }

    static boolean staysInside(String target) {
        return !OUTWARD.matcher(UriEncoding.decode(target).orElse(target)).find();
    }

    private static String withToken(String request) {
        return request.contains("\n")
                ? request.replaceFirst("\n", "\nX-Auth-Token: \\$TOKEN\n")
                : request + "\nX-Auth-Token: $TOKEN";
    }

    private static RequestSigner signer(String accessKey, String secret, String service) {
        return new RequestSigner(accessKey, Secret.of(secret), "us-east-1", service);
    }

    private static String header(FakeExchange answer, String name) {
        return String.valueOf(answer.headers().first(name));
    }

    private JsonNode admin(RequestSigner signer, String request) {
        return JsonMapper.shared()
                .readTree(
                        ok(gateway.admin(), signer, request.replace('\'', '"')).text());
    }

    private FakeExchange s3(String request) {
        return ok(gateway.s3(), owner, request);
    }

    private FakeExchange ok(ExchangeHandler address, @Nullable RequestSigner signer, String request) {
        FakeExchange answer = send(address, signer, request).orElseThrow();
        assertThat(answer.status()).as("%s: %s", request, answer.text()).isLessThan(300);
        return answer;
    }

    /** Empty if the HTTP server would refuse the request itself. */
    private Optional<FakeExchange> send(ExchangeHandler address, @Nullable RequestSigner signer, String input) {
        String[] parts = VARIABLE.matcher(input)
                .replaceAll(name -> Matcher.quoteReplacement(variables.getOrDefault(name.group(), name.group())))
                .split("\n\n", 2);
        byte[] body = Fuzzer.bytes(parts.length == 1 ? "" : parts[1]);
        return head(parts[0]).map(head -> {
            Headers headers = signer == null ? head.headers() : signed(head, body, signer);
            FakeExchange exchange = new FakeExchange(head.method(), head.target(), headers, body);
            lackedVolume = false;
            address.handle(exchange);
            store.audited.clear();
            requireNoError();
            int status = exchange.status();
            // An input can set a rate limit, or make an object that needs dataservers.
            boolean refused = status == 501
                    || (status == 503 && (lackedVolume || exchange.text().contains("SlowDown")));
            if (status < 200 || (status >= 500 && !refused)) {
                throw new AssertionError("the answer " + status + " " + exchange.text());
            }
            HttpFuzzers.encode(new ResponseHead(status, exchange.headers()));
            accepted += status < 400 ? 1 : 0;
            return exchange;
        });
    }

    private static Optional<RequestHead> head(String text) {
        String[] lines = text.strip().split("\n", 2);
        String[] start = lines[0].split(" ", 2);
        String target = start.length == 1 ? "" : start[1].replace(" ", "%20");
        String headers = lines.length == 1 ? "" : lines[1].replace("\n", "\r\n") + "\r\n";
        String host = headers.contains("Host: ") ? "" : "Host: localhost\r\n";
        return HttpFuzzers.head(start[0] + " " + target + " HTTP/1.1\r\n" + host + headers + "\r\n");
    }

    private Headers signed(RequestHead head, byte[] body, RequestSigner signer) {
        String declared = head.headers().first("x-amz-content-sha256");
        Headers.Builder plain = new Headers.Builder().addAll(head.headers().without("x-amz-content-sha256"::equals));
        if (body.length > 0 && declared == null && !head.headers().contains("Content-MD5")) {
            plain.add("Content-MD5", Base64.getEncoder().encodeToString(ChecksumAlgorithm.MD5.digest(body)));
        }
        String payload = declared != null ? declared : HexFormat.of().formatHex(ChecksumAlgorithm.SHA256.digest(body));
        try {
            return signer.sign(Request.parse(head.method(), head.target(), plain.build(), null), payload, store.now())
                    .headers();
        } catch (RequestException noUri) {
            return head.headers();
        }
    }

    private void requireNoError() {
        if (!logged.isEmpty()) {
            Throwable first = logged.getFirst();
            logged.clear();
            throw new AssertionError("the logged error " + first, first);
        }
    }

    @Override
    public void close() {
        log.detachAppender(errors);
        store.close();
    }
}
