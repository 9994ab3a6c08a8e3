package io.coffer.gateway.core.outbound;

import io.coffer.common.suite.Fuzzer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.List;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/** The answers of a tenant's webhook. */
public final class AnswerFuzzer {
    public static final Fuzzer ANSWERS = new Fuzzer(
            "answers of webhooks",
            List.of(
                    "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nA: b\r\nContent-Length: 5\r\n\r\nhello",
                    "HTTP/1.1 500 No\r\nTransfer-Encoding: chunked\r\n\r\n5;a=b\r\nhello\r\n0\r\n\r\n",
                    "HTTP/1.0 200\nA: b\n\nhello"),
            64 << 10,
            IOException.class,
            input -> read(Fuzzer.bytes(input), 64 << 10));

    private AnswerFuzzer() {}

    static WebAnswer read(byte[] answer, int maxBodyBytes) throws IOException {
        try (Socket socket = new Socket() {
            @Override
            public InputStream getInputStream() {
                return new ByteArrayInputStream(answer);
            }

            @Override
            public OutputStream getOutputStream() {
                return OutputStream.nullOutputStream();
            }
        }) {
            return new WebExchange(socket).call(new BasicClassicHttpRequest("GET", "/"), maxBodyBytes);
        }
    }
}
