package io.coffer.gateway.core.http.server;

import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.ResponseHead;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** An encoded response head. The event loop adds Connection, Date and the final empty line. */
final class EncodedHead {
    /** The least pause after a 503. An SDK makes three attempts, so its two pauses outlast an election. */
    private static final long RETRY_AFTER_MILLIS = 1000;

    private final byte[] bytes;
    private final int size;
    private final boolean success;
    private final boolean wantsClose;

    private EncodedHead(byte[] bytes, int size, boolean success, boolean wantsClose) {
        this.bytes = bytes;
        this.size = size;
        this.success = success;
        this.wantsClose = wantsClose;
    }

    /** How the end of the body is told. */
    enum Framing {
        /** Content-Length: the number given. */
        LENGTH,
        CHUNKED,
        /** By closing, or there is none and nothing to tell. */
        NOTHING
    }

    static EncodedHead of(ResponseHead head, Framing framing, long length) {
        Writer out = new Writer();
        out.ascii("HTTP/1.1 ")
                .number(head.status())
                .ascii(" ")
                .ascii(ResponseHead.reason(head.status()))
                .ascii("\r\n");
        boolean close = false;
        for (Header header : head.headers()) {
            switch (header.lowerCaseName()) {
                case "connection" -> close |= header.value().equalsIgnoreCase("close");
                case "content-length", "transfer-encoding" -> {
                    // HTTP allows a 204 no length, but OpenStack Swift sends this one, and a handler may imitate it.
                    if (head.status() != 204 || !header.value().equals("0")) {
                        throw new IllegalArgumentException(header.name() + " is the server's to say");
                    }
                    out.ascii("Content-Length: 0\r\n");
                }
                case "date" -> {} // the server's, too
                default ->
                    out.name(header.name()).ascii(": ").value(header.value()).ascii("\r\n");
            }
        }
        if (head.status() == 503) {
            out.ascii("x-amz-retry-after: ").number(retryAfterMillis(head)).ascii("\r\n");
        }
        switch (framing) {
            case LENGTH -> out.ascii("Content-Length: ").number(length).ascii("\r\n");
            case CHUNKED -> out.ascii("Transfer-Encoding: chunked\r\n");
            case NOTHING -> {}
        }
        return new EncodedHead(out.bytes, out.size, head.status() / 100 == 2, close);
    }

    /**
     * The AWS SDKs read only this header, and without it they retry within a tenth of a second. They add no jitter to its value, so that is done here.
     * A handler that knows a longer time says so in {@code Retry-After}.
     */
    private static long retryAfterMillis(ResponseHead head) {
        long least = RETRY_AFTER_MILLIS;
        for (Header header : head.headers()) {
            if (header.lowerCaseName().equals("retry-after") && header.value().matches("[0-9]{1,9}")) {
                least = Math.max(least, TimeUnit.SECONDS.toMillis(Long.parseLong(header.value())));
            }
        }
        return least + ThreadLocalRandom.current().nextLong(RETRY_AFTER_MILLIS);
    }

    int size() {
        return size;
    }

    boolean isSuccess() {
        return success;
    }

    /** Whether the handler asked for the connection's end. */
    boolean wantsClose() {
        return wantsClose;
    }

    void writeTo(ByteBuf out) {
        out.writeBytes(bytes, 0, size);
    }

    private static final class Writer {
        private static final int INITIAL_BYTES = 512;

        private byte[] bytes = new byte[INITIAL_BYTES];
        private int size;

        Writer ascii(String text) {
            return raw(text.getBytes(StandardCharsets.ISO_8859_1));
        }

        Writer number(long value) {
            return ascii(Long.toString(value));
        }

        Writer name(String name) {
            for (int i = 0; i < name.length(); i++) {
                if (name.charAt(i) > 0x7f || !Characters.isToken((byte) name.charAt(i))) {
                    throw new IllegalArgumentException("not a header name: " + name);
                }
            }
            return ascii(name);
        }

        /** One byte per character; what a byte can't hold becomes a question mark, and nothing can start a new line. */
        Writer value(String value) {
            byte[] encoded = value.getBytes(StandardCharsets.ISO_8859_1);
            for (byte b : encoded) {
                if (!Characters.isFieldContent(b)) {
                    throw new IllegalArgumentException("a header's value has a control character");
                }
            }
            return raw(encoded);
        }

        private Writer raw(byte[] more) {
            if (size + more.length > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more.length));
            }
            System.arraycopy(more, 0, bytes, size, more.length);
            size += more.length;
            return this;
        }
    }
}
