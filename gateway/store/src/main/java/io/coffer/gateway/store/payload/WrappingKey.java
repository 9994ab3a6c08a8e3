package io.coffer.gateway.store.payload;

import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.seal.Sealer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** A key that wraps data keys, together with the context that they are bound to. Immutable. */
public final class WrappingKey {
    private final DataSeal.Wrapper name;
    private final byte[] bytes;
    private final byte[] context;
    private final int renewedFrom;

    /**
     * @param bytes {@link DataKey#BYTES} of them; kept, not copied
     * @param context the encryption context, which must be told again to unwrap; empty for none
     */
    public WrappingKey(DataSeal.Wrapper name, byte[] bytes, String context) {
        this(name, bytes, context, 0);
    }

    /** @param renewedFrom the first version of its master key since the last renewal; 0 if there was none */
    public WrappingKey(DataSeal.Wrapper name, byte[] bytes, String context, int renewedFrom) {
        if (bytes.length != DataKey.BYTES) {
            throw new IllegalArgumentException("a wrapping key has " + DataKey.BYTES + " bytes");
        }
        this.name = name;
        this.renewedFrom = renewedFrom;
        this.bytes = bytes;
        this.context = context.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns an encryptor for a new body.
     *
     * @param newest supplies the key to wrap with if this one is replaced meanwhile; null if that cannot happen
     */
    public BodySealer sealer(SecureRandom random, BodySealer.@Nullable Newest newest) {
        DataKey key = DataKey.make(random);
        return new BodySealer(key, name, key.wrap(bytes, context, random), random, newest);
    }

    /** Returns an encryptor for the single run with this derived seal. Only {@link DataSeal.Wrapper#DERIVING} has one. */
    public BodySealer derivedSealer(long origin, long length, SecureRandom random) {
        if (!name.equals(DataSeal.Wrapper.DERIVING)) {
            throw new IllegalStateException("no data keys are derived from " + name);
        }
        byte[] seal = DataSeal.bytesOf(Seal.derived(origin, length));
        return new BodySealer(DataKey.derive(bytes, seal), name, seal, random, null);
    }

    /**
     * A data key, wrapped; and opened again, because there is no other way to it once an earlier wrapping is gone.
     *
     * @throws GeneralSecurityException if the wrapping isn't what it should be
     */
    byte[] wrap(DataKey key, SecureRandom random) throws GeneralSecurityException {
        byte[] wrapped = key.wrap(bytes, context, random);
        if (!DataKey.unwrap(bytes, context, wrapped).isSameAs(key)) {
            throw new GeneralSecurityException("a data key was wrapped wrongly");
        }
        return wrapped;
    }

    /** A key for another purpose, which reveals nothing about this one. */
    public Sealer derive(String purpose, SecureRandom random) {
        return new Sealer(bytes, random).subkey(purpose);
    }

    /** Whether a renewal lies between this version and the given one. */
    boolean isRenewedSince(DataSeal.Wrapper earlier) {
        return earlier.version() < renewedFrom;
    }

    public DataSeal.Wrapper name() {
        return name;
    }

    byte[] bytes() {
        return bytes;
    }

    byte[] context() {
        return context;
    }

    @Override
    public String toString() {
        return "WrappingKey[" + name + "]";
    }
}
