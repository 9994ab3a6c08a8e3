package io.coffer.deploy.role;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.id.DiskClass;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.time.WallClock;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/** The protection scheme of buckets without a policy. It is chosen when the cluster is founded, and stored as text in a named value of the system group. */
public final class DefaultPolicy {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final MetadataClient metadata;

    public DefaultPolicy(MetadataClient metadata) {
        this.metadata = metadata;
    }

    /** Empty while the cluster isn't founded, or no metaserver answers. */
    public Optional<String> read() throws InterruptedException {
        try {
            NamedValue.Stored<String> stored =
                    value(WallClock.SYSTEM, ThreadLocalRandom.current()).read();
            return stored.revision() == 0
                    ? Optional.empty()
                    : Optional.of(ProtectionScheme.parse(stored.value()).toString());
        } catch (MetadataUnavailableException e) {
            throwIfInterrupted();
            return Optional.empty();
        }
    }

    /** The standard policy of a scheme, with its small objects in another class. */
    public static ProtectionPolicy mixed(ProtectionScheme scheme, DiskClass smallClass) {
        ProtectionPolicy standard = ProtectionPolicy.of(scheme);
        long smallBelow = standard.smallBelow() == 0 ? ProtectionPolicy.SMALL_COPIES_BELOW : standard.smallBelow();
        return new ProtectionPolicy(
                "mixed", scheme, standard.small(), smallBelow, null, Sites.ANY, false, DiskClass.DEFAULT, smallClass);
    }

    /** Whether the founding of the cluster has ended. */
    public boolean isDecided(long nowMillis, SecureRandom random) throws MetadataUnavailableException {
        return value(() -> nowMillis, random).read().revision() != 0;
    }

    /** Stores the policy unless one is stored. Returns whether one is stored now. */
    public boolean decide(String policy, DiskClass smallClass, long nowMillis, SecureRandom random)
            throws InterruptedException {
        try {
            NamedValue<String, MetadataUnavailableException> value = value(() -> nowMillis, random);
            // The value comes last and ends the founding, so a later start does not undo an operator's choice.
            if (!smallClass.isDefault() && value.read().revision() == 0) {
                ProtectionPolicy mixed = mixed(ProtectionScheme.parse(policy), smallClass);
                TimedCalls<MetadataUnavailableException> calls =
                        TimedCalls.of(metadata, () -> nowMillis, random, TIMEOUT);
                calls.submit(new ProtectionCommand.CreatePolicy(mixed));
                calls.submit(new ProtectionCommand.SetDefaultPolicy(null, mixed.name()));
            }
            value.replace(0, policy);
            return true;
        } catch (RefusedException | MetadataUnavailableException e) {
            throwIfInterrupted();
            return false;
        }
    }

    private NamedValue<String, MetadataUnavailableException> value(WallClock clock, RandomGenerator random) {
        return NamedValue.ofText(TimedCalls.of(metadata, clock, random, TIMEOUT), ValueNames.DEFAULT_POLICY);
    }

    private static void throwIfInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
