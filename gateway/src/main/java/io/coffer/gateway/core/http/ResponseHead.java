package io.coffer.gateway.core.http;

/** A response's status and headers; framing headers (Content-Length, Transfer-Encoding, Connection, Date) are added by the server. */
public record ResponseHead(int status, Headers headers) {
    /** The words that go with a status, such as {@code Not Found}. */
    public static String reason(int status) {
        return EncodedHead.reason(status);
    }
}
