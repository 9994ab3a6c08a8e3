package io.coffer.common.backup.disk;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.BoundValue;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.seal.Sealer;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads and changes the named values of the backup on the data disks. Calls fail with a sentence for the operator. Thread-safe. */
public final class DiskBackups {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final TimedCalls<BackupException> calls;
    private final BoundValue<RecoveryKeys> keys;
    private final NamedValue<DiskBackupState, BackupException> state;
    private final NamedValue<HostConfigurations, BackupException> hosts;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();

    /** @param sealer seals with the cluster's key */
    public DiskBackups(MetadataClient metadata, Sealer sealer, InstantSource clock) {
        this.calls = new TimedCalls<>(
                metadata,
                clock::millis,
                random,
                TIMEOUT,
                cause -> new BackupException("the metadata do not answer: " + cause.getMessage()));
        this.keys = new BoundValue<>(calls, ValueNames.RECOVERY_KEYS, sealer, RecoveryKeys::open, RecoveryKeys::seal);
        this.state = DiskBackupState.in(calls);
        this.hosts = new NamedValue<>(
                calls,
                ValueNames.HOST_CONFIGURATIONS,
                HostConfigurations.NONE,
                HostConfigurations::decode,
                HostConfigurations::encode);
        this.clock = clock;
    }

    /** Empty while the backup is switched off. */
    public Optional<RecoveryKeys> keys() throws BackupException {
        return keys.read().map(Bound::value);
    }

    /** The keys with the version of the cluster key that has sealed them, as a writer of the backup needs them. */
    public Optional<Bound<RecoveryKeys>> boundKeys() throws BackupException {
        return keys.read();
    }

    /** Whether no key may be offered or confirmed now. */
    public boolean awaitsRenewal() throws BackupException {
        return keys.awaitsRenewal();
    }

    /**
     * Puts a key in effect at once, for a renewal of the secrets. It does nothing while the backup is switched off, or if it was done before.
     *
     * @param shown empty if the backup was off when the renewal began, so that it gets a key that nobody has seen
     */
    public void renewKey(Optional<RecoveryKey> shown) throws BackupException {
        long written = state().generation();
        try {
            keys.renew(before -> before.filter(bound -> !bound.isPaused())
                    .map(Bound::value)
                    .filter(done -> shown.map(done.key()::equals).orElse(true))
                    .orElseGet(() -> RecoveryKeys.renewed(
                            shown.orElseGet(() -> RecoveryKey.make(random)),
                            shown.isPresent(),
                            Math.max(
                                    written,
                                    before.map(bound -> bound.value().generation())
                                            .orElse(0L)),
                            clock.millis())));
        } catch (RefusedException e) {
            throw calls.failure(e);
        }
    }

    /** Switches the backup of a new cluster on, with a key that the first {@link #offerKey} shows. */
    public void switchOn() throws BackupException {
        changeKeys(before -> before.or(this::firstKeys));
    }

    private Optional<RecoveryKeys> firstKeys() {
        return Optional.of(RecoveryKeys.first(RecoveryKey.make(random), clock.millis()));
    }

    /** Returns a key that nobody has seen, and switches the backup on if it is off. */
    public RecoveryKey offerKey() throws BackupException {
        return changeKeys(before -> before.or(this::firstKeys).map(old -> old.offering(RecoveryKey.make(random))))
                .orElseThrow()
                .newest();
    }

    /** Notes that an operator has stored a key, which makes a replacement take effect. Returns false, and changes nothing, unless it is the newest key. */
    public boolean confirmKey(RecoveryKey stored) throws BackupException {
        return changeKeys(before ->
                        before.map(old -> old.confirming(stored, clock.millis()).orElse(old)))
                .filter(after -> after.key().equals(stored) && after.next().isEmpty())
                .isPresent();
    }

    public DiskBackupState state() throws BackupException {
        return state.read().value();
    }

    /** Returns the stored state. */
    public DiskBackupState changeState(UnaryOperator<DiskBackupState> rule) throws BackupException {
        return update(state, rule);
    }

    public HostConfigurations hosts() throws BackupException {
        return hosts.read().value();
    }

    public void storeHosts(HostConfigurations next) throws BackupException {
        update(hosts, _ -> next);
    }

    /** The bytes of another named value; none if it was never written. */
    public ByteBuffer value(String name) throws BackupException {
        return NamedValue.ofBytes(calls, name).read().value();
    }

    public <R extends Reply> R ask(GroupId group, Query<R> query) throws BackupException {
        try {
            return calls.query(group, query);
        } catch (RefusedException e) {
            throw calls.failure(e);
        }
    }

    private Optional<RecoveryKeys> changeKeys(UnaryOperator<Optional<RecoveryKeys>> rule) throws BackupException {
        try {
            return keys.update(before -> {
                Optional<RecoveryKeys> after = rule.apply(before);
                before.ifPresent(former -> after.ifPresent(former::verifySuccessor));
                return after;
            });
        } catch (RefusedException e) {
            throw calls.failure(e);
        }
    }

    private <T> T update(NamedValue<T, BackupException> value, UnaryOperator<T> rule) throws BackupException {
        try {
            return value.update(rule::apply).value();
        } catch (RefusedException e) {
            throw calls.failure(e);
        }
    }
}
