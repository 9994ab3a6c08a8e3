package io.coffer.gateway.access.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.ProcessorTime;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TurnsTest {
    private static final Party ONE = new Party("one", "");
    private static final Party OTHER = new Party("other", "");

    private static Turns turns(int places, int share, int waiting) {
        return new Turns("calls", new Turns.Limits(places, share, waiting, Duration.ZERO));
    }

    private static List<Turns.Turn> join(Turns turns, Party party, int calls) {
        return Stream.generate(() -> turns.join(party)).limit(calls).toList();
    }

    private static void assertRefused(Turns.Turn turn) {
        assertThatThrownBy(turn::await)
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SLOW_DOWN));
    }

    @Test
    void aGroupGetsOneShareHoweverManyMembersItHas() {
        Turns turns = turns(4, 2, 100);
        for (int i = 0; i < 10; i++) {
            turns.join(new Party("one", "account " + i));
        }
        assertCounts(turns, 2, 8, 0);
        assertThat(turns.join(OTHER).isRunning()).isTrue();
    }

    @Test
    void aNewcomerWaitsForAtMostTwoCallsOfACrowd() {
        for (Party newcomer : List.of(OTHER, new Party("one", "another name"))) {
            Turns turns = turns(1, 1, 100);
            List<Turns.Turn> crowd = join(turns, ONE, 50);
            Turns.Turn turn = turns.join(newcomer);
            crowd.get(0).close();
            crowd.get(1).close();
            assertThat(turn.isRunning()).isTrue();
            turn.close();
            assertThat(crowd.get(2).isRunning()).isTrue();
        }
    }

    @Test
    void aFullQueueRefusesThePartyWithTheMostCalls() {
        Turns turns = turns(1, 1, 3);
        List<Turns.Turn> crowd = join(turns, ONE, 4);
        Turns.Turn turn = turns.join(OTHER);
        assertCounts(turns, 1, 3, 1);
        assertRefused(crowd.get(3));
        crowd.get(0).close();
        crowd.get(1).close();
        assertThat(turn.isRunning()).isTrue();
    }

    @Test
    void aCallThatWaitedTooLongLeavesNothingBehind() throws RequestException {
        Turns turns = turns(1, 1, 3);
        Turns.Turn first = turns.enter(ONE);
        assertRefused(turns.join(OTHER));
        first.close();
        first.close();
        assertCounts(turns, 0, 0, 1);
    }

    @Test
    void aBurstWaitsAndNothingFails() throws Exception {
        Turns turns = new Turns("calls", new Turns.Limits(8, 3, 1000, Duration.ofMinutes(1)));
        AtomicInteger running = new AtomicInteger();
        Callable<Integer> call = () -> {
            try (Turns.Turn _ = turns.enter(ONE)) {
                running.incrementAndGet();
                Thread.yield();
                return running.getAndDecrement();
            }
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> atOnce :
                    threads.invokeAll(Stream.generate(() -> call).limit(500).toList())) {
                assertThat(atOnce.get()).isBetween(1, 3);
            }
        }
        assertCounts(turns, 0, 0, 0);
    }

    @Test
    void theAddressesOfOneIpv6NetworkAreOneGroup() {
        assertThat(Party.at(InetAddress.ofLiteral("2001:db8::1"), ""))
                .isEqualTo(Party.at(InetAddress.ofLiteral("2001:db8::2"), ""))
                .isNotEqualTo(Party.at(InetAddress.ofLiteral("2001:db8:0:1::1"), ""));
    }

    private static void assertCounts(Turns turns, long running, long waiting, long refused) {
        assertThat(Stream.of("running", "waiting", "refused")
                        .map(name -> turns.metrics().value("coffer.admission." + name)))
                .containsExactly(running, waiting, refused);
    }

    @Test
    void aTurnCostsAboutTheSameHoweverManyPartiesWait() throws Exception {
        long ofOne = costOfQueue(_ -> ONE);
        assertThat(costOfQueue(i -> new Party("tenant " + i, ""))).isLessThan(10 * ofOne);
        assertThat(costOfQueue(i -> new Party("one", "account " + i))).isLessThan(10 * ofOne);
    }

    private static long costOfQueue(IntFunction<Party> ofCall) throws Exception {
        List<Party> parties = IntStream.range(0, 4000).mapToObj(ofCall).toList();
        return ProcessorTime.of(10, _ -> {
            Turns turns = turns(1, 1, Integer.MAX_VALUE);
            parties.stream().map(turns::join).toList().forEach(Turns.Turn::close);
            assertCounts(turns, 0, 0, 0);
        });
    }
}
