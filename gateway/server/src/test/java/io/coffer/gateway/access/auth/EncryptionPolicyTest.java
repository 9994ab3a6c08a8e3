package io.coffer.gateway.access.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.core.http.FakeExchange;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Multipart uploads under policies about encryption, which only their first request can name. */
final class EncryptionPolicyTest {
    private static final String METHOD = "x-amz-server-side-encryption";
    private static final String ONLY_AES = "{\"StringNotEquals\":{\"s3:" + METHOD + "\":\"AES256\"}}";

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client owner = store.newAccount("owner");

    @BeforeEach
    void makeBucket() {
        owner.ok("PUT", "/vault", "");
        owner.ok("PUT", "/vault/source", "copied");
    }

    private void deny(String condition) {
        owner.ok("PUT", "/vault?policy", """
                {"Version":"2012-10-17","Statement":{"Effect":"Deny","Principal":"*","Action":"s3:PutObject",
                "Resource":"arn:aws:s3:::vault/*","Condition":%s}}""".formatted(condition));
    }

    /** Returns the target of the upload's further requests. */
    private String begin(String... headers) {
        String answer = owner.ok("POST", "/vault/k?uploads", "", headers).text();
        return "/vault/k?uploadId=" + answer.replaceAll("(?s).*<UploadId>(.*)</UploadId>.*", "$1");
    }

    private static String completion(FakeExchange part) {
        return "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>"
                .formatted(part.headers().first("ETag"));
    }

    private void finish(String upload) {
        owner.ok("PUT", upload + "&partNumber=2", "", "x-amz-copy-source", "vault/source");
        String completion = completion(owner.ok("PUT", upload + "&partNumber=1", "part"));
        owner.ok("POST", upload, completion);
        assertThat(owner.send("POST", upload, completion).status())
                .as("a repeated completion")
                .isEqualTo(200);
        assertThat(owner.ok("GET", "/vault/k", "").text()).isEqualTo("part");
    }

    @ParameterizedTest
    @CsvSource({"StringNotEquals, AES256, AES256", "Null, true, AES256", "StringNotEquals, aws:kms, aws:kms"})
    void anEncryptedUploadIsAdmittedToItsEnd(String operator, String value, String method) {
        deny("{\"%s\":{\"s3:%s\":\"%s\"}}".formatted(operator, METHOD, value));
        assertThat(owner.send("POST", "/vault/k?uploads", "").status()).isEqualTo(403);
        finish(begin(METHOD, method));
    }

    @Test
    void aPolicyMayNameTheKeyByItsAlias() {
        String key = METHOD + "-aws-kms-key-id";
        begin(METHOD, "aws:kms");
        deny("{\"StringNotEquals\":{\"s3:" + key + "\":\"alias/aws/s3\"}}");
        finish(begin(METHOD, "aws:kms", key, "alias/aws/s3"));
    }

    @Test
    void anUploadThatBeganOtherwiseIsRefusedWhateverItsLaterRequestsClaim() {
        String upload = begin(METHOD, "aws:kms");
        String completion = completion(owner.ok("PUT", upload + "&partNumber=1", "part"));
        deny(ONLY_AES);
        assertThat(owner.send("PUT", upload + "&partNumber=1", "part").status()).isEqualTo(403);
        assertThat(owner.send("POST", upload, completion).status()).isEqualTo(403);
        assertThat(owner.send("POST", upload, completion, METHOD, "AES256").status())
                .isEqualTo(403);
    }

    @Test
    void theDefaultOfTheBucketIsNotTakenForAHeader() {
        owner.ok("PUT", "/vault?encryption", """
                <ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256</SSEAlgorithm>
                </ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>""");
        deny("{\"Null\":{\"s3:" + METHOD + "\":\"false\"}}");
        finish(begin());
    }
}
