package io.coffer.gateway.api.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.PooledBuffer;
import io.coffer.gateway.api.s3.FakeExchange;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.http.ResponseSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

final class ConsoleFilesTest {
    /** Notes the most bytes that were handed over without a wait for the network. */
    private static final class Watched extends FakeExchange {
        private int untaken;
        private int most;

        Watched(String method) {
            super(method, "/assets/index.js", Headers.EMPTY, new byte[0]);
        }

        @Override
        public void respond(ResponseHead head, ByteBuffer body) throws IOException {
            most = body.remaining();
            super.respond(head, body);
        }

        @Override
        public ResponseSink begin(ResponseHead head, long length) throws IOException {
            ResponseSink sink = super.begin(head, length);
            return new ResponseSink() {
                @Override
                public void write(PooledBuffer buffer) {
                    throw new AssertionError("a file is not pooled");
                }

                @Override
                public void write(ByteBuffer bytes) throws IOException {
                    untaken += bytes.remaining();
                    most = Math.max(most, untaken);
                    sink.write(bytes);
                }

                @Override
                public void awaitTaken(LongSupplier left) {
                    untaken = (int) Math.min(untaken, left.getAsLong());
                }

                @Override
                public void flush() {}

                @Override
                public void finish() throws IOException {
                    sink.finish();
                }

                @Override
                public void close() {
                    sink.close();
                }
            };
        }
    }

    @Test
    void aLongFileHoldsNoMoreMemoryThanAShortAnswer() {
        byte[] file = new byte[700_001];
        new Random(1).nextBytes(file);
        ResponseHead head = new ResponseHead(200, Headers.EMPTY);

        Watched get = new Watched("GET");
        ConsoleFiles.send(get, head, ByteBuffer.wrap(file));
        assertThat(get.bytes()).isEqualTo(file);
        assertThat(get.most).isEqualTo(Exchange.SHORT_BODY_BYTES);

        Watched onlyHead = new Watched("HEAD");
        ConsoleFiles.send(onlyHead, head, ByteBuffer.wrap(file));
        assertThat(onlyHead.status()).isEqualTo(200);
        assertThat(onlyHead.bytes()).isEmpty();
    }
}
