package io.coffer.gateway.access.identity;

import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.share.Shares;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.metadata.MetadataService;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The services through which every protocol manages identities. Thread-safe. */
public record Identities(
        IdentityAccess access,
        Entities entities,
        ManagedPolicies policies,
        AccessKeys keys,
        Passwords passwords,
        Tenants tenants,
        Sessions sessions,
        KeyUses uses,
        ClusterCredentials credentials,
        SwitchSource switches,
        Shares shares) {
    private static final Logger LOG = LoggerFactory.getLogger(Identities.class);

    public static Identities of(
            MetadataService metadata,
            ClusterCredentials credentials,
            SecretSealer sealer,
            SwitchSource switches,
            InstantSource clock,
            SecureRandom random,
            Shares shares) {
        IdentityStore store = new IdentityStore(metadata, credentials);
        RandomTexts texts = new RandomTexts(random);
        IdentityAccess access = new IdentityAccess(store);
        Entities entities = new Entities(store, access, switches, clock, texts);
        return new Identities(
                access,
                entities,
                new ManagedPolicies(entities),
                new AccessKeys(store, entities, access, sealer, switches, clock, texts),
                new Passwords(entities, shares.passwords(), clock, random),
                new Tenants(store, switches, clock),
                new Sessions(store, credentials, new SessionTokens(sealer), clock, texts),
                new KeyUses(store),
                credentials,
                switches,
                shares);
    }

    /**
     * Who has signed an authenticated request; AccessDenied if nobody has. This notes the use of its key.
     *
     * @param service such as {@code iam}, for the key's last use
     */
    public Caller caller(Request request, String service) throws RequestException {
        Identity.Signed signer = request.requireSigned("This needs a signature.");
        uses.note(signer, request.peer().address(), service, request.nowMillis());
        return Caller.of(signer, request.peer(), request.nowMillis());
    }

    /** From now on follows the changes to identities, and stores the last uses of keys. */
    public AutoCloseable start() {
        List<Thread> threads = List.of(
                repeat("identity-watch", ClusterCredentials.WATCH_EVERY, credentials::watch),
                repeat("key-uses", KeyUses.STORE_EVERY, uses::store));
        return () -> threads.forEach(Thread::interrupt);
    }

    private static Thread repeat(String name, Duration pause, Runnable step) {
        return Thread.ofVirtual().name(name).start(() -> {
            try {
                while (true) {
                    Thread.sleep(pause);
                    try {
                        step.run();
                    } catch (RuntimeException e) {
                        LOG.warn("{} failed, and goes on", name, e);
                    }
                }
            } catch (InterruptedException e) {
                // Closed.
            }
        });
    }
}
