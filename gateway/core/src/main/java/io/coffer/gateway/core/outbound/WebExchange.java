package io.coffer.gateway.core.outbound;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.impl.io.SocketHolder;
import org.apache.hc.core5.http.message.MessageSupport;

/** One HTTP/1.1 request on a connected socket, and its answer of bounded size. Errors quote nothing of the server, which may not be a web server at all. */
final class WebExchange extends DefaultBHttpClientConnection {
    /** The most bytes of status lines, headers and chunk sizes together. It replaces the library's limits on single lines and their number. */
    private static final int MAX_FRAMING_BYTES = 64 << 10;

    private static final Http1Config CONFIG = Http1Config.custom()
            .setBufferSize(4096)
            .setMaxLineLength(Integer.MAX_VALUE)
            .setMaxHeaderCount(Integer.MAX_VALUE)
            .build();

    private int room = MAX_FRAMING_BYTES;
    private boolean inBody;

    /** The caller closes the socket. */
    WebExchange(Socket socket) throws IOException {
        super(CONFIG, null, null, null, null, null, new DefaultHttpResponseParserFactory(CONFIG));
        bind(new SocketHolder(socket) {
            @Override
            protected InputStream getInputStream(Socket from) throws IOException {
                return new BoundedInput(from.getInputStream());
            }
        });
    }

    WebAnswer call(ClassicHttpRequest request, int maxBodyBytes) throws IOException {
        try {
            sendRequestHeader(request);
            if (request.getEntity() != null) {
                sendRequestEntity(request);
            }
            flush();
            ClassicHttpResponse response;
            do {
                response = receiveResponseHeader();
            } while (response.getCode() < 200);
            Map<String, String> headers = Stream.of(response.getHeaders())
                    .collect(groupingBy(
                            header -> header.getName().toLowerCase(Locale.ROOT),
                            mapping(Header::getValue, joining(", "))));
            boolean read = maxBodyBytes != WebClient.NO_BODY && MessageSupport.canResponseHaveBody(response);
            return new WebAnswer(response.getCode(), headers, read ? body(response, maxBodyBytes) : new byte[0]);
        } catch (ConnectionClosedException | TruncatedChunkException e) {
            throw new EOFException("the answer broke off");
        } catch (HttpException | MalformedChunkCodingException | IllegalArgumentException e) {
            throw new IOException("the answer is not valid HTTP");
        }
    }

    private byte[] body(ClassicHttpResponse response, int maxBytes) throws IOException, HttpException {
        inBody = true;
        room += maxBytes;
        receiveResponseEntity(response);
        byte[] body = response.getEntity().getContent().readNBytes(maxBytes + 1);
        if (body.length > maxBytes) {
            throw new IOException("the answer is longer than " + maxBytes + " bytes");
        }
        return body;
    }

    /** The library reads only whole arrays. */
    private final class BoundedInput extends FilterInputStream {
        BoundedInput(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (room == 0) {
                throw new IOException("the headers of the answer are longer than " + MAX_FRAMING_BYTES + " bytes");
            }
            int read = in.read(bytes, offset, Math.min(length, room));
            if (read < 0 && !inBody) {
                // The library would take the end of the connection for the end of the headers.
                throw new ConnectionClosedException();
            }
            room -= Math.max(read, 0);
            return read;
        }
    }
}
