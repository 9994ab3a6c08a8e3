package io.coffer.gateway.store.payload;

import static com.google.common.base.Verify.verify;

import io.coffer.common.metadata.encryption.Seal;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.UUID;

/**
 * The decoded form of a {@link Seal}: the name of the wrapping key, the wrapped data key, and the run's number within its body.
 * Layout: {@code docs/internals/formats/encrypted-data.md}.
 */
public final class DataSeal {
    private static final byte VERSION = 1;
    private static final int BYTES = 1 + 1 + 16 + 4 + DataKey.WRAPPED_BYTES + 4;

    private final Wrapper wrapper;

    /** The wrapped data key. A derived seal has its own bytes here, from which the data key is derived. */
    private final byte[] wrapped;

    private final int run;

    /** See {@link Seal#hasExposedKey}. */
    private final boolean exposed;

    /**
     * A key that wraps.
     *
     * @param id the id of a key of the key store; nil for a customer's key
     * @param version the version of that key; 0 for a customer's key
     */
    public record Wrapper(UUID id, int version) {
        public static final Wrapper CUSTOMER = new Wrapper(new UUID(0, 0), 0);

        /** The key from which the data keys of {@link Seal#derived} seals are derived. */
        public static final Wrapper DERIVING = new Wrapper(new UUID(0x4000, 0x8000_0000_0000_0001L), 1);

        public boolean isCustomer() {
            return equals(CUSTOMER);
        }
    }

    DataSeal(Wrapper wrapper, byte[] wrapped, int run) {
        this(wrapper, wrapped, run, false);
    }

    private DataSeal(Wrapper wrapper, byte[] wrapped, int run, boolean exposed) {
        this.exposed = exposed;
        this.wrapper = wrapper;
        this.wrapped = wrapped;
        this.run = run;
    }

    /** @throws GeneralSecurityException for a seal that this version doesn't know */
    public static DataSeal of(Seal seal) throws GeneralSecurityException {
        ByteBuffer in = seal.bytes().duplicate();
        if (seal.isDerived()) {
            return new DataSeal(Wrapper.DERIVING, bytesOf(seal), 0);
        }
        if (in.remaining() != BYTES || in.get() != VERSION) {
            throw new GeneralSecurityException("not a seal of a known version");
        }
        byte kind = in.get();
        boolean customer = kind != 0 && kind != Seal.EXPOSED;
        Wrapper wrapper = new Wrapper(new UUID(in.getLong(), in.getLong()), in.getInt());
        if (customer != wrapper.isCustomer()) {
            throw new GeneralSecurityException("a seal that names a key and none");
        }
        byte[] wrapped = new byte[DataKey.WRAPPED_BYTES];
        in.get(wrapped);
        return new DataSeal(wrapper, wrapped, in.getInt(), kind == Seal.EXPOSED);
    }

    /** The seal of the same run under a later version of its key. It remembers that the data key is older than a renewal. */
    Seal rewrapped(WrappingKey newest, byte[] again) {
        return new DataSeal(newest.name(), again, run, exposed || newest.isRenewedSince(wrapper)).toSeal();
    }

    static byte[] bytesOf(Seal seal) {
        byte[] bytes = new byte[seal.bytes().remaining()];
        seal.bytes().duplicate().get(bytes);
        return bytes;
    }

    private boolean isDerived() {
        return wrapper.equals(Wrapper.DERIVING);
    }

    Seal toSeal() {
        if (isDerived()) {
            return new Seal(ByteBuffer.wrap(wrapped));
        }
        ByteBuffer out = ByteBuffer.allocate(BYTES)
                .put(VERSION)
                .put(wrapper.isCustomer() ? 1 : exposed ? Seal.EXPOSED : 0)
                .putLong(wrapper.id().getMostSignificantBits())
                .putLong(wrapper.id().getLeastSignificantBits())
                .putInt(wrapper.version())
                .put(wrapped)
                .putInt(run);
        verify(!out.hasRemaining(), "the wrapped data key is too short");
        return new Seal(out.flip());
    }

    public Wrapper wrapper() {
        return wrapper;
    }

    /** Which run of its body, from 0. */
    int run() {
        return run;
    }

    boolean hasKeyOf(DataSeal other) {
        return wrapper.equals(other.wrapper) && Arrays.equals(wrapped, other.wrapped);
    }

    /** @throws GeneralSecurityException if another key has wrapped it, or in another context */
    public DataKey open(WrappingKey key) throws GeneralSecurityException {
        return isDerived() ? DataKey.derive(key.bytes(), wrapped) : DataKey.unwrap(key.bytes(), key.context(), wrapped);
    }
}
