package io.coffer.gateway.access.auth;

import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.cache.Caches;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.SigV2;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which keys may use signature version 2. The endpoint sets an upper bound, within which the profile settings of the key's
 * account decide. Each such key is logged once a day, so that operators can find the clients before retiring version 2. Thread-safe.
 */
final class V2Admission {
    private static final Logger LOG = LoggerFactory.getLogger(V2Admission.class);
    private static final int MAX_AGENT_CHARS = 400;

    /** The keys of all instances, which share one bound. */
    private static final Map<Slot, Long> NAMED_ON_DAY = Caches.of(HeapShare.KEYS_OF_SIGNATURE_V2.bytes(), 200);

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private final SigV2 ceiling;
    private final KnownKeys keys;
    private final @Nullable SwitchSource switches;

    /** Marks the slots of this instance, without keeping it alive. */
    private final Object owner = new Object();

    private record Slot(Object owner, String accessKey) {}

    /** @param switches null where the ceiling alone decides */
    V2Admission(SigV2 ceiling, KnownKeys keys, @Nullable SwitchSource switches) {
        this.ceiling = ceiling;
        this.keys = keys;
        this.switches = switches;
    }

    /**
     * Refuses a signature of version 2 where it is not accepted, before it is looked at any further.
     *
     * @param needed the least value of the switch that allows this form of signature
     * @param accessKey as the request claims it; null if it names none
     */
    void require(SigV2 needed, @Nullable String accessKey, @Nullable String token, long nowMillis)
            throws RequestException {
        if (ceiling.compareTo(needed) < 0) {
            throw AuthErrors.mechanismNotSupported();
        }
        if (switches == null) {
            return;
        }
        Credential claimed = accessKey == null ? null : keys.find(accessKey, token, nowMillis);
        Switches found = claimed == null
                ? switches.ofCluster()
                : switches.ofAccount(claimed.account().id());
        requireForm(needed, found);
        Optional<LocalDate> before = found.get(Switch.SIGV2_KEYS_BEFORE);
        if (claimed != null
                && before.isPresent()
                && claimed.createdMillis() / DAY_MILLIS >= before.get().toEpochDay()) {
            throw AuthErrors.mechanismNotSupported().because(found.explain(Switch.SIGV2_KEYS_BEFORE));
        }
    }

    /** Names a key whose signature was verified. */
    void note(Identity.Signed signer, @Nullable String userAgent, long nowMillis) {
        Long day = nowMillis / DAY_MILLIS;
        Slot slot = new Slot(owner, signer.accessKey());
        if (switches == null || day.equals(NAMED_ON_DAY.get(slot))) {
            return;
        }
        NAMED_ON_DAY.put(slot, day);
        LOG.info(
                "access key {} of account {} uses Signature Version 2; its client is {}",
                signer.accessKey(),
                signer.account().name(),
                userAgent == null ? "not named" : Redaction.forLog(userAgent, MAX_AGENT_CHARS));
    }

    /** Refuses another account's request if version 2 was denied to the bucket's owner. A mere default does not bind other accounts. */
    static void requireOfBucket(Request request, Switches switches) throws RequestException {
        if (switches.position(Switch.SIGV2).level() != null && RequestFacts.isSignedByV2(request)) {
            requireForm(request.headers().contains("authorization") ? SigV2.TRUE : SigV2.LINKS, switches);
        }
    }

    private static void requireForm(SigV2 needed, Switches switches) throws RequestException {
        if (switches.get(Switch.SIGV2).compareTo(needed) < 0) {
            throw AuthErrors.mechanismNotSupported().because(switches.explain(Switch.SIGV2));
        }
    }
}
