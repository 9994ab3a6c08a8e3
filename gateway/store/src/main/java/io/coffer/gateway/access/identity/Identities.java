package io.coffer.gateway.access.identity;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.factor.Devices;
import io.coffer.gateway.access.factor.VirtualDevices;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.StoredSecrets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** The services through which every protocol manages identities. Thread-safe. */
public record Identities(
        IdentityAccess access,
        Entities entities,
        NamedPrincipals principals,
        ManagedPolicies policies,
        AccessKeys keys,
        Passwords passwords,
        SecondFactors factors,
        Tenants tenants,
        Sessions sessions,
        KeyUses uses,
        ClusterCredentials credentials,
        SwitchSource switches,
        FairShares shares,
        Safeguards safeguards) {
    public static Identities of(
            MetadataService metadata,
            ClusterCredentials credentials,
            SecretSealer sealer,
            SwitchSource switches,
            InstantSource clock,
            SecureRandom random,
            FairShares shares,
            Safeguards safeguards,
            NamedPrincipals principals) {
        IdentityStore store = new IdentityStore(metadata, credentials);
        RandomTexts texts = new RandomTexts(random);
        Devices devices = new Devices(metadata, sealer.sealer(), safeguards::notePause, clock, random);
        RootPasswords roots = new RootPasswords(metadata, clock);
        IdentityAccess access = new IdentityAccess(store, safeguards, devices, roots);
        Entities entities = new Entities(store, access, principals, switches, clock, texts);
        return new Identities(
                access,
                entities,
                principals,
                new ManagedPolicies(entities),
                new AccessKeys(store, entities, access, sealer, switches, clock, texts),
                new Passwords(
                        entities,
                        roots,
                        new StoredSecrets(metadata, sealer.sealer()),
                        devices,
                        access,
                        shares.passwords(),
                        clock,
                        random),
                new SecondFactors(devices, new VirtualDevices(metadata, devices), access, safeguards, clock),
                new Tenants(store, switches, clock),
                new Sessions(credentials, new SessionTokens(sealer), clock, texts),
                new KeyUses(store),
                credentials,
                switches,
                shares,
                safeguards);
    }

    /**
     * The signer of an authenticated request; AccessDenied if it is anonymous. This notes the use of its key.
     *
     * @param service such as {@code iam}, for the key's last use
     */
    public Caller caller(Request request, String service) throws RequestException {
        Identity.Signed signer = request.requireSigned("This needs a signature.");
        uses.note(signer, request.peer().address(), service, request.nowMillis());
        return Caller.of(signer, request.peer(), request.nowMillis());
    }

    /** The jobs that follow changes to identities and store the last uses of keys. Every process that checks signatures runs them. */
    public List<Job> jobs() {
        return List.of(
                Job.every(JobKind.IDENTITY_WATCH, ClusterCredentials.WATCH_EVERY, credentials::follow)
                        .watching(credentials.lookups())
                        .abandonedAfter(Duration.ZERO),
                Job.every(JobKind.KEY_USAGE, KeyUses.STORE_EVERY, uses::store)
                        .watching(credentials.lookups())
                        .awakeWhile(uses::hasUnstored)
                        .abandonedAfter(Duration.ZERO));
    }
}
