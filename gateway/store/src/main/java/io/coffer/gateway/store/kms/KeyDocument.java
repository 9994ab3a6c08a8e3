package io.coffer.gateway.store.kms;

import static com.google.common.base.Verify.verify;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.encryption.KeyStoreCodec;
import io.coffer.common.metadata.encryption.KeyUsers;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.NamedValue.Stored;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * The stored form of the key store: one named value with the keys, and one with their users. Layout:
 * {@code docs/internals/formats/key-store.md}. Thread-safe.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>A change never removes or reorders a key or a version, because the objects under it could never be read again.
 *   <li>The users are written before a new key and read after the keys, so that no key is ever seen without its users.
 * </ol>
 */
final class KeyDocument {
    /** The greatest age of the cached keys. A disabled key stays in use for at most this time. */
    private static final long MAX_AGE_MILLIS = 1000;

    private final NamedValue<List<MasterKey>, RequestException> keys;
    private final NamedValue<Map<UUID, KeyUsers>, RequestException> users;
    private final MetadataService metadata;
    private final InstantSource clock;
    private final Recent<Boolean, List<MasterKey>> reads;
    private volatile Seen last = new Seen(0, 0, List.of(), Long.MIN_VALUE);

    private record Seen(long keysRevision, long usersRevision, List<MasterKey> keys, long askedMillis) {}

    /** A change of the keys. */
    @FunctionalInterface
    interface Change {
        List<MasterKey> of(List<MasterKey> keys) throws KeyStoreException;
    }

    KeyDocument(MetadataService metadata, InstantSource clock) {
        this.keys = new NamedValue<>(
                metadata, ValueNames.KEY_STORE, List.of(), KeyStoreCodec::decodeKeys, KeyStoreCodec::encode);
        this.users = new NamedValue<>(
                metadata, ValueNames.KEY_USERS, Map.of(), KeyStoreCodec::decodeUsers, KeyStoreCodec::encodeUsers);
        this.metadata = metadata;
        this.clock = clock;
        this.reads = new Recent<>(clock);
    }

    /** The keys as they were at most a second ago. */
    List<MasterKey> recall() throws RequestException {
        Seen seen = last;
        long age = clock.millis() - seen.askedMillis;
        return seen.askedMillis != Long.MIN_VALUE && age >= 0 && age < MAX_AGE_MILLIS
                ? seen.keys
                : reads.share(true, this::find);
    }

    /** The same for the use of built-in keys. These cannot be disabled, so they are read again only if a change may have been announced. */
    List<MasterKey> recallForBuiltIn() throws RequestException {
        Seen seen = last;
        long age = clock.millis() - seen.askedMillis;
        return seen.askedMillis != Long.MIN_VALUE && age >= MAX_AGE_MILLIS && metadata.isCalmFor(age)
                ? seen.keys
                : recall();
    }

    /** The keys as they were last read or changed; empty before that. It never waits. */
    List<MasterKey> lastSeen() {
        return last.keys;
    }

    /** The keys as they are now. */
    List<MasterKey> find() throws RequestException {
        long now = clock.millis();
        Stored<List<MasterKey>> found = keys.read();
        return learn(found, users.read(), now);
    }

    /** Joins the keys with their users, and caches the result unless the cache has a later revision. */
    private synchronized List<MasterKey> learn(
            Stored<List<MasterKey>> found, Stored<Map<UUID, KeyUsers>> theirs, long askedMillis) {
        List<MasterKey> joined = found.value().stream()
                .map(key -> key.withUsers(theirs.value().getOrDefault(key.id(), KeyUsers.ANYBODY)))
                .toList();
        if (found.revision() >= last.keysRevision && theirs.revision() >= last.usersRevision) {
            last = new Seen(found.revision(), theirs.revision(), joined, askedMillis);
        }
        return joined;
    }

    /** Changes the current keys and returns the result. */
    List<MasterKey> change(Change change) throws RequestException, KeyStoreException {
        try {
            Stored<List<MasterKey>> changed = keys.update(found -> {
                Map<UUID, KeyUsers> theirs = users.read().value();
                List<MasterKey> before = found.stream()
                        .map(key -> key.withUsers(theirs.getOrDefault(key.id(), KeyUsers.ANYBODY)))
                        .toList();
                List<MasterKey> after = change.of(before);
                verifyNothingIsLost(before, after);
                Map<UUID, KeyUsers> given = usersOf(after);
                given.entrySet().removeAll(usersOf(before).entrySet());
                users.update(known -> {
                    for (UUID id : given.keySet()) {
                        if (theirs.containsKey(id) && !Objects.equals(known.get(id), theirs.get(id))) {
                            throw new RequestException(RequestError.CONCURRENT_MODIFICATION);
                        }
                    }
                    return with(known, given);
                });
                return after.stream()
                        .map(key -> key.withUsers(KeyUsers.ANYBODY))
                        .toList();
            });
            return learn(changed, users.read(), clock.millis());
        } catch (RefusedException e) {
            // A named value has room for about 1,500 versions of keys.
            if (e.refusal() == Refusal.INVALID_ARGUMENT) {
                throw new KeyStoreException(KeyStoreException.Reason.FULL, "the key store has no room for more");
            }
            throw Refusals.toS3(e);
        }
    }

    /** It compares by position, so that a stored value with duplicate ids or unordered versions still passes. */
    private static void verifyNothingIsLost(List<MasterKey> before, List<MasterKey> after) {
        for (int at = 0; at < before.size(); at++) {
            UUID id = before.get(at).id();
            verify(at < after.size() && after.get(at).id().equals(id), "a change would remove the key %s", id);
            verify(
                    Collections.indexOfSubList(numbersOf(after.get(at)), numbersOf(before.get(at))) == 0,
                    "a change would remove a version of the key %s",
                    id);
        }
    }

    private static List<Integer> numbersOf(MasterKey key) {
        return key.versions().stream().map(MasterKey.Version::number).toList();
    }

    private static Map<UUID, KeyUsers> usersOf(List<MasterKey> keys) {
        Map<UUID, KeyUsers> users = new HashMap<>();
        keys.forEach(key -> users.put(key.id(), key.users()));
        return users;
    }

    /**
     * Merges the given users into the known ones. Entries for unknown keys stay too, because such a key may be about to
     * be written.
     */
    private static Map<UUID, KeyUsers> with(Map<UUID, KeyUsers> known, Map<UUID, KeyUsers> given) {
        Map<UUID, KeyUsers> all = new HashMap<>(known);
        all.putAll(given);
        return Map.copyOf(all);
    }
}
