package io.coffer.gateway.feature.alert;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.peer.Peers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one destination informed. A message is the difference between the alarms and the {@link Ledger}, and it is entered there after it was
 * sent. A crash between the two repeats the message and never loses it. So it is not entered while some recipients are deferred.
 *
 * <p>Gateways may see different alarms, so one of them holds a lease for as long as anything is announced. While the ledger cannot be stored,
 * the gateways elect a sender instead, which enters its messages later. Only {@link #send}, {@link #noteTest} and {@link #state} are thread-safe.
 */
final class Channel {
    private static final Logger LOG = LoggerFactory.getLogger(Channel.class);

    /** It is renewed when a third has passed, which leaves time for a slow message. */
    private static final long LEASE_MILLIS = Duration.ofMinutes(3).toMillis();

    /** Bounds the ledger and the messages, and leaves room for other kinds when a whole rack fails. */
    static final int MAX_OF_A_KIND = 20;

    /** Alarms about acts are spread over several messages instead. This bounds those in the ledger, and is more than can be active at once. */
    private static final int MAX_ACTS = 700;

    private static final int MAX_FAILURE = 300;

    private final Peers.Peer self;
    private final MetadataService metadata;
    private final LongAdder sent;
    private final LongAdder failures;

    /** The sent changes that the stored ledger lacks. */
    private final Map<String, Optional<Notice>> unstored = new HashMap<>();

    /** The alarms that a failed message contained, and the acts that wait for a later one. They are announced even if they end meanwhile. */
    private final Map<String, Notice> undelivered = new LinkedHashMap<>();

    /** The last ledger that was read, with the unstored changes. */
    private volatile Ledger known = Ledger.EMPTY;

    /** Whether the cluster's settings name the destination, rather than this host's. */
    private volatile boolean ofCluster;

    private volatile Destination destination;
    private volatile String store;
    private volatile boolean standingIn;
    private volatile boolean hasUnstored;
    private volatile long sentMillis;
    private volatile String failure = "";

    Channel(Destination destination, String store, Peers.Peer self, MetadataService metadata, MetricSet metrics) {
        this.destination = destination;
        this.store = store;
        this.self = self;
        this.metadata = metadata;
        MetricSet own = metrics.labelled("destination", destination.name());
        this.sent = own.counter("coffer.alarm.messages.sent", "Alarm messages that a destination has accepted");
        this.failures = own.counter("coffer.alarm.messages.failed", "Attempts to send an alarm message that failed");
    }

    /** Sends later messages to another destination of the same name. It inherits the announced alarms if its settings have the same source. */
    void redirect(Destination other, String storeName, boolean fromCluster) {
        if (fromCluster != ofCluster) {
            ofCluster = fromCluster;
            known = Ledger.EMPTY;
            unstored.clear();
            hasUnstored = false;
        }
        if (destination.defers() && !destination.equals(other)) {
            // Its waiting messages go with it, so the new destination repeats them.
            unstored.clear();
            hasUnstored = false;
        }
        if (!destination.place().equals(other.place())) {
            sentMillis = 0;
        }
        destination = other;
        store = storeName;
        failure = "";
    }

    /**
     * Sends one message if something has changed and this gateway is the sender.
     *
     * @param reachable whether the system group answers
     * @param elected asks the other gateways whether this one sends while the ledger cannot be stored
     */
    void step(AlarmTimes times, boolean reachable, Predicate<Message> elected, long now) throws IOException {
        standingIn = !reachable || !claim(times, now);
        destination.retry(now);
        Message message = changes(times, now);
        if (message.isEmpty()) {
            return;
        }
        if (standingIn ? !elected.test(message) : !holdsLease(known, now)) {
            return;
        }
        for (Notice notice : times.due()) {
            if (notice.reportsAct() && !known.announced().containsKey(notice.id()) && undelivered.size() < MAX_ACTS) {
                undelivered.put(notice.id(), notice);
            }
        }
        try {
            send(message);
        } catch (IOException e) {
            message.began().forEach(notice -> undelivered.put(notice.id(), notice));
            // Another gateway may reach the destination.
            store(ledger -> holdsLease(ledger, now) ? ledger.leasedTo("", 0) : ledger);
            throw e;
        }
        message.began().forEach(notice -> unstored.put(notice.id(), Optional.of(notice)));
        message.ended().forEach(notice -> unstored.put(notice.id(), Optional.empty()));
        message.began().forEach(notice -> undelivered.remove(notice.id()));
        known = known.with(unstored);
        hasUnstored = true;
        store(ledger -> ledger);
    }

    /** Reads the ledger, and takes or renews the lease if there is work. Returns false if the ledger cannot be read or stored. */
    private boolean claim(AlarmTimes times, long now) {
        standingIn = false;
        return store(ledger -> {
            known = ledger;
            long left = ledger.untilMillis() - now;
            boolean open = holdsLease(ledger, now) ? left < LEASE_MILLIS * 2 / 3 : left <= 0;
            boolean needed =
                    !ledger.announced().isEmpty() || !changes(times, now).isEmpty() || destination.defers();
            return open && needed ? ledger.leasedTo(self.id().toString(), now + LEASE_MILLIS) : ledger;
        });
    }

    private boolean holdsLease(Ledger ledger, long now) {
        return ledger.sender().equals(self.id().toString()) && ledger.untilMillis() > now;
    }

    /** Stores a change together with the unstored ones. Returns false if that is not possible now. */
    private boolean store(UnaryOperator<Ledger> change) {
        try {
            if (standingIn) {
                return false;
            }
            if (destination.defers()) {
                known = stored().update(ledger -> {
                            Ledger changed = change.apply(ledger.with(unstored));
                            return ledger.leasedTo(changed.sender(), changed.untilMillis());
                        })
                        .value()
                        .with(unstored);
                return true;
            }
            known = stored().update(ledger -> change.apply(ledger.with(unstored)))
                    .value();
            unstored.clear();
            hasUnstored = false;
            return true;
        } catch (RequestException | RefusedException e) {
            LOG.debug("the announced alarms cannot be stored now", e);
            return false;
        }
    }

    /** The cluster's destination has its own ledger. Otherwise an admin key could take the messages from the hosts that name another one. */
    private NamedValue<Ledger, RequestException> stored() {
        String name = ValueNames.ALARM_LEDGER + (ofCluster ? "cluster-" : "") + destination.name();
        return new NamedValue<>(metadata, name, Ledger.EMPTY, Ledger::decode, Ledger::encode);
    }

    private Message changes(AlarmTimes times, long now) {
        undelivered.keySet().removeAll(known.announced().keySet());
        Map<String, Notice> due = new LinkedHashMap<>();
        // The acts that have waited longest go first, so that a flood cannot hold one back.
        undelivered.values().stream().filter(Notice::reportsAct).forEach(notice -> due.put(notice.id(), notice));
        times.due().stream().filter(this::isWanted).forEach(notice -> due.put(notice.id(), notice));
        undelivered.forEach(due::putIfAbsent);
        due.keySet().removeAll(known.announced().keySet());
        Map<String, Integer> counts = new HashMap<>();
        known.announced().values().stream()
                .filter(notice -> !notice.reportsAct())
                .forEach(notice -> counts.merge(notice.kind(), 1, Integer::sum));
        long acts =
                known.announced().values().stream().filter(Notice::reportsAct).count();
        List<Notice> began = new ArrayList<>();
        for (Notice notice : due.values()) {
            if (counts.merge(notice.kind(), 1, Integer::sum) <= MAX_OF_A_KIND
                    && (!notice.reportsAct() || ++acts <= MAX_ACTS)) {
                began.add(notice);
            } else if (!notice.reportsAct()) {
                undelivered.remove(notice.id());
            }
        }
        began.sort(Comparator.comparing(notice -> !notice.isCritical()));
        Map<String, Integer> ends = new HashMap<>();
        List<Notice> ended = known.announced().values().stream()
                .filter(notice -> times.hasEnded(notice) && ends.merge(notice.kind(), 1, Integer::sum) <= MAX_OF_A_KIND)
                .toList();
        return new Message(store, self.name(), now, began, ended, due.size() - began.size());
    }

    /** People are told of a consequence only if it makes an announced warning critical. */
    private boolean isWanted(Notice notice) {
        Notice cause = known.announced().get(notice.cause());
        return notice.cause().isEmpty()
                || destination.takesConsequences()
                || (notice.isCritical() && cause != null && !cause.isCritical());
    }

    void send(Message message) throws IOException {
        try {
            destination.send(message);
        } catch (IOException e) {
            String reason = Redaction.forLog(Objects.requireNonNullElse(e.getMessage(), e.toString()), MAX_FAILURE);
            failures.increment();
            failure = reason;
            throw new IOException("the destination " + destination.name() + " has not accepted a message: " + reason);
        }
        sent.increment();
        sentMillis = message.millis();
        failure = "";
    }

    /** Counts a test message that went past this channel, if it has arrived at the same place. */
    void noteTest(String place, long millis) {
        if (destination.place().equals(place) && millis > sentMillis) {
            sentMillis = millis;
        }
    }

    Farewell farewell(String author, long now) {
        return new Farewell(destination, store, self.name(), known.announced().keySet(), author, now);
    }

    AlarmDelivery.State state() {
        return new AlarmDelivery.State(
                self.name(),
                destination.name(),
                destination.address(),
                sentMillis,
                failure,
                standingIn,
                hasUnstored,
                known.announced().keySet(),
                ofCluster ? "cluster" : null,
                destination.warning());
    }
}
