package io.coffer.gateway.access.safeguard;

import io.coffer.common.metadata.LockTime;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The stored requests for approval. Each change is one compare-and-set, so an approval is used once across all gateways. Thread-safe; blocks. */
public final class Approvals {

    /** A request is kept at least this long, whatever becomes of it, so that it is announced. */
    public static final Duration ANNOUNCED_FOR = Duration.ofMinutes(5);

    /** Leaves room in the named value for the approvers and vetoes. */
    private static final int MAX_BYTES = 192 << 10;

    /** The share of all requesters who are not operators, so that they never keep an operator from asking. */
    private static final int MAX_BYTES_OF_OTHERS = 80 << 10;

    private static final int MAX_BYTES_OF_ONE = 40 << 10;

    /** The room that a request takes for its later decisions. */
    private static final int DECISION_BYTES = 400;

    private final MetadataService metadata;
    private final Operators operators;
    private final JsonValue<Book> stored;
    private final JsonValue<Long> since;
    private final InstantSource clock;
    private final SecureRandom random;

    /** @param requests the oldest first */
    record Book(List<Approval> requests) {}

    /**
     * A request as people see it, with times of day.
     *
     * @param dueMillis 0 while it needs an approver
     */
    public record Listed(Approval request, Approval.State state, long dueMillis, long expiryMillis) {}

    private interface Decision {
        Approval on(Approval request) throws RequestException;
    }

    Approvals(MetadataService metadata, InstantSource clock, SecureRandom random) {
        this.metadata = metadata;
        this.operators = new Operators(metadata);
        this.stored = new JsonValue<>(metadata, ValueNames.APPROVALS, Book.class, new Book(List.of()));
        this.since = new JsonValue<>(metadata, ValueNames.APPROVALS_SINCE, Long.class, 0L);
        this.clock = clock;
        this.random = random;
    }

    /** The open requests and the latest others, the newest first. */
    public List<Listed> list() throws RequestException {
        List<Approval> all = withEntitledApprovers();
        if (all.isEmpty()) {
            return List.of();
        }
        LockTime time = timeFor(all);
        return all.reversed().stream().map(one -> listed(one, time)).toList();
    }

    /** The open requests, and all that are new. It writes nothing, so the states are those at the system group's last command. */
    public List<Listed> toAnnounce() throws RequestException {
        List<Approval> all = stored.read().requests();
        if (all.isEmpty()) {
            return List.of();
        }
        LockTime time = metadata.lastLockTime();
        return all.stream()
                .filter(one -> isAnnounced(one, time.lockMillis()))
                .map(one -> listed(one, time))
                .toList();
    }

    private boolean isAnnounced(Approval request, long lockMillis) {
        return request.stateAt(lockMillis).isOpen()
                || Math.abs(clock.millis() - request.asked().millis()) < ANNOUNCED_FOR.toMillis();
    }

    /** Ends the unused requests with an approver who is no longer a full operator, and returns all requests. */
    private List<Approval> withEntitledApprovers() throws RequestException {
        List<Approval> all = stored.read().requests();
        Predicate<Approval> isUnused =
                one -> one.usedBy().isEmpty() && one.vetoedBy().isEmpty();
        Set<Actor> former = new HashSet<>();
        for (Actor approver : all.stream()
                .filter(isUnused)
                .flatMap(one -> one.approvers().stream())
                .distinct()
                .toList()) {
            if (operators.roleOf(approver.user()) != OperatorRole.FULL) {
                former.add(approver);
            }
        }
        return former.isEmpty()
                ? all
                : stored.update(book -> new Book(book.requests().stream()
                                .map(one -> isUnused.test(one) && !Collections.disjoint(one.approvers(), former)
                                        ? one.withVeto("the loss of an approver's role")
                                        : one)
                                .toList()))
                        .requests();
    }

    /** The caller has checked that the approver is a full operator. */
    public Listed approve(String id, Actor approver) throws RequestException {
        LockTime time = metadata.advanceLockClock();
        return listed(
                decide(id, request -> {
                    requireOpen(request, time);
                    if (approver.is(request.asked().by())) {
                        throw new RequestException(
                                RequestError.ACCESS_DENIED,
                                "This is your own request. Another operator must approve it.");
                    }
                    if (!approver.counts()) {
                        throw new RequestException(
                                RequestError.ACCESS_DENIED,
                                "The root is shared, so it cannot approve. Sign in as a user with the role FULL.");
                    }
                    return request.approvedBy(approver, time.lockMillis());
                }),
                time);
    }

    /** Ends a request, even an approved one. The caller has checked the right to do so. */
    public Listed veto(String id, Actor by) throws RequestException {
        LockTime time = metadata.lastLockTime();
        Approval vetoed = decide(id, request -> request.vetoedBy().isEmpty() ? request.withVeto(by.arn()) : request);
        // The veto is stored even so, because the call may still fail and give its approval back.
        if (!vetoed.usedBy().isEmpty()) {
            requireOpen(vetoed, time);
        }
        return listed(vetoed, time);
    }

    /**
     * Uses the approval of a call, or else makes sure that a request for it exists.
     *
     * @param call the id of the call
     * @param created is told of a new request
     * @return the request, which is executed if the call may run
     */
    Listed claim(Approval.Asked asked, SafeguardRule rule, String call, Consumer<Approval> created)
            throws RequestException {
        withEntitledApprovers();
        LockTime time = metadata.advanceLockClock();
        long now = time.lockMillis();
        Approval fresh = Approval.of(HexFormat.of().toHexDigits(random.nextLong(), 10), asked, rule, now);
        Predicate<Approval> same = one -> one.asked().fingerprint().equals(asked.fingerprint())
                && (one.stateAt(now).isOpen() || one.usedBy().equals(call));
        Book after = stored.update(book -> book.requests().stream().noneMatch(same)
                ? with(book, fresh, now)
                : new Book(book.requests().stream()
                        .map(one ->
                                same.test(one) && one.stateAt(now) == Approval.State.APPROVED ? one.withUse(call) : one)
                        .toList()));
        Approval found = after.requests().stream().filter(same).findFirst().orElseThrow();
        if (found.equals(fresh)) {
            created.accept(found);
        }
        return listed(found, time);
    }

    /** Call it before approvals are switched on. */
    void noteStart() throws RequestException {
        long now = metadata.advanceLockClock().lockMillis();
        since.update(before -> Math.max(before, now));
    }

    /** The time on the lock clock for which approvals, which are on, have been so. */
    public Duration age() throws RequestException {
        long now = metadata.advanceLockClock().lockMillis();
        return Duration.ofMillis(now - since.update(start -> start == 0 ? now : start));
    }

    /** Lets a call that has failed be repeated. */
    void giveBack(String id) throws RequestException {
        decide(id, request -> request.withUse(""));
    }

    /** Ends all open requests, because they must outlast neither their rule nor the credentials of their approvers. */
    public void vetoAll(String by) throws RequestException {
        long now = metadata.lastLockTime().lockMillis();
        stored.update(book -> new Book(book.requests().stream()
                .map(one -> one.stateAt(now).isOpen() ? one.withVeto(by) : one)
                .toList()));
    }

    private Book with(Book book, Approval added, long lockMillis) throws RequestException {
        List<Approval> all = new ArrayList<>(book.requests());
        all.add(added);
        Predicate<Approval> needed = one -> isAnnounced(one, lockMillis);
        Actor by = added.asked().by();
        if (bytes(added) > MAX_BYTES_OF_ONE) {
            throw new RequestException(
                    RequestError.LIMIT_EXCEEDED,
                    "This call needs approval, and its arguments exceed the " + (MAX_BYTES_OF_ONE >> 10)
                            + " KiB of a request.");
        }
        if (!by.operator()) {
            displace(all, needed.and(one -> !one.asked().by().operator()), roomOf(added));
        }
        if (bytes(all, needed.and(one -> one.asked().by().is(by))) > MAX_BYTES_OF_ONE
                || (!by.operator()
                        && bytes(all, needed.and(one -> !one.asked().by().operator())) > MAX_BYTES_OF_OTHERS)
                || bytes(all, needed) > MAX_BYTES) {
            throw new RequestException(
                    RequestError.LIMIT_EXCEEDED,
                    "This call needs approval, and too many requests are waiting. Finish or veto some, and try again in "
                            + ANNOUNCED_FOR.toMinutes() + " minutes.");
        }
        int surplus = bytes(all, _ -> true) - MAX_BYTES;
        for (Iterator<Approval> oldest = all.iterator(); surplus > 0; ) {
            Approval one = oldest.next();
            if (!needed.test(one)) {
                surplus -= bytes(one);
                oldest.remove();
            }
        }
        return new Book(List.copyOf(all));
    }

    /** Drops the newest unused requests of the tenants that hold more than the requester's, until the others' share is kept. */
    private static void displace(List<Approval> all, Predicate<Approval> counts, String own) {
        while (bytes(all, counts) > MAX_BYTES_OF_OTHERS) {
            Map<String, Integer> held = all.stream()
                    .filter(counts)
                    .collect(Collectors.groupingBy(Approvals::roomOf, Collectors.summingInt(Approvals::bytes)));
            Optional<Approval> victim = all.reversed().stream()
                    .filter(counts.and(one -> one.usedBy().isEmpty()))
                    .filter(one -> held.getOrDefault(roomOf(one), 0) > held.getOrDefault(own, 0))
                    .max(Comparator.comparingInt(one -> held.getOrDefault(roomOf(one), 0)));
            if (victim.isEmpty()) {
                return;
            }
            all.remove(victim.get());
        }
    }

    private static String roomOf(Approval request) {
        return Objects.requireNonNullElse(request.asked().room(), "");
    }

    private static int bytes(List<Approval> all, Predicate<Approval> which) {
        return all.stream().filter(which).mapToInt(Approvals::bytes).sum();
    }

    private static int bytes(Approval request) {
        return Math.max(
                JsonValue.encode(request).remaining(),
                JsonValue.encode(request.asked()).remaining() + DECISION_BYTES);
    }

    private Approval decide(String id, Decision decision) throws RequestException {
        return find(id, stored.update(book -> {
            Approval decided = decision.on(find(id, book));
            return new Book(book.requests().stream()
                    .map(one -> one.id().equals(id) ? decided : one)
                    .toList());
        }));
    }

    private static Approval find(String id, Book book) throws RequestException {
        return book.requests().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new RequestException(RequestError.NO_SUCH_APPROVAL));
    }

    private static void requireOpen(Approval request, LockTime time) throws RequestException {
        Approval.State state = request.stateAt(time.lockMillis());
        if (!state.isOpen()) {
            throw new RequestException(
                    RequestError.APPROVAL_ENDED,
                    "The request is already " + state.name().toLowerCase(Locale.ROOT) + ".");
        }
    }

    private static Listed listed(Approval request, LockTime time) {
        return new Listed(
                request,
                request.stateAt(time.lockMillis()),
                request.dueMillis() == 0 ? 0 : time.timeOfDay(request.dueMillis()),
                time.timeOfDay(request.expiryMillis()));
    }

    /** Advances the lock clock only if that may change the state of a request. */
    private LockTime timeFor(List<Approval> all) throws RequestException {
        LockTime last = metadata.lastLockTime();
        long expected = last.expectedAt(clock.millis());
        return all.stream().allMatch(one -> one.stateAt(expected) == one.stateAt(last.lockMillis()))
                ? last
                : metadata.advanceLockClock();
    }
}
