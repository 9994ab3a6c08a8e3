package io.coffer.gateway.api.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.SignedLinks;
import io.coffer.gateway.access.auth.V2Signing;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.api.s3.PipelineFixture.Spy;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.Route.Kind;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Headers in a signed query are seen by permission, policy and operation alike. */
final class SignedQueryTest {
    private static final Headers HOST = Headers.of("Host", "localhost:9000");
    private static final byte[] BODY = {1, 2, 3};

    @AutoClose
    private final PipelineFixture fixture = new PipelineFixture();

    private final Spy put = new Spy(
            new OperationSpec("PutObject", Route.of("PUT", Kind.OBJECT), Set.of("s3:PutObject"), BodyPolicy.DATA));

    private FakeExchange put(String target, Headers headers) {
        FakeExchange exchange = new FakeExchange("PUT", target, headers, BODY);
        fixture.service(List.of(put)).handle(exchange);
        return exchange;
    }

    /** @param parameters as the link's signer wrote them, percent-encoded */
    private static String link(RequestSigner signer, String path, String parameters) {
        QueryParameters query = SignedLinks.presign(
                signer, PipelineFixture.toSign("PUT", path + '?' + parameters, HOST), 60, PipelineFixture.NOW);
        return path + '?' + RequestSigner.encode(query);
    }

    private Headers seen() {
        assertThat(put.requests).hasSize(1);
        return put.requests.removeFirst().headers();
    }

    @Test
    void aLinkBringsTheHeadersThatWereSignedIntoIt() {
        String target = link(
                PipelineFixture.mine(),
                "/mine/k",
                "x-amz-meta-Owner=gro%C3%9F&X-Amz-Object-Lock-Legal-Hold=ON&x-amz-tagging=a%3Db&x-amz-storage-class=STANDARD_IA"
                        + "&If-None-Match=%2A&content-type=text%2Fplain");
        assertThat(put(target, HOST).status()).isEqualTo(200);
        Headers headers = seen();
        assertThat(headers.first("x-amz-meta-owner")).isEqualTo("gro\u00c3\u009f");
        assertThat(headers.first("x-amz-object-lock-legal-hold")).isEqualTo("ON");
        assertThat(headers.first("x-amz-tagging")).isEqualTo("a=b");
        assertThat(headers.first("x-amz-storage-class")).isEqualTo("STANDARD_IA");
        assertThat(headers.first("If-None-Match")).isEqualTo("*");
        assertThat(headers.first("Content-Type")).isEqualTo("text/plain");
        assertThat(headers.first("Host")).isEqualTo("localhost:9000");
    }

    @Test
    void checksumsCopySourcesAndEncryptionMustBeHeaders() {
        String target = link(
                PipelineFixture.mine(),
                "/mine/k",
                "x-amz-checksum-crc32=AAAAAA%3D%3D&x-amz-sdk-checksum-algorithm=CRC32&x-amz-copy-source=mine%2Fother"
                        + "&x-amz-server-side-encryption=aws%3Akms&x-amz-date=x");
        assertThat(put(target, HOST).status()).isEqualTo(200);
        assertThat(seen()).as("nothing but Host and Content-Length").hasSize(2);
    }

    @Test
    void whoUsesALinkCannotTakeAwayWhatItSays() {
        String target = link(PipelineFixture.mine(), "/mine/k", "If-None-Match=%2A&content-type=text%2Fplain");
        Headers headers = Headers.of(
                "Host", "localhost:9000", "If-None-Match", "\"nothing\"", "Content-Type", "text/html", "Accept", "*/*");
        assertThat(put(target, headers).status()).isEqualTo(200);
        Headers seen = seen();
        assertThat(seen.all("If-None-Match")).containsExactly("*");
        assertThat(seen.all("Content-Type")).containsExactly("text/plain");
        assertThat(seen.first("Accept")).isEqualTo("*/*");
    }

    @Test
    void permissionAndPolicySeeTheSame() throws Exception {
        fixture.resources.policyOf("mine", """
                {"Version": "2012-10-17", "Statement": [
                  {"Effect": "Allow", "Principal": "*", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::mine/*"},
                  {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::mine/*",
                   "Condition": {"StringEquals": {"s3:x-amz-storage-class": "GLACIER"}}}]}""");
        RequestSigner theirs = PipelineFixture.theirs();
        assertThat(put(link(theirs, "/mine/k", "x-amz-meta-a=b"), HOST).status())
                .isEqualTo(200);
        assertThat(put(link(theirs, "/mine/k", "x-amz-acl=public-read"), HOST).status())
                .isEqualTo(403);
        assertThat(put(link(theirs, "/mine/k", "x-amz-object-lock-legal-hold=ON"), HOST)
                        .status())
                .isEqualTo(403);
        assertThat(put(link(theirs, "/mine/k", "x-amz-storage-class=GLACIER"), HOST)
                        .status())
                .isEqualTo(403);
        assertThat(put.requests).hasSize(1);
    }

    @Test
    void aValueThatNoHeaderCouldHaveIsRefused() {
        for (String parameter : List.of("x-amz-meta-a=b%0D%0Ac", "x-amz-meta-a%0A=b", "content-type=%7F")) {
            FakeExchange exchange = put(link(PipelineFixture.mine(), "/mine/k", parameter), HOST);
            assertThat(exchange.element("Code")).as(parameter).isEqualTo("InvalidArgument");
        }
        assertThat(put.requests).isEmpty();
    }

    /** A link of version 2 as boto3 makes it: headers are signed as such, then moved to the query. */
    private static String linkOfV2(String... headers) {
        QueryParameters signed = V2Signing.link(
                PipelineFixture.toSign("PUT", "/mine/k", Headers.of(headers)), PipelineFixture.NOW / 1000 + 60);
        List<QueryParameters.Parameter> all = new ArrayList<>(signed.list());
        for (int i = 0; i < headers.length; i += 2) {
            all.add(new QueryParameters.Parameter(headers[i], headers[i + 1]));
        }
        return "/mine/k?" + RequestSigner.encode(new QueryParameters(all));
    }

    @Test
    void linksOfVersion2SignThemAsHeaders() {
        String target = linkOfV2("x-amz-meta-a", "b", "content-type", "text/plain", "x-amz-acl", "private");
        assertThat(put(target, HOST).status()).isEqualTo(200);
        Headers seen = seen();
        assertThat(seen.first("x-amz-meta-a")).isEqualTo("b");
        assertThat(seen.first("content-type")).isEqualTo("text/plain");

        // As clients had to do it before, and some still do.
        Headers repeated = Headers.of(
                "Host", "localhost:9000", "x-amz-meta-a", "b", "Content-Type", "text/plain", "x-amz-acl", "private");
        assertThat(put(target, repeated).status()).isEqualTo(200);
        assertThat(seen().all("x-amz-meta-a")).containsExactly("b");

        String other = target.replace("x-amz-acl=private", "x-amz-acl=public-read");
        assertThat(put(other, HOST).element("Code")).isEqualTo("SignatureDoesNotMatch");
    }

    @Test
    void whatALinkOfVersion2DoesNotSignMeansNothing() {
        assertThat(put(linkOfV2() + "&x-amz-acl=public-read", HOST).status()).isEqualTo(200);
        assertThat(seen().contains("x-amz-acl")).isFalse();
    }

    @Test
    void nobodysQueryIsNoHeader() throws Exception {
        fixture.resources.policyOf("mine", """
                {"Version": "2012-10-17", "Statement": [
                  {"Effect": "Allow", "Principal": "*", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::mine/*"}]}""");
        assertThat(put("/mine/k?x-amz-meta-a=b", HOST).status()).isEqualTo(200);
        assertThat(seen().contains("x-amz-meta-a")).isFalse();
    }
}
