package io.coffer.deploy.cli.bench;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests with version 4. The load generator has its own signer and its own connections for speed: they write the head of a request
 * as text and reuse their buffers, so that the processor time goes to the server. Used by one thread.
 *
 * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/sig-v4-header-based-auth.html">S3: signature version 4</a>
 */
final class RequestSigner {
    static final String UNSIGNED_PAYLOAD = "UNSIGNED-PAYLOAD";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String SIGNED_HEADERS = "host;x-amz-content-sha256;x-amz-date";
    private static final HexFormat HEX = HexFormat.of();

    private final BenchSettings.Credentials credentials;
    private final String region;
    private final String host;
    private final Mac mac;
    private final MessageDigest sha256;

    private long second = Long.MIN_VALUE;
    private String time = "";
    private String scope = "";

    RequestSigner(BenchSettings.Credentials credentials, String region, String host) {
        this.credentials = credentials;
        this.region = region;
        this.host = host;
        try {
            this.mac = Mac.getInstance("HmacSHA256");
            this.sha256 = MessageDigest.getInstance("SHA-256");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK can't sign", e);
        }
    }

    /**
     * The headers that sign a request, each with its CRLF, Host included.
     *
     * @param path percent-encoded
     * @param query canonical: sorted and percent-encoded
     * @param contentMd5 empty for none; S3 wants it signed where it is sent
     */
    String headers(String method, String path, String query, String payloadSha256, String contentMd5, Instant now) {
        setTime(now);
        boolean plain = contentMd5.isEmpty();
        String names = plain ? SIGNED_HEADERS : "content-md5;" + SIGNED_HEADERS;
        String canonical =
                method + '\n' + path + '\n' + query + '\n' + (plain ? "" : "content-md5:" + contentMd5 + '\n')
                        + "host:" + host + "\nx-amz-content-sha256:" + payloadSha256 + "\nx-amz-date:" + time + "\n\n"
                        + names + '\n'
                        + payloadSha256;
        return "Host: " + host + "\r\nx-amz-content-sha256: " + payloadSha256 + "\r\nx-amz-date: " + time
                + (plain ? "" : "\r\nContent-MD5: " + contentMd5)
                + "\r\nAuthorization: AWS4-HMAC-SHA256 Credential=" + credential()
                + ", SignedHeaders=" + names + ", Signature=" + sign("AWS4-HMAC-SHA256", hash(ascii(canonical)))
                + "\r\n";
    }

    /** Sets the time of the signatures that follow, and returns it as {@code x-amz-date} has it. */
    String setTime(Instant now) {
        if (now.getEpochSecond() != second) {
            second = now.getEpochSecond();
            String before = scope;
            time = TIME.format(now);
            scope = time.substring(0, 8) + '/' + region + "/s3/aws4_request";
            if (!scope.equals(before)) {
                deriveKey();
            }
        }
        return time;
    }

    /** The access key and the scope, as a request names them. */
    String credential() {
        return credentials.accessKey() + '/' + scope;
    }

    /** The signature of a request or of a chunk; {@code lines} follow the algorithm, the time and the scope in the string to sign. */
    String sign(String algorithm, String lines) {
        return HEX.formatHex(mac.doFinal(ascii(algorithm + '\n' + time + '\n' + scope + '\n' + lines)));
    }

    /** SHA-256 in hexadecimal digits. */
    String hash(byte[] bytes) {
        return HEX.formatHex(sha256.digest(bytes));
    }

    private void deriveKey() {
        byte[] key = ("AWS4" + credentials.secretKey()).getBytes(StandardCharsets.UTF_8);
        for (String part : scope.split("/")) {
            initialise(key);
            key = mac.doFinal(ascii(part));
        }
        initialise(key);
    }

    private void initialise(byte[] key) {
        try {
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK can't sign", e);
        }
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
