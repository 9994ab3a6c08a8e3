package io.coffer.gateway.access.safeguard;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.seal.Sealer;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.metadata.MetadataService;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stored {@link SafeguardRule}, and the entry of all front ends to the check of protected acts. Thread-safe; blocks. */
public final class Safeguards {
    private static final Logger LOG = LoggerFactory.getLogger(Safeguards.class);

    /** The age up to which the key of a host proves that its holder is on the host now. */
    private static final Duration FRESH_HOST_KEY = Duration.ofMinutes(15);

    private final Dependencies dependencies;
    private final JsonValue<SafeguardRule> stored;
    private final Recent<String, SafeguardRule> recent;
    private final Approvals approvals;
    private final Weakenings weakenings;

    /** @param rescueKey the id of the root's key that this host's configuration exempts; empty for none */
    public record Dependencies(
            MetadataService metadata,
            Sealer sealer,
            AuditLog audit,
            String rescueKey,
            InstantSource clock,
            SecureRandom random) {}

    public Safeguards(Dependencies dependencies) {
        this.dependencies = dependencies;
        this.stored =
                new JsonValue<>(dependencies.metadata, ValueNames.SAFEGUARDS, SafeguardRule.class, SafeguardRule.OFF);
        this.recent = new Recent<>(dependencies.clock);
        this.approvals = new Approvals(dependencies.metadata, dependencies.clock, dependencies.random);
        this.weakenings = new Weakenings(dependencies.metadata, dependencies.clock);
        if (!dependencies.rescueKey.isEmpty()) {
            LOG.warn(
                    "locks.rescue-key is set, so that key needs neither the second factor nor approval here; remove the setting after the rescue");
        }
    }

    public SafeguardRule rule() throws RequestException {
        return stored.read();
    }

    /** The answer may be a second old. */
    public SafeguardRule recentRule() throws RequestException {
        return recent.get("", this::rule);
    }

    /**
     * Replaces the rule, and ends the open requests. The caller has checked that the change is allowed.
     *
     * @param before the rule on which that check was based. ConcurrentModification if another one is stored
     * @param by names the author in the ended requests
     */
    public void replace(SafeguardRule before, SafeguardRule after, String by) throws RequestException {
        approvals.vetoAll(by);
        if (after.approvals() && !before.approvals()) {
            // A thief who did this unnoticed could later purge a recovery window at once.
            weakenings.add(new Weakenings.Weakening(
                    Work.current().request(),
                    Act.CHANGE_SAFEGUARDS,
                    Weakenings.APPROVALS_ON,
                    by,
                    "",
                    dependencies.clock.millis()));
            approvals.noteStart();
        }
        try {
            stored.update(current -> {
                if (!current.equals(before)) {
                    throw new RequestException(RequestError.CONCURRENT_MODIFICATION);
                }
                return after;
            });
        } finally {
            recent.forget("");
        }
    }

    /** Whether root on this host has exempted the key from the second factor and from approvals. Its acts still raise alarms. */
    public boolean isRescueKey(Identity.Signed who) {
        return !dependencies.rescueKey.isEmpty()
                && who.accessKey().equals(dependencies.rescueKey)
                && who.principal() instanceof Principal.Root
                && who.standing().operator() == OperatorRole.FULL;
    }

    /** Whether the sender has a key that a host has just made, as it does when root deletes the key's file. An older key may come from a copy of the host. */
    public boolean isRootOnHost(Identity sender) throws RequestException {
        return sender instanceof Identity.Signed who
                && who.standing().isHolder()
                && AccessKey.looksLikeHostKey(who.standing().lineage().accessKey())
                && dependencies
                        .metadata
                        .read(new IdentityQuery.GetKey(who.standing().lineage().accessKey()))
                        .keys()
                        .stream()
                        .anyMatch(key -> key.isHostKey()
                                && key.rotation().millis() == 0
                                && dependencies.clock.millis() - key.createdMillis() < FRESH_HOST_KEY.toMillis());
    }

    /** Whether the sender may only read and obtain sessions. This costs nothing unless its credential is an operator's. */
    public boolean lacksSecondFactor(Identity sender) throws RequestException {
        return sender instanceof Identity.Signed who && needsSecondFactor(who) && !who.hasSecondFactor();
    }

    public boolean needsSecondFactor(Identity.Signed who) throws RequestException {
        return who.standing().fromOperator() && recentRule().secondFactor() && !isRescueKey(who);
    }

    /** Every front end calls this before it changes anything or reveals a secret. */
    public void requireSecondFactor(Identity sender) throws RequestException {
        if (lacksSecondFactor(sender)) {
            throw new RequestException(
                    RequestError.SECOND_FACTOR_REQUIRED,
                    "Without a one-time code, an operator can only read. Sign in with a code, or pass one to GetSessionToken. Give programs a key with a policy of its own.");
        }
    }

    /** Announces that wrong codes have paused an operator's device, which keeps its owner from a veto. */
    public void notePause(String holder, String serial) throws RequestException {
        if (rule().alarms() && new Operators(dependencies.metadata).include(holder)) {
            weakenings.add(new Weakenings.Weakening(
                    Work.current().request(),
                    Act.PAUSE_DEVICE,
                    serial,
                    "a holder of its key or password",
                    "",
                    dependencies.clock.millis()));
        }
    }

    /** Begins a call that may turn out to be protected. This costs nothing if it is not. */
    public ActCheck begin(GuardedCall call) {
        return new ActCheck(this, dependencies, call.request().identity(), call);
    }

    /** Begins a call of a protocol that cannot ask for approval, so its protected acts are refused while approvals are on. */
    public ActCheck beginUnapprovable(Identity sender) {
        return new ActCheck(this, dependencies, sender, null);
    }

    public Approvals approvals() {
        return approvals;
    }

    public Weakenings weakenings() {
        return weakenings;
    }
}
