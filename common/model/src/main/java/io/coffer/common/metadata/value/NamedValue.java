package io.coffer.common.metadata.value;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value that the system group stores under a name, and that is changed by compare-and-set. The name must be in
 * {@link ValueNames}. Thread-safe.
 *
 * @param <T> the decoded value, which must be immutable because readers share it
 * @param <X> the exception for a failed call
 */
public final class NamedValue<T, X extends Exception> {
    private final SystemGroupCalls<X> group;
    private final String name;
    private final T missing;
    private final Decoder<T, X> decoder;
    private final Function<T, ByteBuffer> encoder;

    /** The last decoded value, which saves readers that poll from decoding the same bytes again. */
    private volatile @Nullable Decoded<T> last;

    private record Decoded<T>(ByteBuffer bytes, T value) {}

    /** @param revision rises with each write; 0 if the value was never written */
    public record Stored<T>(long revision, T value) {}

    /** Computes the next value from the current one. It is called again after each conflict. */
    @FunctionalInterface
    public interface Change<T, E extends Exception, X extends Exception> {
        T apply(T current) throws E, RefusedException, X;
    }

    @FunctionalInterface
    public interface Decoder<T, X extends Exception> {
        T decode(ByteBuffer bytes) throws X;
    }

    /** @param missing the value before the first write */
    public NamedValue(
            SystemGroupCalls<X> group, String name, T missing, Decoder<T, X> decoder, Function<T, ByteBuffer> encoder) {
        if (!ValueNames.isListed(name)) {
            throw new IllegalArgumentException(name + " is not listed in ValueNames");
        }
        this.group = group;
        this.name = name;
        this.missing = missing;
        this.decoder = decoder;
        this.encoder = encoder;
    }

    /** A value that its user decodes. It is empty before the first write. Use each instance for one call only, since buffers have a position. */
    public static <X extends Exception> NamedValue<ByteBuffer, X> ofBytes(SystemGroupCalls<X> group, String name) {
        return new NamedValue<>(group, name, ByteBuffer.allocate(0), bytes -> bytes, ByteBuffer::duplicate);
    }

    /** A text in UTF-8. It is empty before the first write. */
    public static <X extends Exception> NamedValue<String, X> ofText(SystemGroupCalls<X> group, String name) {
        return new NamedValue<>(
                group,
                name,
                "",
                bytes -> StandardCharsets.UTF_8.decode(bytes).toString(),
                StandardCharsets.UTF_8::encode);
    }

    /** Asks the system group for the current value. */
    public Stored<T> read() throws X {
        try {
            DocumentReply reply = group.query(new ClusterQuery.GetDocument(name));
            Decoded<T> known = last;
            if (known == null || !known.bytes().equals(reply.value())) {
                known = new Decoded<>(
                        reply.value().duplicate(), decoder.decode(reply.value().duplicate()));
                last = known;
            }
            return new Stored<>(reply.revision(), known.value());
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_DOCUMENT) {
                return new Stored<>(0, missing);
            }
            throw group.failure(e);
        }
    }

    /**
     * Changes the value and returns the result. Nothing is written if the change leaves the value as it is.
     *
     * @throws RefusedException {@code STALE_EPOCH} if every attempt met a conflict, and {@code INVALID_ARGUMENT} if the value is too large
     */
    public <E extends Exception> Stored<T> update(Change<T, E, X> change) throws E, RefusedException, X {
        return apply(change, false);
    }

    /** Like {@link #update}, but an unchanged value is written too, so the revision rises and concurrent changes are repeated. */
    public <E extends Exception> Stored<T> rewrite(Change<T, E, X> change) throws E, RefusedException, X {
        return apply(change, true);
    }

    private <E extends Exception> Stored<T> apply(Change<T, E, X> change, boolean alwaysWrite)
            throws E, RefusedException, X {
        // Only a conflict of this write is repeated. SystemGroupCalls.compareAndSet would also repeat a change that has
        // refused.
        for (int attempt = 0; attempt < SystemGroupCalls.MAX_ATTEMPTS; attempt++) {
            Stored<T> current = read();
            T next = change.apply(current.value());
            if (!alwaysWrite && next.equals(current.value())) {
                return current;
            }
            if (replace(current.revision(), next)) {
                return new Stored<>(current.revision() + 1, next);
            }
        }
        throw new RefusedException(Refusal.STALE_EPOCH, name + " keeps changing");
    }

    /** Writes a value in place of this revision. Returns false if another revision is stored. */
    public boolean replace(long revision, T value) throws RefusedException, X {
        try {
            group.submit(new ClusterCommand.SetDocument(name, revision, encoder.apply(value)));
            return true;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.STALE_EPOCH) {
                return false;
            }
            throw e;
        }
    }
}
