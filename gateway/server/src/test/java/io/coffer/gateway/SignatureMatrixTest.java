package io.coffer.gateway;

import static io.coffer.gateway.access.auth.AuthFixture.ACCESS_KEY;
import static io.coffer.gateway.access.auth.AuthFixture.SECRET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SignedLinks;
import io.coffer.gateway.access.auth.V2Signing;
import io.coffer.gateway.access.form.FormText;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.settings.Holder;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.SigV2;
import io.coffer.gateway.core.switches.Switch;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every kind of signature is tried at every protocol, with a key that may do everything in its account. Whoever holds a signed request can
 * send it to any listener, so requests that differ only in their listener must not both be obeyed as different things.
 */
final class SignatureMatrixTest {
    private static final String EMPTY_HASH = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
    private static final String PAYLOAD = "x-amz-content-sha256";
    private static final String GROUPS = "/minio/admin/v3/groups";

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client owner = store.newAccount("shop");
    private String keystoneId = "";

    private enum Form {
        HASHED,
        UNSIGNED,
        CHUNKED,
        LINK,
        HASHED_LINK,
        V2_HEADER,
        V2_LINK
    }

    private record Probe(String name, boolean atAdmin, String host, String target) {}

    @BeforeEach
    void populate() throws RequestException {
        store.gateway.profiles().change(Holder.CLUSTER, _ -> Layer.ofLines("s3.hosts={bucket}.s3.test"));
        store.gateway = store.newGateway(AuthSettings.DEFAULT.withSigV2(SigV2.TRUE));
        owner.ok("PUT", "/photos", "");
        owner.ok("PUT", "/photos/v1/whoami", "object");
        store.set("photos", Switch.SIGV2, SigV2.TRUE);
        AccessKeys.Wanted example = new AccessKeys.Wanted(ACCESS_KEY, SECRET, "", "", "", 0, true);
        store.gateway.identities().keys().create(Caller.GATEWAY, owner.account.id(), "", example);
        Entities entities = store.gateway.identities().entities();
        User user =
                entities.create(Caller.GATEWAY, new User(entities.newInfo(EntityKind.USER, owner.account.id(), "ann")));
        keystoneId = user.id().substring(EntityKind.USER.idPrefix().length()).toLowerCase(Locale.ROOT);
    }

    private List<Probe> probes() {
        String iam = "/?Action=ListUsers&Version=2010-05-08";
        String sts = "/?Action=GetCallerIdentity&Version=2011-06-15";
        return List.of(
                new Probe("s3", false, "localhost", "/photos/v1/whoami"),
                new Probe("s3@bucket", false, "photos.s3.test", "/v1/whoami"),
                new Probe("admin", true, "localhost", "/v1/whoami"),
                new Probe("admin@bucket", true, "photos.s3.test", "/v1/whoami"),
                new Probe("admin@s3", false, "localhost", "/v1/whoami"),
                new Probe("minio", false, "localhost", GROUPS),
                new Probe("minio@bucket", false, "photos.s3.test", GROUPS),
                new Probe("minio@admin", true, "localhost", GROUPS),
                new Probe("query", false, "localhost", iam),
                new Probe("query", true, "localhost", iam),
                new Probe("query", false, "localhost", sts),
                new Probe("query", true, "localhost", sts),
                new Probe("keystone", true, "localhost", "/v3/users/" + keystoneId + "/credentials/OS-EC2"),
                new Probe("delivery", false, "photos.cdn.test", "/v1/whoami"),
                new Probe("website", false, "photos.site.test", "/v1/whoami"));
    }

    /** IAM and STS are one protocol, {@code query}: the action is among the signed bytes, and so is the body whatever a header says. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s3           | eu | HASHED UNSIGNED CHUNKED          | s3 s3@bucket admin minio
            s3           | eu | LINK HASHED_LINK                 | s3 s3@bucket
            s3           | '' | HASHED UNSIGNED CHUNKED          | minio
            s3           | '' | LINK HASHED_LINK                 | ''
            ''           | '' | V2_HEADER V2_LINK                | s3 s3@bucket
            coffer-admin | eu | HASHED UNSIGNED CHUNKED          | admin admin@bucket
            coffer-admin | eu | LINK HASHED_LINK                 | ''
            coffer-admin | '' | HASHED LINK                      | ''
            iam          | eu | HASHED HASHED_LINK               | query
            iam          | eu | UNSIGNED CHUNKED LINK            | ''
            sts          | eu | HASHED HASHED_LINK               | query
            sts          | '' | HASHED HASHED_LINK               | query
            sts          | eu | UNSIGNED CHUNKED LINK            | ''
            ec2          | eu | HASHED UNSIGNED LINK HASHED_LINK | ''
            """)
    void aSignatureIsObeyedOnlyByItsProtocol(String service, String region, String forms, String obeying)
            throws RequestException {
        Set<String> expected = Set.of(obeying.split(" "));
        for (String form : forms.split(" ", -1)) {
            List<String> wrong = new ArrayList<>();
            for (Probe probe : probes()) {
                FakeExchange answer = send(probe, service, region, Form.valueOf(form));
                // For S3, an action in the query is an unknown parameter of ListBuckets.
                boolean refused = answer.status() / 100 == 4
                        || service.equals("s3") && answer.text().contains("<ListAllMyBucketsResult");
                if (expected.contains(probe.name) ? answer.status() != 200 || refused : !refused) {
                    wrong.add(probe + ": " + answer.status() + " " + answer.text());
                }
            }
            assertThat(wrong).as(form).isEmpty();
        }
    }

    @Test
    void aRequestToABucketNamedMinioIsNoCallOfTheAdminProtocol() throws RequestException {
        Probe groups = new Probe("minio", false, "localhost", GROUPS);
        assertThat(send(groups, "s3", "eu", Form.HASHED).text()).isEqualTo("[]");

        MemoryGateways.Client other = store.newAccount("other");
        other.ok("PUT", "/minio", "");
        other.ok("PUT", GROUPS, "object");

        assertThat(other.ok("GET", GROUPS, "").text()).isEqualTo("object");
        assertThat(send(groups, "s3", "eu", Form.HASHED).text()).contains("<Code>AccessDenied</Code>");
        assertThat(send(groups, "s3", "", Form.HASHED).text()).isEqualTo("[]");
    }

    @ParameterizedTest
    @CsvSource({
        "false, photos.s3.test, /, 204",
        "true, photos.s3.test, /v1/keys, 403",
        "false, localhost, /?Action=CreateAccessKey, 4",
        "true, localhost, /?Action=CreateAccessKey, 4"
    })
    void aSignedFormOnlyUploads(boolean atAdmin, String host, String target, String status) {
        String policy = Base64.getEncoder()
                .encodeToString("{'expiration':'2027-03-10T00:00:00Z','conditions':[{'bucket':'photos'},{'key':'k'}]}"
                        .replace('\'', '"')
                        .getBytes(UTF_8));
        byte[] form = new FormText()
                .field("key", "k")
                .field("AWSAccessKeyId", ACCESS_KEY)
                .field("policy", policy)
                .field("signature", V2Signing.form(policy))
                .file("k", "content")
                .bytes();
        FakeExchange exchange =
                new FakeExchange("POST", target, Headers.of("Host", host, "Content-Type", FormText.CONTENT_TYPE), form);
        (atAdmin ? store.gateway.admin() : store.gateway.s3()).handle(exchange);
        assertThat(exchange.status()).as(exchange.text()).asString().startsWith(status);
    }

    private FakeExchange send(Probe probe, String service, String region, Form form) throws RequestException {
        Headers.Builder given = new Headers.Builder().add("Host", probe.host);
        switch (form) {
            case CHUNKED -> given.add("x-amz-decoded-content-length", "0");
            case HASHED_LINK -> given.add(PAYLOAD, EMPTY_HASH);
            case V2_HEADER ->
                given.add(
                        "x-amz-date",
                        DateTimeFormatter.RFC_1123_DATE_TIME.format(
                                Instant.ofEpochMilli(store.now()).atOffset(ZoneOffset.UTC)));
            default -> {}
        }
        // Version 2 signs the bucket. Each listener gets the signature that it would compute.
        String bucket = !probe.atAdmin && probe.host.startsWith("photos.") ? "photos" : null;
        Request request = Request.parse("GET", probe.target, given.build(), bucket);
        RequestSigner signer = new RequestSigner(ACCESS_KEY, Secret.of(SECRET), region, service);
        String target = probe.target;
        String body = "";
        Headers headers = request.headers();
        switch (form) {
            case HASHED ->
                headers = signer.sign(request, EMPTY_HASH, store.now()).headers();
            case UNSIGNED ->
                headers = signer.sign(request, RequestSigner.UNSIGNED_PAYLOAD, store.now())
                        .headers();
            case CHUNKED -> {
                RequestSigner.Signed signed = signer.sign(request, "STREAMING-AWS4-HMAC-SHA256-PAYLOAD", store.now());
                String last = signed.chunks()
                        .sign(signed.chunks().seed(), HexFormat.of().parseHex(EMPTY_HASH));
                headers = signed.headers();
                body = "0;chunk-signature=" + last + "\r\n\r\n";
            }
            case LINK, HASHED_LINK ->
                target = request.rawPath()
                        + '?'
                        + RequestSigner.encode(SignedLinks.presign(signer, request, 60, store.now()));
            case V2_HEADER ->
                headers = given.add("Authorization", V2Signing.authorization(request))
                        .build();
            case V2_LINK ->
                target = request.rawPath()
                        + '?'
                        + RequestSigner.encode(V2Signing.link(request, store.now() / 1000 + 60));
        }
        FakeExchange exchange = new FakeExchange("GET", target, headers, body.getBytes(UTF_8));
        (probe.atAdmin ? store.gateway.admin() : store.gateway.s3()).handle(exchange);
        return exchange;
    }
}
