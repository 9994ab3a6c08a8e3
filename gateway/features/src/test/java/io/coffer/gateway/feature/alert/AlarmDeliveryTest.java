package io.coffer.gateway.feature.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.feature.health.Alarm;
import io.coffer.gateway.feature.health.AlarmKind;
import io.coffer.gateway.feature.health.Cause;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.inspect.Nodes;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.peer.Peers;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two gateways with the same destination, in simulated time. */
class AlarmDeliveryTest {
    private static final Alarm DOWN = down("data-1");
    private static final ClusterHealth.Latest UNREACHABLE = new ClusterHealth.Latest(
            List.of(Cause.of(alarm(AlarmKind.METADATA_UNREACHABLE, "the system group"), 1)), false);

    private long now = 1_700_000_000_000L;
    private final InstantSource clock = () -> Instant.ofEpochMilli(now);

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(() -> now).upgraded();

    private boolean isWebhook;
    private final Nodes nodes = new Nodes();
    private final List<Message> received = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final Gateway first = new Gateway("gw-1");
    private final Gateway second = new Gateway("gw-2");

    private final class Gateway extends Destination {
        final Peers peers;
        ClusterHealth.Latest sees = new ClusterHealth.Latest(List.of(), true);
        boolean running = true;
        boolean reachesDestination = true;
        boolean defersSome;
        AlarmDelivery delivery;

        Gateway(String name) {
            peers = nodes.start(name, Optional.empty()).peers();
            delivery = start();
        }

        AlarmDelivery start() {
            Random random = new Random();
            return new AlarmDelivery(
                    new AlarmDelivery.Settings("Lab", Duration.ofMinutes(1), Duration.ofMinutes(15), List.of(this)),
                    () -> Optional.of(sees),
                    new MetadataService(group, clock, () -> random, Duration.ofSeconds(5)),
                    peers,
                    clock);
        }

        @Override
        public String name() {
            return "email";
        }

        @Override
        String address() {
            return "storage@example.org";
        }

        @Override
        boolean takesConsequences() {
            return isWebhook;
        }

        @Override
        boolean defers() {
            return defersSome && !received.isEmpty();
        }

        @Override
        void send(Message message) throws IOException {
            if (!reachesDestination) {
                throw new IOException("Connection refused");
            }
            received.add(message);
        }
    }

    private static Alarm alarm(AlarmKind kind, String subject) {
        return new Alarm(kind, subject, "It is wrong.", "Mend it.", null, null);
    }

    private static Alarm down(String node) {
        return new Alarm(AlarmKind.NODE_DOWN, node, "It is down.", "Start it.", new NodeId(new UUID(0, 1)), null);
    }

    private ClusterHealth.Latest seeing(Alarm... alarms) {
        return new ClusterHealth.Latest(
                Stream.of(alarms).map(alarm -> Cause.of(alarm, now)).toList(), true);
    }

    private void raiseHostDown(AlarmKind.Severity severity, Alarm... alarms) {
        Cause host = new Cause(
                "HOST_DOWN h",
                AlarmKind.HOST_DOWN,
                severity,
                "h",
                "It is down.",
                "Reads work.",
                "Start it.",
                1,
                true,
                null,
                null,
                List.of(alarms));
        first.sees = new ClusterHealth.Latest(List.of(host), true);
        second.sees = first.sees;
    }

    private void raise(Alarm... alarms) {
        first.sees = seeing(alarms);
        second.sees = first.sees;
    }

    private void pass(int minutes) {
        for (int i = 0; i < minutes * 6; i++) {
            now += 10_000;
            for (Gateway gateway : List.of(first, second)) {
                try {
                    if (gateway.running) {
                        gateway.delivery.step();
                    }
                } catch (IOException e) {
                    failures.add(e.getMessage());
                }
            }
        }
    }

    private List<String> titles() {
        return received.stream().map(Message::title).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMessageWithDeferredRecipientsIsRepeatedOnlyIfItsSenderStopsBeforeTheyHaveIt(boolean stillDeferred) {
        first.defersSome = true;
        raise(DOWN);
        pass(30);
        assertThat(received).hasSize(1);
        assertThat(failures).isEmpty();

        first.defersSome = stillDeferred;
        pass(1);
        first.running = false;
        pass(5);
        assertThat(received).hasSize(stillDeferred ? 2 : 1);
    }

    @Test
    void newSettingsRepeatNoAlarmAndKeepAnUndeliveredOne() {
        second.running = false;
        raise(DOWN);
        pass(16);
        first.reachesDestination = false;
        raise(DOWN, down("data-2"));
        pass(16);
        raise(DOWN);
        first.delivery.configure(
                new AlarmDelivery.Settings("New", Duration.ofMinutes(1), Duration.ofMinutes(15), List.of(second)),
                false);
        pass(5);
        assertThat(titles())
                .startsWith("[Lab] WARNING NODE_DOWN: data-1", "[New] WARNING NODE_DOWN: data-2")
                .hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDestinationInTheClusterTakesNoMessageFromThatOfAHost(boolean reachable) {
        first.delivery.configure(
                new AlarmDelivery.Settings("Stored", Duration.ZERO, Duration.ZERO, List.of(first)), true);
        raise(DOWN);
        if (!reachable) {
            first.sees = UNREACHABLE;
            second.sees = UNREACHABLE;
        }
        pass(20);
        assertThat(received).extracting(Message::store).containsExactly("Stored", "Lab");
    }

    @Test
    void aLastingAlarmIsAnnouncedOnceThroughRestartsAndThenItsEnd() {
        raise(DOWN);
        pass(14);
        assertThat(received).isEmpty();
        pass(2);
        first.delivery = first.start();
        second.delivery = second.start();
        pass(20);
        first.running = false;
        pass(20);
        assertThat(titles()).containsExactly("[Lab] WARNING NODE_DOWN: data-1");
        assertThat(received.getFirst().text()).contains("It is down.", "Start it.", "Sent by gw-1");

        raise();
        pass(5);
        assertThat(titles()).containsExactly("[Lab] WARNING NODE_DOWN: data-1", "[Lab] ENDED NODE_DOWN: data-1");
    }

    @Test
    void peopleGetOneMessageForACauseAndAnotherIfItTurnsCritical() {
        raiseHostDown(AlarmKind.Severity.WARNING, DOWN, down("meta-1"));
        pass(16);
        raiseHostDown(AlarmKind.Severity.WARNING, DOWN, alarm(AlarmKind.JOB_LATE, "reclaim"));
        pass(16);
        assertThat(titles()).containsExactly("[Lab] WARNING HOST_DOWN: h");
        assertThat(received.getFirst().text()).contains("It is down. Reads work.");

        raiseHostDown(AlarmKind.Severity.CRITICAL, DOWN, alarm(AlarmKind.VOLUMES_AT_RISK, "2 volumes"));
        pass(2);
        assertThat(received.getLast().text()).contains("CRITICAL VOLUMES_AT_RISK", "It follows from HOST_DOWN h.");
        raise();
        pass(2);
        assertThat(titles()).hasSize(3).last().isEqualTo("[Lab] ENDED HOST_DOWN: h");
    }

    @Test
    void aWebhookGetsEveryAlarmInTheMessageOfItsCause() {
        isWebhook = true;
        raise(DOWN);
        pass(1);
        raiseHostDown(AlarmKind.Severity.WARNING, DOWN, down("meta-1"));
        pass(20);
        first.delivery = first.start();
        raise();
        pass(5);

        assertThat(titles()).containsExactly("[Lab] WARNING HOST_DOWN: h", "[Lab] ENDED HOST_DOWN: h");
        List<String> ids = List.of("HOST_DOWN h", "NODE_DOWN data-1", "NODE_DOWN meta-1");
        assertThat(received.getFirst().began()).extracting(Notice::id).isEqualTo(ids);
        assertThat(received.getLast().ended()).extracting(Notice::id).isEqualTo(ids);
    }

    @Test
    void shortAlarmsSendAndStoreNothing() {
        for (int i = 0; i < 4; i++) {
            raise(DOWN);
            pass(10);
            raise();
            pass(1);
        }

        assertThat(received).isEmpty();
        assertThat(group.commands()).isEmpty();
    }

    @Test
    void aChangingCountAndGatewaysThatDisagreeCauseNoFurtherMessages() {
        for (int i = 1; i < 10; i++) {
            first.sees = seeing(alarm(AlarmKind.VOLUMES_AT_RISK, i + " of 9 volumes"));
            pass(1);
        }

        assertThat(titles()).containsExactly("[Lab] CRITICAL VOLUMES_AT_RISK: 2 of 9 volumes");
    }

    @Test
    void anAlarmThatEndsWhileTheDestinationIsDownArrivesAfterwards() {
        first.reachesDestination = false;
        second.reachesDestination = false;
        raise(DOWN);
        pass(16);
        raise();
        pass(5);
        assertThat(failures).isNotEmpty().allMatch(failure -> failure.endsWith("Connection refused"));
        assertThat(first.delivery.states().states())
                .extracting(AlarmDelivery.State::failure)
                .containsExactly("Connection refused", "Connection refused");
        assertThat(first.delivery.metrics().value("coffer.alarm.messages.failed", "destination", "email"))
                .isPositive();

        second.reachesDestination = true;
        pass(5);
        assertThat(titles()).containsExactly("[Lab] WARNING NODE_DOWN: data-1", "[Lab] ENDED NODE_DOWN: data-1");
    }

    @Test
    void unreachableMetadataAreAnnouncedOnceAndEndNoOtherAlarm() {
        raise(DOWN);
        pass(16);
        first.sees = UNREACHABLE;
        second.sees = UNREACHABLE;
        group.forgetCalls();
        pass(10);
        assertThat(group.calls()).isEmpty();
        first.sees = seeing(DOWN);
        // The second gateway notices the recovery later than the first.
        pass(1);
        raise(DOWN);
        pass(5);

        assertThat(titles())
                .containsExactly(
                        "[Lab] WARNING NODE_DOWN: data-1",
                        "[Lab] CRITICAL METADATA_UNREACHABLE: the system group",
                        "[Lab] ENDED METADATA_UNREACHABLE: the system group");
    }

    @Test
    void gatewaysThatReachNobodyEachAnnounceTheMetadataOnce() {
        nodes.listening.clear();
        first.sees = UNREACHABLE;
        second.sees = UNREACHABLE;
        pass(10);
        assertThat(received).extracting(Message::node).containsExactly("gw-1", "gw-2");

        raise();
        pass(5);
        assertThat(titles()).hasSize(3).last().isEqualTo("[Lab] ENDED METADATA_UNREACHABLE: the system group");
    }

    @Test
    void aFullDiskIsAnnouncedOnceAlthoughNothingCanBeStored() {
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "full"))
                .when(MetadataCall::isCommand));
        raise(alarm(AlarmKind.DISK_FULL, "/disk on data-1"));
        pass(10);

        assertThat(titles()).containsExactly("[Lab] CRITICAL DISK_FULL: /disk on data-1");
    }

    @Test
    void manyAlarmsMakeOneBoundedMessage() {
        raise(IntStream.range(0, 500).mapToObj(i -> down("data-" + i)).toArray(Alarm[]::new));
        pass(17);

        assertThat(received).singleElement().satisfies(message -> {
            assertThat(message.began()).hasSize(20);
            assertThat(message.omitted()).isEqualTo(480);
        });
    }

    @Test
    void theLedgerKeepsItsFormat() {
        String stored = "gateway\t1700000180000\nNODE_DOWN a\\u{9}b\tNODE_DOWN\tWARNING\ta\\u{9}b\t1700000000000\n";
        Notice notice = Notice.of(down("a\tb"), now, "");
        Ledger ledger = Ledger.EMPTY.leasedTo("gateway", now + 180_000).with(Map.of(notice.id(), Optional.of(notice)));

        assertThat(StandardCharsets.UTF_8.decode(ledger.encode()).toString()).isEqualTo(stored);
        assertThat(Ledger.decode(StandardCharsets.UTF_8.encode(stored))).isEqualTo(ledger);
    }

    @ParameterizedTest
    @ValueSource(strings = {"APPROVAL_WAITING", "PROTECTION_WEAKENED", "UNUSUAL_LOSSES", "WINDOW_SHORTENING"})
    void everyActOfAFloodIsAnnouncedOnceWithoutDelayEvenIfItEndsBeforeItsTurn(AlarmKind kind) {
        raise(IntStream.range(0, 300).mapToObj(i -> alarm(kind, "act " + i)).toArray(Alarm[]::new));
        pass(1);
        raise();
        pass(10);
        assertThat(received)
                .flatMap(Message::began)
                .extracting(Notice::id)
                .hasSize(300)
                .doesNotHaveDuplicates();
        assertThat(received).flatMap(Message::ended).hasSize(300);
        assertThat(received)
                .allMatch(message ->
                        message.began().size() <= 20 && message.ended().size() <= 20);
    }

    @Test
    void aRemovedDestinationIsToldOfThatAndOfTheActsJustBefore() {
        second.running = false;
        Alarm known = alarm(AlarmKind.APPROVAL_WAITING, "known");
        raise(known);
        pass(1);
        received.clear();
        first.reachesDestination = false;
        first.delivery.announceChange("email", "ann");
        first.delivery.configure(AlarmDelivery.Settings.NONE, false);
        assertThat(first.delivery.job()).isPresent();
        raise(known, DOWN, alarm(AlarmKind.PROTECTION_WEAKENED, "before"));
        pass(2);
        raise(alarm(AlarmKind.PROTECTION_WEAKENED, "after"));
        first.reachesDestination = true;
        pass(2);
        assertThat(received)
                .flatMap(Message::began)
                .extracting(Notice::subject)
                .containsExactly("alarms.email", "before");
        assertThat(received.getFirst().text()).contains("removed by ann");
        assertThat(failures).isEmpty();
        assertThat(first.delivery.job()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangedDestinationIsToldOnceByAGatewayThatReachesIt(boolean firstReachesIt) {
        first.reachesDestination = firstReachesIt;
        second.delivery.announceChange("email", "ann");
        first.delivery.announceChange("email", "ann");
        pass(3);
        assertThat(received).extracting(Message::node).containsExactly(firstReachesIt ? "gw-1" : "gw-2");
    }

    @Test
    void theTestOfNewSettingsIsTheirLastMessage() throws IOException {
        first.delivery.configure(AlarmDelivery.Settings.NONE, false);
        first.delivery.test(first, "Lab");
        first.delivery.configure(new AlarmDelivery.Settings("Lab", Duration.ZERO, Duration.ZERO, List.of(first)), true);
        assertThat(first.delivery.states().states())
                .extracting(AlarmDelivery.State::sentMillis)
                .containsExactly(now, 0L);
    }
}
