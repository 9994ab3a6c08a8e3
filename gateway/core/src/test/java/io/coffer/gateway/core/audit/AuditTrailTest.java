package io.coffer.gateway.core.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.Ticker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AuditTrailTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Sink sink = new Sink();

    /** Keeps what it gets, once it is let go and has failed as often as it was told to. */
    private static final class Sink implements AuditSink {
        final List<String> lines = new CopyOnWriteArrayList<>();
        final AtomicInteger failures = new AtomicInteger();
        final AtomicInteger rejections = new AtomicInteger();
        volatile Predicate<List<byte[]>> takes = _ -> true;
        volatile CompletableFuture<Void> held = CompletableFuture.completedFuture(null);

        @Override
        public String name() {
            return "test";
        }

        @Override
        public boolean write(Series series, List<byte[]> batch) throws IOException {
            held.join();
            if (failures.getAndDecrement() > 0) {
                throw new IOException("away");
            }
            return rejections.getAndDecrement() <= 0
                    && takes.test(batch)
                    && lines.addAll(batch.stream()
                            .map(line -> new String(line, StandardCharsets.UTF_8))
                            .toList());
        }

        long count(String text) {
            return lines.stream().filter(line -> line.contains(text)).count();
        }

        long toldAsDropped() {
            return lines.stream()
                    .filter(line -> line.contains("DropRecords"))
                    .mapToLong(line -> Long.parseLong(line.strip().replaceAll(".*\"dropped\":([0-9]+).*", "$1")))
                    .sum();
        }
    }

    private static AuditTrail trail(int refusalsPerMinute, AuditSink... sinks) {
        return AuditTrail.start(
                new AuditTrail.Settings("gw-1", refusalsPerMinute), List.of(sinks), Events.CLOCK, Ticker.SYSTEM);
    }

    private static AuditEvent change(int number) {
        return Events.ofAnn().target("user-" + number).succeeded(200);
    }

    private static AuditEvent stranger(String address, String why) {
        return Events.from(address).refused(403, "AccessDenied", why);
    }

    @Test
    void aStopDeliversEverythingInOrderThoughTheSinkFails() {
        sink.failures.set(2);
        try (AuditTrail trail = trail(100, sink)) {
            IntStream.range(0, 2000).forEach(i -> trail.record(change(i)));
        }
        assertThat(sink.lines).hasSize(2000);
        IntStream.range(0, 2000).forEach(i -> assertThat(sink.lines.get(i)).contains("\"user-" + i + "\""));
    }

    @Test
    void theRecordsThatAReplacedSinkHasNotTakenGoToItsSuccessor() {
        Sink broken = new Sink();
        broken.failures.set(Integer.MAX_VALUE);
        try (AuditTrail trail = trail(100)) {
            trail.redirect(List.of(broken), "ann");
            trail.record(change(1));
            trail.redirect(List.of(sink), "bob");
            trail.record(change(2));
        }
        assertThat(sink.count("\"user-")).isEqualTo(2);
        assertThat(sink.count("ReplaceAuditDestination")).isOne();
        assertThat(sink.count("\"bob\"")).isOne();
    }

    @Test
    void theRecordsThatAClosedTrailCouldNotWriteGoToTheNextOne() {
        Sink broken = new Sink();
        AuditTrail closed = trail(100, broken);
        closed.record(change(1));
        await().atMost(PATIENCE).until(() -> closed.destinations().getFirst().waiting() == 0);
        broken.failures.set(Integer.MAX_VALUE);
        closed.record(change(2));
        closed.record(Events.ofAnn().refused(403, "AccessDenied", "not ann"));
        closed.close();

        try (AuditTrail next = trail(100, sink)) {
            next.continueFrom(closed);
        }
        assertThat(sink.lines).hasSize(2);
        assertThat(sink.count("user-2")).isOne();
        assertThat(sink.count("not ann")).isOne();
    }

    @Test
    void aStuckSinkHoldsUpNobodyAndAFloodPushesOutNoChange() {
        Sink other = new Sink();
        sink.held = new CompletableFuture<>();
        AuditTrail trail = trail(1_000_000, sink, other);
        IntStream.range(0, 3000).forEach(i -> trail.record(stranger("127.0.0.8", "-".repeat(1000))));
        trail.record(change(1));
        trail.record(Events.ofAnn().refused(403, "AccessDenied", "not ann"));
        await().atMost(PATIENCE).until(() -> other.count("user-1") == 1);
        sink.held.complete(null);
        trail.close();

        long dropped = trail.destinations().getFirst().dropped(Series.STRANGERS, DropReason.QUEUE);
        assertThat(dropped).isPositive().isEqualTo(sink.toldAsDropped());
        assertThat(sink.count("127.0.0.8") + dropped).isEqualTo(3000);
        assertThat(sink.count("user-1")).isOne();
        assertThat(sink.count("not ann")).isOne();
    }

    @Test
    void refusalsOverTheLimitAreCountedAndToldWhileItRuns() {
        try (AuditTrail trail = trail(100, sink)) {
            IntStream.range(0, 50).forEach(i -> trail.record(stranger("127.0.0.8", "first")));
            await().atMost(PATIENCE).until(() -> sink.toldAsDropped() > 0);
            IntStream.range(0, 200).forEach(i -> trail.record(stranger("127.0.1." + i, "many")));
            trail.record(Events.ofAnn().refused(403, "AccessDenied", "not ann"));
            assertThat(trail.destinations().getFirst().dropped(Series.STRANGERS, DropReason.LIMIT))
                    .isEqualTo(150);
        }
        assertThat(List.of(sink.count("first"), sink.count("many"), sink.count("not ann"), sink.toldAsDropped()))
                .containsExactly(10L, 90L, 1L, 150L);
    }

    @Test
    void recordsThatAreRejectedDoNotBlockLaterOnes() {
        sink.rejections.set(1);
        try (AuditTrail trail = trail(100, sink)) {
            trail.record(change(1));
            await().atMost(PATIENCE).until(() -> sink.toldAsDropped() == 1);
            trail.record(change(2));
        }
        assertThat(List.of(sink.count("user-1"), sink.count("user-2"))).containsExactly(0L, 1L);
    }

    @Test
    void changesThatNoSinkTakesBeforeTheStopGoToTheLogOfTheProcessAtEveryLevel() {
        var logger = (Logger) LoggerFactory.getLogger(Destination.class);
        logger.setLevel(Level.ERROR);
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        logger.addAppender(logged);
        sink.failures.set(Integer.MAX_VALUE);
        try (AuditTrail trail = trail(100, sink)) {
            trail.record(change(1));
        } finally {
            logger.detachAppender(logged);
            logger.setLevel(null);
        }
        assertThat(logged.list.getLast().getFormattedMessage()).contains("undelivered audit record: {", "user-1");
    }

    @Test
    @Tag(Suite.FEATURES)
    void aFloodTakesNoRoomFromOtherTenantsAndNoChangeGoesUnrecorded() {
        var logger = (Logger) LoggerFactory.getLogger(Destination.class);
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        logger.addAppender(logged);
        logger.setAdditive(false);
        sink.failures.set(Integer.MAX_VALUE);
        try (AuditTrail trail = trail(100, sink)) {
            IntStream.range(0, 4200)
                    .forEach(i -> trail.record(Events.of("crowd", "account-" + i, "user")
                            .detail("flood", "-".repeat(4000))
                            .succeeded(200)));
            trail.record(Events.ofAnn()
                    .target("user-1")
                    .detail("a", "-".repeat(4096))
                    .succeeded(200));
            sink.failures.set(0);
        } finally {
            logger.detachAppender(logged);
            logger.setAdditive(true);
        }
        long undelivered = logged.list.stream()
                .filter(event -> event.getMessage().equals(Destination.UNDELIVERED))
                .count();
        assertThat(sink.count("user-1")).isOne();
        assertThat(undelivered).isPositive().isEqualTo(4200 - sink.count("flood"));
    }

    @Test
    void aBacklogOfChangesDoesNotHoldUpTheOtherSeries() {
        sink.held = new CompletableFuture<>();
        try (AuditTrail trail = trail(100, sink)) {
            IntStream.range(0, 300)
                    .forEach(i -> trail.record(Events.of("crowd", "account", "user")
                            .detail("flood", "-".repeat(4000))
                            .succeeded(200)));
            trail.record(Events.ofAnn().refused(403, "AccessDenied", "not ann"));
            sink.held.complete(null);
            await().atMost(PATIENCE).until(() -> sink.lines.size() == 301);
        }
        assertThat(sink.lines.subList(0, 100)).anyMatch(line -> line.contains("not ann"));
    }

    @Test
    void theAccountsOfATenantShareOneLimitOfRefusals() {
        try (AuditTrail trail = trail(100, sink)) {
            IntStream.range(0, 200)
                    .forEach(i -> trail.record(
                            Events.of("crowd", "account-" + i, "user").refused(403, "AccessDenied", "flood")));
            trail.record(Events.ofAnn().refused(403, "AccessDenied", "not ann"));
        }
        assertThat(List.of(sink.count("flood"), sink.count("not ann"))).containsExactly(10L, 1L);
    }

    @Test
    void aRejectedBatchIsHalvedUntilOnlyTheRecordAtFaultIsDropped() {
        sink.takes = batch -> batch.size() <= 10
                && batch.stream().noneMatch(line -> new String(line, StandardCharsets.UTF_8).contains("\"user-77\""));
        try (AuditTrail trail = trail(100, sink)) {
            IntStream.range(0, 200).forEach(i -> trail.record(change(i)));
        }
        assertThat(List.of(sink.count("user-"), sink.count("user-77"), sink.toldAsDropped()))
                .containsExactly(199L, 0L, 1L);
    }
}
