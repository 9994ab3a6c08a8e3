package io.coffer.gateway.store.metadata;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value that the system group stores under a name, and that is changed by compare-and-set. The names and formats are listed in
 * {@code docs/internals/formats/documents.md}. Thread-safe.
 *
 * @param <T> the decoded value, which must be immutable because readers share it
 */
public final class NamedValue<T> {
    /** How often a change is tried while other writers keep changing the value. */
    static final int MAX_ATTEMPTS = 32;

    private final MetadataService metadata;
    private final String name;
    private final T missing;
    private final Function<ByteBuffer, T> decoder;
    private final Function<T, ByteBuffer> encoder;

    /** Saves decoding the same bytes again for readers that poll. */
    private volatile @Nullable Decoded<T> last;

    private record Decoded<T>(ByteBuffer bytes, T value) {}

    /** @param revision rises with each write; 0 if the value was never written */
    public record Stored<T>(long revision, T value) {}

    /** Computes the next value from the current one. It is called again after each conflict. */
    @FunctionalInterface
    public interface Change<T, E extends Exception> {
        T apply(T current) throws E, RefusedException, RequestException;
    }

    /** @param missing the value before the first write */
    public NamedValue(
            MetadataService metadata,
            String name,
            T missing,
            Function<ByteBuffer, T> decoder,
            Function<T, ByteBuffer> encoder) {
        this.metadata = metadata;
        this.name = name;
        this.missing = missing;
        this.decoder = decoder;
        this.encoder = encoder;
    }

    /** A value that its user decodes. It is empty before the first write. Use each instance for one call only, since buffers have a position. */
    public static NamedValue<ByteBuffer> ofBytes(MetadataService metadata, String name) {
        return new NamedValue<>(metadata, name, ByteBuffer.allocate(0), bytes -> bytes, ByteBuffer::duplicate);
    }

    /** A text in UTF-8. It is empty before the first write. */
    public static NamedValue<String> ofText(MetadataService metadata, String name) {
        return new NamedValue<>(
                metadata,
                name,
                "",
                bytes -> StandardCharsets.UTF_8.decode(bytes).toString(),
                StandardCharsets.UTF_8::encode);
    }

    /** Asks the system group for the current value. */
    public Stored<T> read() throws RequestException {
        try {
            DocumentReply reply = metadata.query(new ClusterQuery.GetDocument(name));
            Decoded<T> known = last;
            if (known == null || !known.bytes().equals(reply.value())) {
                known = new Decoded<>(
                        reply.value().duplicate(), decoder.apply(reply.value().duplicate()));
                last = known;
            }
            return new Stored<>(reply.revision(), known.value());
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_DOCUMENT) {
                return new Stored<>(0, missing);
            }
            throw Refusals.toS3(e);
        }
    }

    /**
     * Changes the value and returns the result. Nothing is written if the change leaves the value as it is.
     *
     * @throws RefusedException {@code STALE_EPOCH} if every attempt met a conflict, and {@code INVALID_ARGUMENT} if the value is too large
     */
    public <E extends Exception> Stored<T> update(Change<T, E> change) throws E, RefusedException, RequestException {
        return apply(change, false);
    }

    /** Like {@link #update}, but an unchanged value is written too, so the revision rises and concurrent changes are repeated. */
    public <E extends Exception> Stored<T> rewrite(Change<T, E> change) throws E, RefusedException, RequestException {
        return apply(change, true);
    }

    private <E extends Exception> Stored<T> apply(Change<T, E> change, boolean alwaysWrite)
            throws E, RefusedException, RequestException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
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
    public boolean replace(long revision, T value) throws RefusedException, RequestException {
        try {
            metadata.submit(new ClusterCommand.SetDocument(name, revision, encoder.apply(value)));
            return true;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.STALE_EPOCH) {
                return false;
            }
            throw e;
        }
    }
}
