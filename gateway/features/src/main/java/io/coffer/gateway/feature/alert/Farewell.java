package io.coffer.gateway.feature.alert;

import io.coffer.gateway.feature.health.Alarm;
import io.coffer.gateway.feature.health.AlarmKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a destination that its settings were changed or removed. For a short time it also gets the alarms about acts, because those just before the change
 * have not been noticed yet. The ledger now belongs to the successor, so {@link Farewells} keeps the gateways from repeating each other. Only the job's thread
 * may call {@link #step}.
 */
final class Farewell {
    private static final Logger LOG = LoggerFactory.getLogger(Farewell.class);
    private static final Duration LISTENING = Duration.ofMinutes(1);
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    /** The wait for each gateway that precedes this one. The waits of all gateways end while the first still reports what it has delivered. */
    private static final Duration TURN = Duration.ofSeconds(20);

    private static final int MAX_TURNS = 2;

    private final Destination destination;
    private final String store;
    private final String node;
    private final Set<String> known;
    private final List<Notice> unsent = new ArrayList<>();
    private final Set<String> delivered = ConcurrentHashMap.newKeySet();
    private final String author;
    private final long sinceMillis;

    /** When {@link #unsent} ceased to be empty. */
    private long waitingSinceMillis;

    /**
     * The other gateways that have answered.
     *
     * @param preceding the number of those whose turn comes first
     * @param delivered the ids of the notices that they have delivered
     */
    record Others(long preceding, Set<String> delivered) {}

    Farewell(Destination destination, String store, String node, Set<String> announced, String author, long now) {
        this.destination = destination;
        this.store = store;
        this.node = node;
        this.known = new HashSet<>(announced);
        this.author = author;
        this.sinceMillis = now;
        this.waitingSinceMillis = now;
        Alarm change = new Alarm(
                AlarmKind.PROTECTION_WEAKENED,
                "alarms." + destination.name(),
                "This destination was changed or removed by " + author + ", so it may get no further alarms.",
                "Check it with 'coffer admin config show alarms'. If this was not intended, undo it and disable the key.",
                null,
                null);
        unsent.add(Notice.of(change, now, ""));
    }

    /** The same on all gateways for one change. It may contain a secret. */
    String change() {
        return String.join(" ", destination.name(), destination.place(), author);
    }

    Set<String> delivered() {
        return Set.copyOf(delivered);
    }

    /** Returns whether it has ended. A failure raises no alarm, because a destination is often replaced for being broken. */
    boolean step(List<Notice> due, Supplier<Others> others, long now) {
        if (unsent.isEmpty()) {
            waitingSinceMillis = now;
        }
        boolean listening = now - sinceMillis <= LISTENING.toMillis();
        boolean late = now - sinceMillis >= PATIENCE.toMillis();
        for (Notice notice : due) {
            if (listening && notice.reportsAct() && known.add(notice.id())) {
                unsent.add(notice);
            }
        }
        destination.retry(now);
        boolean hasTurn = false;
        if (!unsent.isEmpty()) {
            Others answered = others.get();
            unsent.removeIf(notice -> answered.delivered().contains(notice.id()));
            hasTurn = answered.preceding() == 0
                    || now - waitingSinceMillis >= Math.min(answered.preceding(), MAX_TURNS) * TURN.toMillis();
        }
        List<Notice> next = unsent.subList(0, Math.min(unsent.size(), Channel.MAX_OF_A_KIND));
        try {
            if (hasTurn && !next.isEmpty()) {
                destination.send(
                        new Message(store, node, now, List.copyOf(next), List.of(), unsent.size() - next.size()));
                next.forEach(notice -> delivered.add(notice.id()));
                next.clear();
            }
        } catch (IOException e) {
            if (late) {
                LOG.warn("{} did not accept the notification that it no longer receives alarms", destination.address());
            }
        }
        return late || (!listening && unsent.isEmpty() && !destination.defers());
    }
}
