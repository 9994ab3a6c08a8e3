package io.coffer.gateway.access.auth;

import io.coffer.common.concurrent.Activity;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.IdentityChangesReply;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.ResolvedReply;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.Ticker;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.PolicyCounts;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.cache.Caches;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the keys and sessions that a gateway is using. An entry is valid for {@link #MAX_AGE_MILLIS} after its lookup or last
 * confirmation. {@link #watch} confirms all entries with one query for changes, so that requests need no lookup. Without a watcher,
 * one caller for each key refreshes it while the others continue. Thread-safe.
 */
public final class ClusterCredentials implements CredentialSource {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterCredentials.class);

    /** How often {@link #watch} should be called. */
    public static final Duration WATCH_EVERY = Duration.ofMillis(400);

    /** From this age on, one caller asks again for what the watch does not confirm. */
    static final long FRESH_MILLIS = 750;

    /** Nothing older is believed. */
    static final long MAX_AGE_MILLIS = 1500;

    private static final int UNKNOWN_KEY_BYTES = 300;

    /** The most keys that are cached as unknown. They are kept separately, so that invalid keys cannot evict valid ones. */
    static final int MAX_REMEMBERED = HeapShare.UNKNOWN_KEYS.entries(UNKNOWN_KEY_BYTES);

    /** The memory for known keys and sessions, of which one with a short policy takes some 3 KiB. Beyond it, the tenant that holds most loses its oldest. */
    static final long MAX_BYTES = HeapShare.CREDENTIALS.bytes();

    /** About what the holder of a lineage takes in memory without its policies. */
    private static final int HOLDER_BYTES = 1000;

    /** Entries that are unused for this long are dropped. */
    private static final long IDLE_MILLIS = Duration.ofMinutes(30).toMillis();

    /** The reply for one key can have 2 MiB. The tenant of a key is unknown before it, so keys take turns, and sessions by their accounts. */
    final Turns loads = new Turns("loads of keys", new Turns.Limits(64, 64, 2048, Duration.ofSeconds(20)));

    private final MetadataService metadata;
    final CredentialLoader loader;
    private final SessionTokens tokens;
    private final InstantSource clock;
    private final Recent<Lineage, Optional<Credential>> holders;

    /** By access key, or by {@link Token}. Changed under {@link #changing}. */
    private final Map<Object, Entry> known = new ConcurrentHashMap<>();

    private final Map<Object, Entry> unknown = Caches.of(HeapShare.UNKNOWN_KEYS.bytes(), UNKNOWN_KEY_BYTES);
    private final ReentrantLock changing = new ReentrantLock();
    private final ReentrantLock watching = new ReentrantLock();
    private final AtomicLong watches = new AtomicLong();
    private final Activity lookups = new Activity(Ticker.SYSTEM);

    /** The time of the last search for unused entries. Guarded by {@link #watching}. */
    private long sweptMillis;

    /** By {@link Party#group}. Guarded by {@link #changing}, as is the sum of their bytes. */
    private final Map<String, Holding> holdings = new HashMap<>();

    private long bytes;

    /** Up to which revision the changes have been applied to {@link #known}; -1 before the first answer. */
    private volatile long revision = -1;

    private volatile long confirmedMillis;

    /** With the cluster key in its name, the entry of a session is not found after a renewal. */
    private record Token(String text, SessionTokens.Use use, ClusterKey key) {
        @Override
        public String toString() {
            return "Token[hidden]";
        }
    }

    /** The memory of the known keys and sessions of one tenant, or of an account without a tenant. */
    private static final class Holding {
        final PolicyCounts policies = new PolicyCounts();
        long bytes;
    }

    private static final class Entry {
        final CredentialLoader.Loaded loaded;
        final long askedMillis;

        /** Whether the watch will hear of every change after it was read. */
        final boolean watched;

        final AtomicBoolean renewing = new AtomicBoolean();
        volatile long usedMillis;

        Entry(CredentialLoader.Loaded loaded, long askedMillis, boolean watched) {
            this.loaded = loaded;
            this.askedMillis = askedMillis;
            this.watched = watched;
            this.usedMillis = askedMillis;
        }
    }

    public ClusterCredentials(MetadataService metadata, SecretSealer sealer, InstantSource clock) {
        this.metadata = metadata;
        this.loader = new CredentialLoader(metadata, sealer);
        this.tokens = new SessionTokens(sealer);
        this.clock = clock;
        this.holders = new Recent<>(
                clock,
                _ -> HOLDER_BYTES,
                found -> found.map(one -> (int) one.identity().rights().bytes()).orElse(0));
        metadata.metrics().include(loads, "queue", "key_loads");
        metadata.metrics().include(loader.parses, "queue", "policy_parses");
    }

    @Override
    public Optional<Credential> find(String accessKey) throws RequestException {
        long now = clock.millis();
        Entry entry = believed(accessKey, now);
        if (entry != null) {
            return Optional.ofNullable(entry.loaded.credential());
        }
        try (Turns.Turn _ = loads.enter(new Party(accessKey, ""))) {
            return remember(accessKey, loader.key(accessKey), now);
        }
    }

    @Override
    public Optional<Credential> findSession(String token, SessionTokens.Use use) throws RequestException {
        long now = clock.millis();
        Token name = new Token(token, use, tokens.key());
        Entry entry = believed(name, now);
        if (entry != null) {
            return Optional.ofNullable(entry.loaded.credential());
        }
        Session session = tokens.open(token, use).orElse(null);
        if (session == null && !tokens.isOutdated(token, use)) {
            return Optional.empty();
        }
        if (session == null || now >= session.expiresMillis()) {
            throw new RequestException(RequestError.EXPIRED_TOKEN);
        }
        // An ended session is remembered by its short key, since unknown entries are bounded only by their number.
        Token ended = new Token(session.accessKey(), use, name.key);
        if (believed(ended, now) != null) {
            return Optional.empty();
        }
        try (Turns.Turn _ = loads.enter(new Party(session.account().value(), ""))) {
            CredentialLoader.Loaded loaded = loader.session(session);
            return remember(loaded.credential() == null ? ended : name, loaded, now);
        }
    }

    @Override
    public Optional<Session> readSession(String token, SessionTokens.Use use) {
        return tokens.open(token, use);
    }

    /** Whether the key or person behind a request is still valid, with its account and tenant. For work that outlasts its signature or token. */
    public boolean stands(Lineage lineage) throws RequestException {
        if (lineage.accessKey().isEmpty()) {
            Session endless = new Session(
                    "", "", lineage.account(), "", 0, false, 0, Long.MAX_VALUE, Session.Terms.NONE, lineage);
            return loader.session(endless).credential() != null;
        }
        return find(lineage.accessKey()).stream()
                .flatMap(found -> found.signing(clock.millis()).stream())
                .anyMatch(one -> one.enabled()
                        && one.account().enabled()
                        && one.identity().standing().lineage().equals(lineage));
    }

    /** The key or person of a lineage in a session without limits, as it was at most a second ago. Empty if it no longer stands. */
    public Optional<Identity.Signed> holderOf(Lineage lineage) throws RequestException {
        long now = clock.millis();
        Session session = new Session(
                lineage.accessKey(),
                "",
                lineage.account(),
                "",
                0,
                false,
                now,
                Long.MAX_VALUE,
                Session.Terms.NONE,
                lineage);
        return holders.get(
                        lineage,
                        () -> Optional.ofNullable(loader.session(session).credential()))
                .filter(found -> now < found.expiresMillis())
                .map(Credential::identity);
    }

    /**
     * Reads a user or a role with its policies, within the same limits as the load of a key. Nothing is cached.
     *
     * @param entity its id; empty for the account alone
     */
    public <T> T resolve(AccountId account, String entity, Function<ResolvedReply, T> parser)
            throws RefusedException, RequestException {
        try (Turns.Turn _ = loads.enter(new Party(account.value(), ""))) {
            ResolvedReply reply = metadata.query(
                    new IdentityQuery.ResolveEntities(account, entity.isEmpty() ? List.of() : List.of(entity)));
            return loader.parse(List.of(reply), () -> parser.apply(reply));
        }
    }

    private @Nullable Entry believed(Object name, long now) {
        lookups.note();
        Entry entry = known.get(name);
        if (entry == null) {
            entry = unknown.get(name);
        }
        if (entry == null) {
            return null;
        }
        if (now - entry.usedMillis > MAX_AGE_MILLIS) {
            entry.usedMillis = now;
        }
        // The watch drops what has changed before it confirms the rest, so an entry counts only if it is still there
        // afterwards.
        boolean confirmed =
                entry.watched && isWithin(now - confirmedMillis, MAX_AGE_MILLIS) && entry.equals(known.get(name));
        long age = now - entry.askedMillis;
        return confirmed
                        || isWithin(age, FRESH_MILLIS)
                        || isWithin(age, MAX_AGE_MILLIS) && !entry.renewing.compareAndSet(false, true)
                ? entry
                : null;
    }

    /** A negative age comes from a clock that was set back; then nothing is known of the age. */
    private static boolean isWithin(long age, long limit) {
        return age >= 0 && age < limit;
    }

    /** @param askedMillis from before the question, because the answer may be as old as that */
    private Optional<Credential> remember(Object name, CredentialLoader.Loaded loaded, long askedMillis) {
        changing.lock();
        try {
            forget(name);
            if (loaded.credential() == null) {
                unknown.put(name, new Entry(loaded, askedMillis, false));
                return Optional.empty();
            }
            unknown.remove(name);
            known.put(name, new Entry(loaded, askedMillis, revision >= 0 && loaded.revision() >= revision));
            count(name, loaded, true);
            if (bytes > MAX_BYTES) {
                makeRoom();
            }
            return Optional.of(loaded.credential());
        } finally {
            changing.unlock();
        }
    }

    private static Identity holder(CredentialLoader.Loaded loaded) {
        return Objects.requireNonNull(loaded.credential()).identity();
    }

    private void count(Object name, CredentialLoader.Loaded loaded, boolean added) {
        Identity holder = holder(loaded);
        String group = Party.of(holder).group();
        Holding holding = holdings.computeIfAbsent(group, _ -> new Holding());
        long own = loaded.bytes() + (name instanceof Token token ? 2L * token.text.length() : 0);
        long change =
                added ? own + holding.policies.add(holder.rights()) : -own - holding.policies.remove(holder.rights());
        holding.bytes += change;
        bytes += change;
        if (holding.bytes == 0) {
            holdings.remove(group);
        }
    }

    private void makeRoom() {
        record Use(Object name, String group, long millis) {}
        record Candidates(Holding holding, Queue<Use> oldestFirst) {}
        Queue<Candidates> largestFirst = new PriorityQueue<>(Comparator.comparingLong(one -> -one.holding().bytes));
        known.entrySet().stream()
                .map(one -> new Use(
                        one.getKey(), Party.of(holder(one.getValue().loaded)).group(), one.getValue().usedMillis))
                .sorted(Comparator.comparingLong(Use::millis))
                .collect(Collectors.groupingBy(Use::group, Collectors.toCollection(ArrayDeque::new)))
                .forEach((group, uses) ->
                        largestFirst.add(new Candidates(Objects.requireNonNull(holdings.get(group)), uses)));
        while (bytes > MAX_BYTES / 4 * 3) {
            Candidates largest = largestFirst.remove();
            forget(largest.oldestFirst().remove().name());
            if (!largest.oldestFirst().isEmpty()) {
                largestFirst.add(largest);
            }
        }
    }

    private void forget(Object name) {
        Entry entry = known.remove(name);
        if (entry != null) {
            count(name, entry.loaded, false);
        }
    }

    private void forgetIf(Predicate<Entry> outdated) {
        changing.lock();
        try {
            known.forEach((name, entry) -> {
                if (outdated.test(entry)) {
                    forget(name);
                }
            });
        } finally {
            changing.unlock();
        }
    }

    /** The lookups of keys and sessions. Without them, nothing needs to be confirmed. */
    public Activity lookups() {
        return lookups;
    }

    /** Asks what has changed, forgets that, and confirms the rest. Without an answer nothing is confirmed, and requests soon ask for themselves. */
    public void watch() {
        try {
            follow();
        } catch (RefusedException | RequestException e) {
            LOG.debug("the changes to identities cannot be read now", e);
        }
    }

    /** The same, but a failure is thrown. */
    public void follow() throws RefusedException, RequestException {
        long before = watches.get();
        watching.lock();
        try {
            // A watch that began after this call has already done its work.
            if (watches.get() == before) {
                watches.incrementAndGet();
                long now = clock.millis();
                if (!isWithin(now - sweptMillis, IDLE_MILLIS / 4)) {
                    sweptMillis = now;
                    forgetIf(entry -> now - entry.usedMillis > IDLE_MILLIS);
                }
                if (!known.isEmpty()) {
                    followChanges();
                }
            }
        } finally {
            watching.unlock();
        }
    }

    private void followChanges() throws RefusedException, RequestException {
        long asked = clock.millis();
        IdentityChangesReply changes = metadata.identityLog().ask(revision).changes();
        Set<String> changed = new HashSet<>(changes.subjects());
        changing.lock();
        try {
            if (!changes.complete() || !changed.isEmpty()) {
                forgetIf(entry -> !changes.complete()
                        || entry.loaded.revision() < changes.revision()
                                && entry.loaded.subjects().stream().anyMatch(changed::contains));
            }
            revision = changes.revision();
            confirmedMillis = asked;
        } finally {
            changing.unlock();
        }
    }

    /** Makes this gateway know at once of a change that it has just made. The others learn of it by their watch. */
    public void refresh() {
        unknown.clear();
        holders.forgetAll(_ -> true);
        forgetIf(entry -> !entry.watched);
        watch();
    }
}
