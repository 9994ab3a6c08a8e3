package io.coffer.deploy.cli.bench;

import static io.coffer.deploy.cli.bench.RequestSigner.ascii;

import io.coffer.gateway.core.header.UriEncoding;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;

/** Makes whole requests in the forms that S3 clients use. A request is signed once and can be sent for a quarter of an hour. Used by one thread. */
final class PreparedRequests {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final String CHECKSUM = "x-amz-checksum-crc32";
    private static final int CHUNK_BYTES = 128 * 1024;
    private static final byte[] NOTHING = {};

    /** How a request and its body are signed. */
    enum Form {
        PRESIGNED,
        UNSIGNED_BODY,
        HASHED_BODY,
        /** {@code aws-chunked} with a signature for each chunk. */
        SIGNED_CHUNKS,
        /** {@code aws-chunked} with a checksum behind the last chunk. */
        TRAILING_CHECKSUM
    }

    /** @param head the request line and the headers, without the empty line */
    @SuppressWarnings("ArrayRecordComponent") // requests are never compared
    record Request(String head, byte[] body) {}

    private final String host;
    private final RequestSigner signer;
    private final String time;

    PreparedRequests(Endpoint endpoint, BenchSettings.Credentials credentials, Instant now) {
        this.host = endpoint.authority();
        this.signer = new RequestSigner(credentials, "us-east-1", host);
        this.time = signer.setTime(now);
    }

    /** A request without a body. Clients send none of these in chunks, so those forms give a hashed, empty body. */
    Request of(String method, String path, Form form) {
        boolean chunked = form == Form.SIGNED_CHUNKS || form == Form.TRAILING_CHECKSUM;
        return of(method, path, chunked ? Form.HASHED_BODY : form, NOTHING);
    }

    Request of(String method, String path, Form form, byte[] content) {
        SortedMap<String, String> headers = new TreeMap<>(Map.of("host", host));
        String payload = switch (form) {
            case PRESIGNED, UNSIGNED_BODY -> RequestSigner.UNSIGNED_PAYLOAD;
            case HASHED_BODY -> signer.hash(content);
            case SIGNED_CHUNKS -> "STREAMING-AWS4-HMAC-SHA256-PAYLOAD";
            case TRAILING_CHECKSUM -> "STREAMING-UNSIGNED-PAYLOAD-TRAILER";
        };
        String query = "";
        if (form == Form.PRESIGNED) {
            query = "X-Amz-Algorithm=" + ALGORITHM + "&X-Amz-Credential="
                    + UriEncoding.component(signer.credential()) + "&X-Amz-Date=" + time
                    + "&X-Amz-Expires=900&X-Amz-SignedHeaders=host";
        } else {
            headers.put("x-amz-content-sha256", payload);
            headers.put("x-amz-date", time);
        }
        if (form == Form.SIGNED_CHUNKS || form == Form.TRAILING_CHECKSUM) {
            headers.put("content-encoding", "aws-chunked");
            headers.put("x-amz-decoded-content-length", Integer.toString(content.length));
        }
        if (form == Form.TRAILING_CHECKSUM) {
            headers.put("x-amz-trailer", CHECKSUM);
        }
        String names = String.join(";", headers.keySet());
        String canonical = String.join("\n", method, path, query, lines(headers, ":", "\n"), names, payload);
        String signature = signer.sign(ALGORITHM, signer.hash(ascii(canonical)));
        if (form == Form.PRESIGNED) {
            query = '?' + query + "&X-Amz-Signature=" + signature;
        } else {
            headers.put(
                    "Authorization",
                    ALGORITHM + " Credential=" + signer.credential() + ", SignedHeaders=" + names + ", Signature="
                            + signature);
        }
        byte[] body = switch (form) {
            case PRESIGNED, UNSIGNED_BODY, HASHED_BODY -> content;
            case SIGNED_CHUNKS -> inSignedChunks(content, signature);
            case TRAILING_CHECKSUM -> withTrailingChecksum(content);
        };
        if (method.equals("PUT")) {
            headers.put("Content-Length", Integer.toString(body.length));
            headers.put("Content-Type", "application/octet-stream");
        }
        return new Request(method + ' ' + path + query + " HTTP/1.1\r\n" + lines(headers, ": ", "\r\n"), body);
    }

    private static String lines(Map<String, String> headers, String between, String end) {
        StringBuilder lines = new StringBuilder();
        headers.forEach((name, value) ->
                lines.append(name).append(between).append(value).append(end));
        return lines.toString();
    }

    private byte[] inSignedChunks(byte[] content, String seed) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        String signature = seed;
        int at = 0;
        byte[] chunk;
        do {
            chunk = Arrays.copyOfRange(content, at, Math.min(content.length, at + CHUNK_BYTES));
            at += chunk.length;
            signature = signer.sign(
                    ALGORITHM + "-PAYLOAD", String.join("\n", signature, signer.hash(NOTHING), signer.hash(chunk)));
            body.writeBytes(ascii(Integer.toHexString(chunk.length) + ";chunk-signature=" + signature + "\r\n"));
            body.writeBytes(chunk);
            body.writeBytes(ascii("\r\n"));
        } while (chunk.length > 0);
        return body.toByteArray();
    }

    private static byte[] withTrailingChecksum(byte[] content) {
        CRC32 crc = new CRC32();
        crc.update(content);
        byte[] sum =
                ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(ascii(Integer.toHexString(content.length) + "\r\n"));
        body.writeBytes(content);
        body.writeBytes(ascii("\r\n0\r\n" + CHECKSUM + ':' + Base64.getEncoder().encodeToString(sum) + "\r\n\r\n"));
        return body.toByteArray();
    }
}
