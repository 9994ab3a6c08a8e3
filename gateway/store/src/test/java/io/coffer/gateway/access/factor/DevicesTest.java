package io.coffer.gateway.access.factor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two gateways check the codes of the device in RFC 6238. */
final class DevicesTest {
    private static final TotpSecret SEED = new TotpSecret("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");
    private static final String ANN = "AIDA1";
    private static final String RECOVERY = "aaaaa-bbbbb-ccccc-ddddd";
    private static final String WRONG = "InvalidAuthenticationCode";
    private long now = 1_700_000_000_000L;

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(() -> now).upgraded();

    private final InstantSource clock = () -> Instant.ofEpochMilli(now);
    private final MetadataService metadata = new MetadataService(group, clock, Random::new, Duration.ofSeconds(10));
    private final Sealer sealer = new Sealer(new byte[32], new SecureRandom());
    private final List<String> paused = new CopyOnWriteArrayList<>();
    private final Devices one =
            new Devices(metadata, sealer, (holder, _) -> paused.add(holder), clock, new SecureRandom());
    private final Devices two =
            new Devices(metadata, sealer, (holder, _) -> paused.add(holder), clock, new SecureRandom());

    @BeforeEach
    void enrol() throws RequestException {
        one.replace(ANN, null, one.create("serial", SEED).enabledAt(5).withRecovery(List.of(Devices.hash(RECOVERY))));
    }

    @Test
    void theCodesAreThoseOfTheRfc() {
        assertThat(LongStream.of(59, 1111111109, 1111111111, 1234567890, 2000000000, 20000000000L)
                        .mapToObj(seconds -> SEED.code(seconds / 30)))
                .containsExactly("287082", "081804", "050471", "005924", "279037", "353130");
    }

    @Test
    void aCodeWorksOnceAndWithinOneStep() {
        assertThat(List.of(
                        use(one, code(-2)),
                        use(one, code(2)),
                        use(one, code(-1)),
                        use(two, code(-1)),
                        use(two, code(1)),
                        use(one, code(0))))
                .containsExactly(WRONG, WRONG, "ok", WRONG, "ok", WRONG);
        assertThat(one.wrongCodes()).isEqualTo(3);
    }

    @Test
    void oneOfManyConcurrentCallsGetsACode() throws Exception {
        for (String code : List.of(code(0), RECOVERY)) {
            assertThat(atOnce(code, 8)).containsOnlyOnce("ok");
        }
    }

    @Test
    void concurrentGuessesGetNoMoreTries() throws Exception {
        assertThat(atOnce("000000", 40)).filteredOn(WRONG::equals).hasSize(Device.FREE_TRIES);
    }

    @Test
    void thePauseGrowsAndARecoveryCodeEndsIt() {
        IntStream.range(0, Device.FREE_TRIES).forEach(i -> use(i % 2 == 0 ? one : two, "000000"));
        assertThat(use(one, code(0))).isEqualTo("TooManyTries");
        assertThat(paused).hasSize(1);
        now += Device.PAUSE.toMillis();
        assertThat(use(one, "000000")).isEqualTo(WRONG);
        now += Device.PAUSE.toMillis();
        assertThat(use(one, code(0))).isEqualTo("TooManyTries");
        assertThat(use(one, "AAAAA BBBBB CCCCC DDDDD")).isEqualTo("ok");
        assertThat(use(two, code(0))).isEqualTo("ok");
    }

    @Test
    void aTryThatCannotBeStoredRevealsNothing() {
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "full"))
                .when(MetadataCall::isCommand));
        assertThat(use(one, code(0))).isEqualTo(use(one, "000000")).isNotIn("ok", WRONG);
    }

    @Test
    void twoConsecutiveCodesCorrectAClock() throws RequestException {
        assertThatThrownBy(() -> one.resync(ANN, List.of(code(8), code(10)))).hasMessageContaining("wrong");
        one.resync(ANN, List.of(code(9), code(10)));
        assertThat(List.of(use(two, code(10)), use(two, code(11)))).containsExactly(WRONG, "ok");
    }

    @Test
    void newRecoveryCodesReviveNoUsedCode() throws RequestException {
        Device before = one.active(ANN).orElseThrow();
        two.consume(ANN, code(0));
        one.replace(ANN, before, before.withRecovery(List.of()));
        assertThat(List.of(use(one, code(0)), use(one, RECOVERY))).containsOnly(WRONG);
    }

    private List<String> atOnce(String code, int calls) throws Exception {
        CyclicBarrier start = new CyclicBarrier(calls);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            return threads
                    .invokeAll(IntStream.range(0, calls)
                            .<Callable<String>>mapToObj(i -> () -> {
                                start.await();
                                return use(i % 2 == 0 ? one : two, code);
                            })
                            .toList())
                    .stream()
                    .map(Future::resultNow)
                    .toList();
        }
    }

    private String code(int steps) {
        return SEED.code(now / TotpSecret.STEP_MILLIS + steps);
    }

    private static String use(Devices gateway, String code) {
        try {
            gateway.consume(ANN, code);
            return "ok";
        } catch (RequestException e) {
            return e.error().code();
        }
    }
}
