package io.coffer.gateway.store.object;

import io.coffer.common.checksum.Checksummer;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.BodyIngest.Target;
import io.coffer.gateway.store.payload.BodyDigests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the bytes of an existing version into the body of another version or a part. Each group counts the references to its own extents. So the
 * bytes are shared if source and target are in one group and have the same protection and encryption, and otherwise they are rewritten.
 * Thread-safe; runs on the request's thread and holds one buffer.
 */
final class ObjectCopier {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectCopier.class);

    private final MetadataService metadata;
    private final SourceRuns runs;
    private final ObjectReader reader;
    private final ObjectWriter writer;

    ObjectCopier(MetadataService metadata, ObjectReader reader, ObjectWriter writer) {
        this.metadata = metadata;
        this.runs = new SourceRuns(metadata);
        this.reader = reader;
        this.writer = writer;
    }

    /** Whether a copy shares the source's bytes: then it takes no longer for many of them. */
    boolean shares(SourceVersion source, Bucket target, String key, CopyEncryption encryption) {
        Partition from = MetadataService.partitionOf(
                metadata.newest(source.bucket()), source.name().key());
        Partition to = MetadataService.partitionOf(metadata.newest(target), key);
        return from.group().equals(to.group()) && fits(source, target, encryption);
    }

    /** Whether the source's bytes can be those of the copy as they are stored. */
    boolean fits(SourceVersion source, Bucket target, CopyEncryption encryption) {
        return encryption.mayShare(source.version()) && hasLayoutOf(source.bucket(), target);
    }

    /** Whether the bytes in one bucket have the protection that another asks for. */
    boolean hasLayoutOf(Bucket source, Bucket target) {
        return writer.policyOf(source).equals(writer.policyOf(target))
                // The source may still have an earlier layout, and its conversion covers only its own bucket.
                && (!source.policyChange().converting() || source.id().equals(target.id()));
    }

    /** Locates a range. SOURCE_CHANGED if its bytes are gone; they outlast a version that is replaced or deleted. */
    ObjectReply find(SourceRange range) throws RefusedException, RequestException {
        SourceVersion source = range.source();
        DataRun.InlineRun inline = source.inline();
        ObjectReply found = inline == null
                ? runs.find(source.bucket(), source.version(), range.offset(), range.length())
                : new ObjectReply(
                        source.version(), range.offset(), range.length(), List.of(inline.cut((int) range.offset(), (int)
                                range.length())));
        reader.requireNotLost(found);
        return found;
    }

    /** See {@link SourceRuns}. */
    boolean isScattered(SourceVersion source, ObjectReply found) throws RefusedException, RequestException {
        return runs.isScattered(source.bucket(), found);
    }

    /**
     * The source's bytes, or a range of them, ready to be committed under a key.
     *
     * @param found the result of {@link #find}
     * @param shared at most the result of {@link #shares}. If a split has outdated it, the commit is refused with WRONG_PARTITION
     * @param digests is shown every byte, in order; null when nobody asks for them
     * @throws RefusedException SOURCE_CHANGED when the bytes are gone
     * @throws RequestException SlowDown when no volume takes the bytes; like every failure, it leaves nothing behind
     */
    StoredBody take(
            SourceVersion source,
            ObjectReply found,
            Target target,
            boolean shared,
            CopyEncryption encryption,
            @Nullable BodyDigests digests)
            throws RefusedException, RequestException, IOException {
        if (found.length() == 0) {
            return new StoredBody(0, new Payload.Inline(ByteBuffer.allocate(0)), () -> {});
        }
        if (!shared) {
            return copy(source, found, target, encryption, digests);
        }
        if (digests != null) {
            read(source, found, encryption, digests);
        }
        return new StoredBody(found.length(), shared(source, found.offset(), found.length()), () -> {});
    }

    /** Shows all bytes of the source to the digests. */
    void digest(SourceVersion source, CopyEncryption encryption, BodyDigests digests)
            throws RefusedException, RequestException, IOException {
        read(source, find(SourceRange.whole(source)), encryption, digests);
    }

    private Payload shared(SourceVersion source, long offset, long length) {
        String key = source.name().key();
        return new Payload.Shared(
                MetadataService.ref(
                        source.bucket(), MetadataService.partitionOf(metadata.newest(source.bucket()), key)),
                key,
                source.version().version(),
                offset,
                length);
    }

    private void read(SourceVersion source, ObjectReply found, CopyEncryption encryption, BodyDigests digests)
            throws RefusedException, RequestException, IOException {
        try (SourceBody body = reader.source(source.bucket(), source.name().key(), found, encryption.keys())) {
            for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
                digests.update(piece);
            }
        } catch (IOException e) {
            throw lost(source, found, e);
        }
    }

    private StoredBody copy(
            SourceVersion source,
            ObjectReply found,
            Target target,
            CopyEncryption encryption,
            @Nullable BodyDigests digests)
            throws RefusedException, RequestException, IOException {
        Check check = new Check(source, found);
        Consumer<ByteBuffer> watcher = piece -> {
            check.update(piece);
            if (digests != null) {
                digests.update(piece);
            }
        };
        try (SourceBody body = reader.source(source.bucket(), source.name().key(), found, encryption.keys())) {
            StoredBody stored = writer.write(
                    target.placed(),
                    target.key(),
                    body,
                    watcher,
                    encryption.chosen().sealer(),
                    target.compress());
            if (!check.holds()) {
                stored.close();
                throw new RequestException(RequestError.INTERNAL_ERROR);
            }
            return stored;
        } catch (IOException e) {
            throw lost(source, found, e);
        }
    }

    /** A checksum that the source has of all its bytes must be that of the copy's: nothing else watches over them on their way. */
    private static final class Check {
        private final SourceVersion source;
        private final @Nullable StoredChecksum expected;
        private final @Nullable Checksummer checksummer;

        Check(SourceVersion source, ObjectReply found) {
            StoredChecksum there = source.version().checksum();
            boolean fits = there != null
                    && there.type() == StoredChecksum.Type.FULL_OBJECT
                    && found.length() == source.version().size();
            this.source = source;
            this.expected = fits ? there : null;
            this.checksummer = expected == null ? null : expected.algorithm().newChecksummer();
        }

        void update(ByteBuffer piece) {
            if (checksummer != null) {
                checksummer.update(piece.duplicate());
            }
        }

        boolean holds() {
            if (expected == null || checksummer == null) {
                return true;
            }
            String value = expected.algorithm().encode(checksummer.digest());
            if (value.equals(expected.value())) {
                return true;
            }
            LOG.error(
                    "the bytes of {}/{} have the {} {}, not {}",
                    source.bucket().qualifiedName(),
                    source.name().key(),
                    expected.algorithm(),
                    value,
                    expected.value());
            return false;
        }
    }

    /** Why bytes can't be read: a version that was deleted long enough ago has none any more. */
    private IOException lost(SourceVersion source, ObjectReply found, IOException failure)
            throws RefusedException, RequestException {
        String key = source.name().key();
        VersionSelector exact = new VersionSelector.Exact(source.version().version());
        try {
            metadata.query(
                    source.bucket(),
                    key,
                    partition -> new ObjectQuery.GetObject(partition, key, exact, ByteSelection.NONE));
        } catch (RefusedException e) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }
        return new IOException(
                "can't copy " + found.length() + " bytes of " + source.bucket().qualifiedName() + "/"
                        + source.name().key(),
                failure);
    }
}
