package io.coffer.dataserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.coffer.common.chunk.wire.Lane;
import io.coffer.common.metric.MetricSet;
import io.coffer.dataserver.chunk.OpenStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ServerLanesTest {
    private final ServerLanes lanes = new ServerLanes(2, new MetricSet());
    private final long own = lanes.addOwner(Wire.CALLER);
    private final long foreign = lanes.addOwner(OpenStore.NODE);

    private record EmptyLane(CompletableFuture<Void> closed) implements Lane {
        @Override
        public void read(ByteBuffer target) {}

        @Override
        public boolean write(ByteBuffer source) {
            return false;
        }

        @Override
        public CompletableFuture<Void> readable(int bytes) {
            return closed;
        }

        @Override
        public CompletableFuture<Void> writable() {
            return closed;
        }

        @Override
        public void close() {
            closed.complete(null);
        }
    }

    private long add(long owner) throws IOException {
        return lanes.add(owner, Wire.CALLER, false, () -> new EmptyLane(new CompletableFuture<>()));
    }

    @Test
    void aCallerReachesOnlyItsOwnConnectionAndLanes() throws IOException {
        long lane = add(own);

        assertThatIOException().isThrownBy(() -> add(foreign));
        assertThat(lanes.use(foreign, lane)).isNull();
        assertThat(lanes.use(own, lane)).isNotNull();
    }

    @Test
    void lanesAreLimitedAndEndWithTheirConnection() throws IOException {
        Lane first = lanes.use(own, add(own));
        Lane second = lanes.use(own, add(own));
        assertThatIOException().isThrownBy(() -> add(own)).withMessageContaining("limit of 2");
        first.close();
        add(own);

        lanes.removeOwner(own);

        assertThat(second.closed()).isDone();
        assertThatIOException().isThrownBy(() -> add(own)).withMessageContaining("no connection");
    }
}
