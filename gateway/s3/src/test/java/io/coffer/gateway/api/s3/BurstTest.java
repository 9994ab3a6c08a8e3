package io.coffer.gateway.api.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.share.TransferQueue;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** More requests than the gateway has slots or turns for wait, and are all served. */
final class BurstTest {
    private static final int SLOTS = 32;
    private static final int TURNS = 2;
    private static final int LONG = TransferQueue.MAX_SHORT_BYTES + 1;

    @AutoClose
    private final PipelineFixture fixture = new PipelineFixture();

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final AtomicInteger held = new AtomicInteger();
    private final List<Thread> threads = new ArrayList<>();
    private final List<FakeExchange> burst = new ArrayList<>();
    private final S3Service service = service();

    /** An upload of the key {@code held} waits for the store after its first piece. */
    private S3Service service() {
        fixture.settings = fixture.settings.withMaxInFlight(SLOTS);
        fixture.metering.transfers = new TransferQueue(TURNS, Duration.ofMinutes(1), () -> 0);
        OperationSpec put = new OperationSpec(
                "PutObject", Route.of("PUT", Route.Kind.OBJECT), Set.of("s3:PutObject"), BodyPolicy.DATA);
        return fixture.service(List.of(new PipelineFixture.Spy(put) {
            @Override
            public S3Response handle(Request request) throws RequestException, IOException {
                var _ = request.body().read();
                if (request.key().equals("held")) {
                    held.incrementAndGet();
                    released.join();
                }
                return S3Response.empty(200, Headers.EMPTY);
            }
        }));
    }

    private static FakeExchange put(RequestSigner signer, String target, int length) {
        return PipelineFixture.signed(signer, "PUT", target, new byte[length], RequestSigner.UNSIGNED_PAYLOAD);
    }

    private void begin(FakeExchange request) {
        burst.add(request);
        threads.add(Thread.startVirtualThread(() -> service.handle(request)));
    }

    private int status(FakeExchange request) {
        service.handle(request);
        return request.status();
    }

    private void awaitStandstill() {
        await().until(() -> threads.stream()
                .allMatch(thread ->
                        Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING).contains(thread.getState())));
    }

    private void assertAllAreServed() throws InterruptedException {
        released.complete(null);
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(burst).extracting(FakeExchange::status).containsOnly(200);
        assertThat(service.metrics().value("coffer.s3.requests.available")).isEqualTo(SLOTS);
        assertThat(fixture.metering.transfers.metrics().value("coffer.admission.running"))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"10, false, 30", "10, true, 32", LONG + ", false, 2", LONG + ", true, 2"})
    void aBurstWaitsAndLeavesRoomForShortRequestsOfOthers(int length, boolean arriving, int admitted) throws Exception {
        for (int i = 0; i < 3 * SLOTS; i++) {
            FakeExchange request = put(PipelineFixture.mine(), "/mine/held", length);
            begin(arriving ? request.arriving() : request);
        }
        await().until(() -> held.get() >= admitted);
        awaitStandstill();

        assertThat(held).hasValue(admitted);
        assertThat(status(put(PipelineFixture.theirs(), "/theirs/k", 10))).isEqualTo(200);
        assertAllAreServed();
    }

    @Test
    void slowClientsHoldNoTurn() throws Exception {
        for (int i = 0; i < 3 * TURNS; i++) {
            begin(put(PipelineFixture.mine(), "/mine/k", LONG).arriving().sendingWhen(released::join));
        }
        awaitStandstill();

        assertThat(status(put(PipelineFixture.mine(), "/mine/k", LONG))).isEqualTo(200);
        assertAllAreServed();
    }
}
