package io.coffer.gateway.access.identity;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.KeyUse;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.GivenFacts;
import io.coffer.gateway.core.sender.Identity;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notes when and from where keys are used: the first use at once, and then one a minute. Requests never wait for it. Thread-safe. */
public final class KeyUses {
    private static final Logger LOG = LoggerFactory.getLogger(KeyUses.class);

    static final Duration STORE_EVERY = Duration.ofSeconds(2);

    private static final long QUIET_MILLIS = 60_000;

    /** The most keys that are noted in a minute. Further ones are noted when they are used again. */
    private static final int MAX_KEYS = HeapShare.KEY_USES.entries(200);

    private static final int BATCH = 500;

    private final IdentityStore store;
    private final Map<String, Long> noted = new ConcurrentHashMap<>();
    private final Map<String, KeyUse> waiting = new ConcurrentHashMap<>();
    private volatile long latestMillis;

    KeyUses(IdentityStore store) {
        this.store = store;
    }

    public void note(Identity identity, InetSocketAddress from, String service, long nowMillis) {
        if (!(identity instanceof Identity.Signed signer) || signer.standing().isTemporary()) {
            return;
        }
        Long last = noted.get(signer.accessKey());
        if (last != null && Math.abs(nowMillis - last) < QUIET_MILLIS) {
            return;
        }
        latestMillis = nowMillis;
        if (noted.size() < MAX_KEYS && waiting.size() < MAX_KEYS) {
            noted.put(signer.accessKey(), nowMillis);
            waiting.put(
                    signer.accessKey(),
                    new KeyUse(
                            signer.accessKey(),
                            nowMillis,
                            from.getAddress() == null ? "" : GivenFacts.sourceIp(from.getAddress()),
                            service));
        }
    }

    boolean hasUnstored() {
        return !waiting.isEmpty();
    }

    /** Stores the recorded uses. Those that cannot be stored now wait for the next call. */
    public void store() {
        noted.values().removeIf(millis -> Math.abs(latestMillis - millis) >= QUIET_MILLIS);
        List<KeyUse> uses = List.copyOf(waiting.values());
        try {
            for (int at = 0; at < uses.size(); at += BATCH) {
                List<KeyUse> batch = uses.subList(at, Math.min(uses.size(), at + BATCH));
                store.submit(new IdentityCommand.NoteKeyUses(batch));
                batch.forEach(use -> waiting.remove(use.accessKey(), use));
            }
        } catch (RefusedException | RequestException e) {
            LOG.debug("cannot store the last uses of access keys, and will retry", e);
        }
    }
}
