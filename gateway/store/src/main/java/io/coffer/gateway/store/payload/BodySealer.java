package io.coffer.gateway.store.payload;

import static com.google.common.base.Preconditions.checkState;
import static com.google.common.base.Verify.verify;

import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts one body, run by run, with its own data key. Used by one thread.
 *
 * <p>Invariant: no two blocks of a body have the same nonce. The nonce consists of the number of the run and that of the block, and both only
 * rise.
 */
public final class BodySealer {
    private final DataKey key;
    private final DataSeal.Wrapper wrapper;
    private final byte[] wrapped;
    private final SecureRandom random;
    private final @Nullable Newest newest;
    private int runs;

    /** Finds the newest version of the key that has wrapped the body's data key. */
    @FunctionalInterface
    public interface Newest {
        WrappingKey find() throws RequestException;
    }

    BodySealer(DataKey key, DataSeal.Wrapper wrapper, byte[] wrapped, SecureRandom random, @Nullable Newest newest) {
        this.key = key;
        this.wrapper = wrapper;
        this.wrapped = wrapped;
        this.random = random;
        this.newest = newest;
    }

    /** Rewraps the payload with the newest key version, because the version that the body began with is being replaced. */
    public Payload renewed(Payload payload) throws RequestException {
        if (newest == null) {
            return payload;
        }
        try {
            WrappingKey now = newest.find();
            byte[] again = now.wrap(key, random);
            return switch (payload) {
                case Payload.Inline(ByteBuffer bytes, Seal seal) ->
                    new Payload.Inline(bytes, renewed(seal, now, again));
                case Payload.Extents(List<ExtentSlice> slices) -> {
                    List<ExtentSlice> all = new ArrayList<>(slices.size());
                    for (ExtentSlice slice : slices) {
                        all.add(slice.withSeal(renewed(slice.seal(), now, again)));
                    }
                    yield new Payload.Extents(all);
                }
                case Payload.Shared _, Payload.Assembled _ -> payload;
            };
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("what was sealed here isn't known any more", e);
        }
    }

    private static Seal renewed(Seal seal, WrappingKey now, byte[] wrapped) throws GeneralSecurityException {
        return seal.isNone() ? seal : DataSeal.of(seal).rewrapped(now, wrapped);
    }

    public boolean hasCustomersKey() {
        return wrapper.isCustomer();
    }

    /** Begins the body's next run, of {@code length} bytes, at least 1. */
    public Run run(long length) {
        return run(length, ByteBuffer.allocate(workBytes(length)));
    }

    /** @param work {@link #workBytes} that belong to the run until it ends. In a direct buffer, blocks are sealed and sent without a copy */
    public Run run(long length, ByteBuffer work) {
        checkState(runs == 0 || !wrapper.equals(DataSeal.Wrapper.DERIVING), "a derived data key encrypts one run");
        checkState(runs >= 0, "the numbers of the runs are used up");
        return new Run(new DataSeal(wrapper, wrapped, runs++), length, work);
    }

    /** The memory in which a run of this length seals its blocks. */
    public static int workBytes(long length) {
        return (int) Math.min(length, SealedLayout.BLOCK_BYTES) + SealedLayout.TAG_BYTES;
    }

    /** A run of the body. Give it all its bytes by {@link #next}, then ask for the {@link #tags}. */
    public final class Run {
        private final Seal seal;
        private final BlockCipher cipher;
        private final ByteBuffer tags;

        /** Collects the plaintext of a block that arrives in parts, and takes the sealed block with its tag. */
        private final ByteBuffer work;

        private long left;
        private int block;

        private Run(DataSeal seal, long length, ByteBuffer work) {
            this.seal = seal.toSeal();
            this.cipher = BlockCipher.sealing(key, seal.run(), length);
            this.tags = ByteBuffer.allocate(Math.toIntExact(SealedLayout.tagBytes(length)));
            this.work = work.slice(0, workBytes(length));
            this.left = length;
        }

        public Seal seal() {
            return seal;
        }

        /**
         * Takes bytes out of the buffer until a block is full, or the run.
         *
         * @return the block, sealed, until the next call of this method; null when the buffer ends before it
         */
        public @Nullable ByteBuffer next(ByteBuffer data) {
            int size = (int) Math.min(left, SealedLayout.BLOCK_BYTES);
            int take = Math.min(size - work.position(), data.remaining());
            ByteBuffer plain = data.slice(data.position(), take);
            data.position(data.position() + take);
            if (take == 0) {
                return null;
            }
            if (take < size || !plain.isDirect() || !work.isDirect()) {
                if (work.put(plain).position() < size) {
                    return null;
                }
                plain = work.slice(0, size);
            }
            try (CipherLease lease = CipherLease.take()) {
                if (work.isDirect()) {
                    cipher.apply(lease, block, plain, work.clear().duplicate());
                } else {
                    ByteBuffer direct = lease.block().put(plain).flip();
                    cipher.apply(lease, block, direct, direct.duplicate().clear());
                    work.clear().put(0, direct.clear(), 0, size + SealedLayout.TAG_BYTES);
                }
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("sealing can't fail", e);
            }
            tags.put(work.slice(size, SealedLayout.TAG_BYTES));
            block++;
            left -= size;
            return work.slice(0, size);
        }

        /** Returns the authentication tags that follow the run's blocks, once all blocks are encrypted. */
        public ByteBuffer tags() {
            checkState(left == 0, "%s bytes are missing", left);
            verify(!tags.hasRemaining(), "a block has no tag");
            return tags.flip();
        }
    }
}
