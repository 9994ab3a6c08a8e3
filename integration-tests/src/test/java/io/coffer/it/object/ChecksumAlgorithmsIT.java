package io.coffer.it.object;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The checksums that cannot be combined, wherever a request can name one. Each row has the checksum of {@code hello} and the checksum of
 * that checksum, as computed by the reference implementation of xxHash and by Python's hashlib.
 */
@ExtendWith(StoreExtension.class)
@ParameterizedClass(name = "{0}")
@CsvSource({
    "SHA512, m3HSJL1i83hdltRq0+o9czGb+8KJDKra4t/3JRlnPKcjI8PZm6XBHXx6zG4UuMXaDEZjR1wuXDre9G9zvN7AQw==, BZKhBYT/q/llOfPXgNd2goxn2hq1sWnp6K7YOKrsye021J/xQjxV8BngUMZsYyT1NYi+iIlP703P/bdLmOKyAA==",
    "MD5, XUFAKrxLKna5cZ2REBfFkg==, YhCSBogNOKQBCpjhEkOSSg==",
    "XXHASH64, JseCfYifbaM=, wHwQM4qCWl0=",
    "XXHASH3, lVXoVVxi3P0=, TgHCJrIzOAk=",
    "XXHASH128, tenBrQcbPn/Hec+qXlI4GA==, +R+iwBIUelCUt9Gj6395bQ==",
})
class ChecksumAlgorithmsIT {
    private final String algorithm;
    private final String value;
    private final String composite;
    private final String header;
    private final String element;
    private final Store store;
    private final String bucket;

    ChecksumAlgorithmsIT(String algorithm, String value, String composite, Store store) {
        this.algorithm = algorithm;
        this.value = value;
        this.composite = composite;
        this.header = "x-amz-checksum-" + algorithm.toLowerCase(Locale.ROOT);
        this.element = "Checksum" + algorithm;
        this.store = store;
        this.bucket = store.newBucket();
    }

    private RawRequest request(String method, String rest) {
        return store.request(method, "/" + bucket + rest);
    }

    private static RawResponse accepted(RawRequest request) {
        RawResponse response = request.send();
        assertThat(response.status()).as("%s", response).isBetween(200, 204);
        return response;
    }

    private @Nullable String stored() {
        return accepted(request("HEAD", "/k").header("x-amz-checksum-mode", "ENABLED"))
                .header(header);
    }

    @Test
    void aHeaderIsVerifiedAndShownWithTheObject() {
        assertRefused(
                400,
                "BadDigest",
                request("PUT", "/k").header(header, value).body("jello").send());
        accepted(request("PUT", "/k").header(header, value).body("hello"));
        assertThat(stored()).isEqualTo(value);
        assertThat(accepted(request("GET", "/k?attributes").header("x-amz-object-attributes", "Checksum"))
                        .element(element))
                .isEqualTo(value);
        assertThat(accepted(request("GET", "?list-type=2")).element("ChecksumAlgorithm"))
                .isEqualTo(algorithm);
    }

    @Test
    void aTrailerIsVerified() {
        assertRefused(400, "BadDigest", withTrailer("jello").send());
        accepted(withTrailer("hello"));
        assertThat(stored()).isEqualTo(value);
    }

    private RawRequest withTrailer(String content) {
        return request("PUT", "/k")
                .header("Content-Encoding", "aws-chunked")
                .header("x-amz-decoded-content-length", "5")
                .header("x-amz-trailer", header)
                .body("5\r\n" + content + "\r\n0\r\n" + header + ":" + value + "\r\n\r\n")
                .payloadHash("STREAMING-UNSIGNED-PAYLOAD-TRAILER");
    }

    @Test
    void aFormIsVerified() {
        assertRefused(
                400,
                "BadDigest",
                store.form(bucket, "k").field(header, value).file("jello").send());
        accepted(store.form(bucket, "k").field(header, value).file("hello").request());
        assertThat(stored()).isEqualTo(value);
    }

    @Test
    void aCopyGetsTheChecksumThatIsAskedFor() {
        accepted(request("PUT", "/source").body("hello"));
        RawResponse copy = accepted(request("PUT", "/k")
                .header("x-amz-copy-source", bucket + "/source")
                .header("x-amz-checksum-algorithm", algorithm));
        assertThat(copy.element(element)).isEqualTo(value);
        assertThat(stored()).isEqualTo(value);
    }

    @Test
    void aMultipartObjectHasTheChecksumOfItsPartsChecksums() {
        assertRefused(
                400,
                "InvalidRequest",
                request("POST", "/k?uploads")
                        .header("x-amz-checksum-algorithm", algorithm)
                        .header("x-amz-checksum-type", "FULL_OBJECT")
                        .send());
        String upload = "/k?uploadId="
                + accepted(request("POST", "/k?uploads").header("x-amz-checksum-algorithm", algorithm))
                        .element("UploadId");
        String etag = accepted(request("PUT", upload + "&partNumber=1")
                        .header(header, value)
                        .body("hello"))
                .header("etag");
        accepted(request("PUT", "/source").body("hello"));
        accepted(request("PUT", upload + "&partNumber=2").header("x-amz-copy-source", bucket + "/source"));
        assertThat(accepted(request("GET", upload)).elements(element)).containsExactly(value, value);

        String part = "<PartNumber>1</PartNumber><ETag>%s</ETag><%s>%s</%s>".formatted(etag, element, value, element);
        RawResponse completed = accepted(request("POST", upload)
                .header(header, composite + "-1")
                .body("<CompleteMultipartUpload><Part>" + part + "</Part></CompleteMultipartUpload>"));
        assertThat(completed.element(element)).isEqualTo(composite + "-1");
        assertThat(stored()).isEqualTo(composite + "-1");
    }

    @Test
    void anObjectThatIsAppendedToLosesIt() {
        accepted(request("PUT", "/k").header(header, value).body("hello"));
        accepted(request("PUT", "/k")
                .header("x-amz-write-offset-bytes", "5")
                .header(header, value)
                .body("hello"));
        assertThat(stored()).isNull();
        assertThat(accepted(request("GET", "/k")).text()).isEqualTo("hellohello");
    }
}
