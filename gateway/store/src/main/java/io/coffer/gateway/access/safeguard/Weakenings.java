package io.coffer.gateway.access.safeguard;

import io.coffer.common.metadata.ValueNames;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The protected acts that were done lately, for their alarm. An act is entered before it begins, so that no failure hides it. A new entry displaces
 * none, because its call may still fail. Each kind of act has its own room, so a flood of one hides no other. Thread-safe; blocks.
 */
public final class Weakenings {
    /** The room of one kind of act for entries that are still being announced, and again for older ones. */
    public static final int MAX_OF_AN_ACT = 5;

    /** The subject of the entry about the start of approvals. */
    public static final String APPROVALS_ON =
            "approvals are now on, which will allow the early purge of recovery windows";

    private static final Duration LONGEST = Duration.ofDays(1);

    /** An acknowledgement must not end an alarm before its messages have gone out. */
    private static final Duration SHORTEST = Duration.ofMinutes(30);

    private static final int MAX_TEXT = 200;

    private final JsonValue<Book> stored;
    private final InstantSource clock;

    /** The calls of one gateway take turns to write, so that they do not use up each other's attempts. */
    private final ReentrantLock writing = new ReentrantLock(true);

    /**
     * @param call the id of the call, which the audit log has too
     * @param by an ARN
     * @param approval the id of the request that allowed it; empty if it needed none
     */
    public record Weakening(String call, Act act, String subject, String by, String approval, long millis) {}

    /**
     * @param acts the oldest first
     * @param floods for each kind of act, a call that has found no room. It also stands for those that follow while it is announced
     * @param acknowledgedMillis the time of the newest entry that an operator has acknowledged
     */
    public record Book(List<Weakening> acts, List<Weakening> floods, long acknowledgedMillis) {
        public Stream<Weakening> entries() {
            return Stream.concat(acts.stream(), floods.stream());
        }

        public boolean hasAcknowledged(Weakening entry) {
            return entry.millis <= acknowledgedMillis;
        }

        /** The time at which the alarm of an entry ends. */
        public long endMillis(Weakening entry) {
            return entry.millis + (hasAcknowledged(entry) ? SHORTEST : LONGEST).toMillis();
        }

        private Book at(long now) {
            Map<Act, Integer> older = new EnumMap<>(Act.class);
            List<Weakening> kept = new ArrayList<>();
            for (Weakening one : acts.reversed()) {
                if (endMillis(one) > now
                        && (isNew(one, now) || older.merge(one.act, 1, Integer::sum) <= MAX_OF_AN_ACT)) {
                    kept.addFirst(one);
                }
            }
            return new Book(List.copyOf(kept), without(floods, one -> endMillis(one) <= now), acknowledgedMillis);
        }

        private Book with(Weakening added, long now) {
            Predicate<Weakening> rival = one -> one.act == added.act && isNew(one, now);
            if (acts.stream().filter(rival).count() < MAX_OF_AN_ACT) {
                return new Book(plus(acts, added), floods, acknowledgedMillis);
            }
            return floods.stream().anyMatch(rival.and(one -> one.millis > acknowledgedMillis))
                    ? this
                    : new Book(acts, plus(without(floods, one -> one.act == added.act), added), acknowledgedMillis);
        }
    }

    Weakenings(MetadataService metadata, InstantSource clock) {
        this.stored = new JsonValue<>(metadata, ValueNames.WEAKENINGS, Book.class, new Book(List.of(), List.of(), 0));
        this.clock = clock;
    }

    /** The entries whose alarms have not ended. */
    public Book active() throws RequestException {
        return stored.read().at(clock.millis());
    }

    /** The same as one list. */
    public List<Weakening> all() throws RequestException {
        return active().entries().toList();
    }

    public void add(Weakening done) throws RequestException {
        Weakening cut = new Weakening(
                done.call,
                done.act,
                Redaction.forLog(done.subject, MAX_TEXT),
                Redaction.forLog(done.by, MAX_TEXT),
                done.approval,
                done.millis);
        change(book -> book.with(cut, clock.millis()));
    }

    /** Acknowledges the present entries, and returns them. */
    public Book acknowledge() throws RequestException {
        return change(book -> new Book(
                book.acts,
                book.floods,
                book.entries().mapToLong(Weakening::millis).reduce(book.acknowledgedMillis, Math::max)));
    }

    /** The entry of a flood stays, because other calls rely on it. */
    void withdraw(String call) throws RequestException {
        change(book ->
                new Book(without(book.acts, one -> one.call.equals(call)), book.floods, book.acknowledgedMillis));
    }

    private Book change(UnaryOperator<Book> change) throws RequestException {
        Book present = active();
        if (change.apply(present).equals(present)) {
            return present;
        }
        writing.lock();
        try {
            return stored.update(book -> change.apply(book.at(clock.millis())));
        } finally {
            writing.unlock();
        }
    }

    private static boolean isNew(Weakening entry, long now) {
        return Math.abs(now - entry.millis) < Approvals.ANNOUNCED_FOR.toMillis();
    }

    private static List<Weakening> plus(List<Weakening> entries, Weakening added) {
        return Stream.concat(entries.stream(), Stream.of(added)).toList();
    }

    private static List<Weakening> without(List<Weakening> entries, Predicate<Weakening> unwanted) {
        return entries.stream().filter(unwanted.negate()).toList();
    }
}
