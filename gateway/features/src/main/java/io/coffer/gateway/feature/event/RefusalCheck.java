package io.coffer.gateway.feature.event;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangesPage;
import io.coffer.common.metadata.change.RefusedChange;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.feature.event.sender.EventMessage;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.MessageRefusedException;
import io.coffer.gateway.store.change.Turn;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a target refuses only the first waiting message, and then sets it aside. The proof is that the target accepts a later event of the
 * same log, and refuses the message before and after it. A test event would prove nothing, because a consumer that fails at all real events may well
 * accept that. Used once.
 */
final class RefusalCheck {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalCheck.class);

    /** The turns that must have failed in a row before the first check. */
    private static final int FAILED_TURNS = 3;

    /** The refusals that must follow the accepted event. */
    private static final int CONFIRMATIONS = 2;

    /** A check offers this many events of other keys, and as many of the same key. It finds them in this many pages. */
    private static final int PROBES = 8;

    private static final int PAGES = 10;

    /** Only the first probe begins later than this. */
    private static final Duration LENGTH = Duration.ofSeconds(5);

    private final DeliveryTurn.Dependencies dependencies;
    private final Turn turn;
    private final EventTarget target;
    private final ChangeCursor cursor;
    private String refusal = "";

    /** @param key empty for the notice of a loss */
    private record Waiting(long number, String key, String name, EventRules rules, EventMessage message) {}

    RefusalCheck(DeliveryTurn.Dependencies dependencies, Turn turn, EventTarget target, ChangeCursor cursor) {
        this.dependencies = dependencies;
        this.turn = turn;
        this.target = target;
        this.cursor = cursor;
    }

    static boolean isDue(EventTarget target, ChangeCursor cursor) {
        return target.setsAside() && cursor.failures() >= FAILED_TURNS && !WorkStop.isReason(cursor.failure());
    }

    /**
     * Delivers the first message of the page behind the cursor or sets it aside, and returns the position behind it.
     *
     * @throws IOException with the reason why it goes on waiting
     */
    long run(ChangesPage page)
            throws IOException, RefusedException, RequestException, InterruptedException, ExecutionException {
        long lost = page.first() - 1 - cursor.position();
        Optional<Waiting> found =
                lost > 0 ? Optional.of(notice(page)) : events(page).stream().findFirst();
        if (found.isEmpty()) {
            return page.last();
        }
        Waiting first = found.get();
        boolean accepted = offer(first);
        if (!accepted) {
            String cause = refusal;
            if (!acceptsOneOf(probes(first, page))) {
                throw new IOException(cause);
            }
            for (int i = 0; i < CONFIRMATIONS && !accepted; i++) {
                accepted = offer(first);
            }
        }
        if (!accepted) {
            setAside(first);
        }
        if (lost > 0) {
            DeliveryTurn.countLoss(dependencies, target, first.rules(), lost);
        }
        return first.number();
    }

    private Waiting notice(ChangesPage page) {
        EventRules rules = EventRules.decode(page.definition());
        long last = page.first() - 1;
        EventMessage message = EventJson.loss(
                turn.bucket(),
                turn.group(),
                rules,
                cursor.position() + 1,
                last,
                dependencies.metadata().idClock().millis());
        return new Waiting(last, "", EventJson.LOSS, rules, message);
    }

    private List<Waiting> events(ChangesPage logged) throws RequestException {
        ChangesPage page = dependencies.rights().disclosed(turn.bucket(), target, logged);
        String cluster = dependencies.metadata().clusterId();
        EventRules rules = EventRules.decode(page.definition());
        List<Waiting> events = new ArrayList<>();
        for (int i = 0; i < page.changes().size(); i++) {
            long number = page.first() + i;
            rules.select(page.changes().get(i), target.format())
                    .ifPresent(event -> events.add(new Waiting(
                            number,
                            event.change().key(),
                            EventNames.PREFIX + event.name(),
                            rules,
                            EventJson.message(cluster, turn.bucket(), rules, event, target))));
        }
        return events;
    }

    /** Later events that overtake only refused ones of their key. Each check takes other keys, from all over the backlog. */
    private List<Waiting> probes(Waiting first, ChangesPage firstPage) throws RefusedException, RequestException {
        List<Waiting> ofOtherKeys = new ArrayList<>();
        List<Waiting> ofSameKey = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        ChangesPage page = firstPage;
        for (int pages = 0; pages < PAGES && !page.changes().isEmpty(); pages++) {
            for (Waiting event : events(page)) {
                if (!event.key().equals(first.key())) {
                    if (keys.add(event.key())) {
                        ofOtherKeys.add(event);
                    }
                } else if (event.number() > first.number() && ofSameKey.size() < PROBES) {
                    ofSameKey.add(event);
                }
            }
            page = turn.read(page.last());
        }
        List<Waiting> probes = new ArrayList<>();
        int count = Math.min(PROBES, ofOtherKeys.size());
        for (int i = 0; i < count; i++) {
            probes.add(ofOtherKeys.get((cursor.failures() + i * ofOtherKeys.size() / count) % ofOtherKeys.size()));
        }
        probes.addAll(ofSameKey);
        return probes;
    }

    private boolean acceptsOneOf(List<Waiting> probes)
            throws IOException, RefusedException, RequestException, InterruptedException, ExecutionException {
        long endNanos = System.nanoTime() + LENGTH.toNanos();
        for (Waiting probe : probes) {
            if (offer(probe)) {
                return true;
            }
            if (System.nanoTime() - endNanos >= 0) {
                break;
            }
        }
        return false;
    }

    /** Returns false after a refusal, and throws any other failure. The lease is renewed first, because a check sends many messages. */
    private boolean offer(Waiting event)
            throws IOException, RefusedException, RequestException, InterruptedException, ExecutionException {
        turn.advance(cursor.position(), "");
        try {
            LeasedWork.run(turn, dependencies.threads(), List.<Callable<Waiting>>of(() -> {
                dependencies.connections().send(target, event.message());
                return event;
            }));
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof IOException failure)) {
                throw e;
            }
            dependencies.counts().failed.increment();
            if (!(failure instanceof MessageRefusedException)) {
                throw failure;
            }
            refusal = String.valueOf(failure.getMessage());
            return false;
        }
        dependencies.counts().delivered.add(event.key().isEmpty() ? 0 : 1);
        return true;
    }

    private void setAside(Waiting event) throws IOException, RefusedException, RequestException {
        EventRules rules = event.rules();
        SetAsideEvent stored = new SetAsideEvent(
                rules.bucket(),
                rules.owner(),
                event.name(),
                dependencies.metadata().idClock().millis(),
                refusal,
                event.message());
        try {
            turn.setAside(new RefusedChange(event.number(), event.key(), stored.encode()));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.ENTITY_IN_USE) {
                throw new IOException(refusal + "; no more events can be set aside until some are resent or discarded");
            }
            if (e.refusal() == Refusal.INVALID_ARGUMENT) {
                throw new IOException(refusal + "; the event is too large to be set aside");
            }
            throw e;
        }
        dependencies.counts().setAside.increment();
        LOG.warn(
                "an event of bucket {} was set aside for the target {}: {}; 'coffer admin event set-aside' lists it",
                rules.bucket(),
                target.id().name(),
                refusal);
    }
}
