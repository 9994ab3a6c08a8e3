package io.coffer.common.backup;

import static com.google.common.base.Verify.verify;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A sealed named value with {@link Bound} secrets. It keeps its version of the cluster key through every change but a renewal. Thread-safe. */
public final class BoundValue<T> {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SystemGroupCalls<BackupException> calls;
    private final String name;
    private final Sealer live;
    private final Opener<T> opener;
    private final BiFunction<T, Sealer, ByteBuffer> sealing;
    private final NamedValue<Optional<Bound<T>>, BackupException> stored;

    /** Opens and decodes the stored bytes. */
    @FunctionalInterface
    public interface Opener<T> {
        T open(ByteBuffer sealed, Sealer sealer) throws BackupException;
    }

    public BoundValue(
            SystemGroupCalls<BackupException> calls,
            String name,
            Sealer live,
            Opener<T> opener,
            BiFunction<T, Sealer, ByteBuffer> sealing) {
        this.calls = calls;
        this.name = name;
        this.live = live;
        this.opener = opener;
        this.sealing = sealing;
        this.stored = new NamedValue<>(
                calls,
                name,
                Optional.empty(),
                bytes -> Optional.of(open(bytes, live, opener)),
                value -> seal(value.orElseThrow()));
    }

    /** Opens a value, and finds the version that has sealed it. */
    public static <T> Bound<T> open(ByteBuffer sealed, Sealer live, Opener<T> opener) throws BackupException {
        @Nullable BackupException failure = null;
        for (ClusterKey version : live.key().versions().reversed()) {
            try {
                return new Bound<>(opener.open(sealed, version.sealer(RANDOM)), version, live);
            } catch (BackupException e) {
                failure = e;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    private ByteBuffer seal(Bound<T> bound) {
        return sealing.apply(bound.value(), bound.version().sealer(RANDOM));
    }

    /** Empty before the first write. */
    public Optional<Bound<T>> read() throws BackupException {
        return stored.read().value();
    }

    /** Whether stolen credentials may still work, so that no caller may choose or learn a secret that opens a backup. */
    public boolean awaitsRenewal() throws BackupException {
        return Renewal.stored(calls)
                        .read()
                        .value()
                        .filter(Renewal::withholdsSecrets)
                        .isPresent()
                || read().filter(Bound::isPaused).isPresent();
    }

    /** Returns the stored value. The rule must not remove one. */
    public Optional<T> update(UnaryOperator<Optional<T>> rule) throws BackupException, RefusedException {
        ClusterKey newest = live.key().newest();
        return stored.update(before -> {
                    Optional<T> after = rule.apply(before.map(Bound::value));
                    verify(after.isPresent() || before.isEmpty(), "a change would remove %s", name);
                    return after.map(
                            next -> new Bound<>(next, before.map(Bound::version).orElse(newest), live));
                })
                .value()
                .map(Bound::value);
    }

    /**
     * Binds the value to the newest version, if there is a value.
     *
     * @param rule gives secrets that no holder of an earlier version knows. It gets nothing if the stored value is damaged, as an intruder may leave it
     */
    public void renew(Function<Optional<Bound<T>>, T> rule) throws BackupException, RefusedException {
        ClusterKey key = live.key();
        if (!key.sealing().equals(key.newest())) {
            throw new BackupException("the new cluster key is not in use yet");
        }
        var _ = NamedValue.ofBytes(calls, name)
                .update(bytes -> bytes.hasRemaining()
                        ? seal(new Bound<>(rule.apply(openIfIntact(bytes)), key.newest(), live))
                        : bytes);
    }

    private Optional<Bound<T>> openIfIntact(ByteBuffer sealed) {
        try {
            return Optional.of(open(sealed, live, opener));
        } catch (BackupException e) {
            return Optional.empty();
        }
    }
}
