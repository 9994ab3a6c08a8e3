package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.RequestDeadline;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Without a majority of metaservers, a request gets 503 within the 15 seconds that docs/concepts/guarantees.md promises, and a failover only delays it. */
@ExtendWith(InSimulatedTime.class)
final class MetadataDeadlineSim {
    /** The default of {@code metadata.deadline}, which is a released interface. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private static final int CALLS_OF_A_REQUEST = 2;

    @Test
    void aRequestEndsInTimeIfNoMetaserverLeads() {
        requestEndsInTime(Interceptor.unavailable());
    }

    @Test
    void aRequestEndsInTimeIfNoMetaserverAnswers() {
        requestEndsInTime(Interceptor.silent());
    }

    /** The election and the search for its winner take the times that {@code RatisPropertiesTest} and {@code MetadataClientLimitsTest} check. */
    @Test
    void aRequestGoesOnWithinHalfASecondOfAFailover() throws Exception {
        Random random = new Random(1);
        SimulatedNetwork network = new SimulatedNetwork(random, () -> {});
        CallerTime.NETWORK.set(network);
        ManualTime time = network.time;
        try (MemoryMetadata metadata = new MemoryMetadata(time)) {
            MetadataService service = new MetadataService(metadata, time::now, () -> random, DEADLINE);
            for (long failoverMillis = 700; failoverMillis < 9000; failoverMillis += 700) {
                long elected = time.millis() + failoverMillis;
                metadata.intercept(Interceptor.unavailable().when(_ -> time.millis() < elected));

                service.submit(new ClusterCommand.RaiseClusterVersion(KnownVersions.FIRST));

                assertThat(time.millis()).isBetween(elected, elected + 500);
            }
        }
    }

    private static void requestEndsInTime(Interceptor fault) {
        Random random = new Random(1);
        SimulatedNetwork network = new SimulatedNetwork(random, () -> {});
        CallerTime.NETWORK.set(network);
        ManualTime time = network.time;
        try (MemoryMetadata metadata = new MemoryMetadata(time)) {
            MetadataService service = new MetadataService(metadata, time::now, () -> random, DEADLINE);
            metadata.intercept(fault);
            long began = time.nanos();
            RequestDeadline.during(() -> {
                for (int call = 0; call < CALLS_OF_A_REQUEST; call++) {
                    assertThatThrownBy(() -> service.submit(new ClusterCommand.DeleteToken("token")))
                            .isInstanceOfSatisfying(
                                    RequestException.class,
                                    e -> assertThat(e.error()).isEqualTo(RequestError.SERVICE_UNAVAILABLE));
                }
            });
            assertThat(Duration.ofNanos(time.nanos() - began)).isBetween(DEADLINE, Duration.ofSeconds(15));
        }
    }
}
