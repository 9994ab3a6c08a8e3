package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectQuery.GetObject;
import io.coffer.common.metadata.object.ObjectQuery.ReadRuns;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.RunsReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentReader;
import io.coffer.metaserver.state.content.PartLayout;
import io.coffer.metaserver.state.content.RestoredCopies;
import io.coffer.metaserver.state.content.Retired;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers the queries that read one version. */
public final class ObjectQueries {
    /** Runs and inline bytes in one answer: a message has room for them. */
    private static final ContentReader.Bounds BOUNDS =
            new ContentReader.Bounds(StateLimits.MAX_RUNS, 2L * StateLimits.MAX_INLINE_BYTES);

    private ObjectQueries() {}

    /**
     * Bytes of an object, inside its size.
     *
     * @param part the number of the upload's part that they are; 0 for none
     */
    private record Bytes(long offset, long length, int part) {
        Bytes(long offset, long length) {
            this(offset, length, 0);
        }

        static Bytes of(long offset, long length, long size) throws RefusedException {
            if (offset < 0 || length < 0) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "bytes " + offset + "+" + length);
            }
            long start = Math.min(offset, size);
            return new Bytes(start, Math.min(length, size - start));
        }

        long window() {
            return Math.min(length, ObjectQuery.MAX_WINDOW);
        }
    }

    public static Reply get(Reader reader, GetObject q) throws RefusedException {
        VersionReader.Found found = find(reader, q.partition(), q.key(), q.version());
        StoredVersion version = found.version();
        Bytes bytes = version.deleteMarker() ? new Bytes(0, 0) : resolve(reader, version, q.selection());
        return new ObjectReply(
                version.toObjectVersion(q.key(), found.latest()),
                bytes.offset(),
                bytes.length(),
                version.provenance().absent() ? List.of() : runs(reader, version.content(), bytes, q.skipCopies()),
                bytes.part());
    }

    /** The runs of the window as far as one answer goes; at least one, unless the window is empty. */
    private static List<DataRun> runs(Reader reader, Content content, Bytes bytes, boolean skipCopies) {
        List<DataRun> runs = ContentReader.read(reader, content, bytes.offset(), bytes.window(), BOUNDS);
        if (!skipCopies) {
            runs.replaceAll(run -> RestoredCopies.resolve(reader, run));
        }
        return runs;
    }

    /** @throws RefusedException NO_SUCH_KEY, NO_SUCH_VERSION, or what {@link Partitions} says */
    public static VersionReader.Found find(Reader reader, PartitionRef ref, String key, VersionSelector selector)
            throws RefusedException {
        StoredPartition partition = Partitions.holding(Partitions.requireReadable(reader, ref), key);
        VersionReader.Found found = ref.isPast()
                ? new PastVersions(reader, partition.bucket(), Keys.utf8(key), ref.momentMicros()).find(selector)
                : new VersionReader(reader, partition.bucket(), Keys.utf8(key)).find(selector);
        if (found == null) {
            throw missing(selector);
        }
        return found;
    }

    public static RefusedException missing(VersionSelector selector) {
        return new RefusedException(
                selector instanceof VersionSelector.Latest ? Refusal.NO_SUCH_KEY : Refusal.NO_SUCH_VERSION);
    }

    private static Bytes resolve(Reader reader, StoredVersion version, ByteSelection selection)
            throws RefusedException {
        long size = version.size();
        return switch (selection) {
            case ByteSelection.None() -> new Bytes(0, 0);
            case ByteSelection.Range(long offset, long length) -> Bytes.of(offset, length, size);
            case ByteSelection.Suffix(long length) -> {
                if (length < 0) {
                    throw new RefusedException(Refusal.INVALID_ARGUMENT, "the last " + length + " bytes");
                }
                long taken = Math.min(length, size);
                yield new Bytes(size - taken, taken);
            }
            case ByteSelection.Part(int number) -> part(reader, version, number);
        };
    }

    private static Bytes part(Reader reader, StoredVersion version, int number) throws RefusedException {
        if (version.parts() > 0 && version.content() instanceof Content.Assembly assembly) {
            PartLayout.Placed part = ContentReader.assembly(reader, assembly.upload())
                    .layout()
                    .byPlace(number)
                    .orElseThrow(() -> new RefusedException(Refusal.NO_SUCH_PART));
            return new Bytes(part.offset(), part.size(), part.number());
        }
        if (number != 1) {
            throw new RefusedException(Refusal.NO_SUCH_PART);
        }
        return new Bytes(0, version.size());
    }

    public static Reply readRuns(Reader reader, ReadRuns q) throws RefusedException {
        Content content = content(reader, q);
        if (content == null) {
            throw new RefusedException(Refusal.NO_SUCH_KEY);
        }
        return readRuns(reader, content, q.offset(), q.length(), q.skipCopies());
    }

    /** The runs of a range of any content, cut at its end, as far as one answer goes. */
    public static RunsReply readRuns(Reader reader, Content content, long offset, long length, boolean skipCopies)
            throws RefusedException {
        Bytes bytes = Bytes.of(offset, length, ContentReader.length(reader, content));
        return new RunsReply(runs(reader, content, bytes, skipCopies));
    }

    /** Returns the content of a version that exists or was recently deleted, even if its partition was deleted too. */
    private static @Nullable Content content(Reader reader, ReadRuns q) throws RefusedException {
        StoredPartition partition = Partitions.find(reader, q.partition());
        long sequence = q.version().sequence();
        if (q.partition().isPast()) {
            Histories.requireMoment(reader, partition, q.partition().momentMicros());
            StoredVersion past = new PastVersions(
                            reader,
                            partition.bucket(),
                            Keys.utf8(q.key()),
                            q.partition().momentMicros())
                    .find(sequence);
            return past == null ? null : past.content();
        }
        VersionReader versions = new VersionReader(reader, partition.bucket(), Keys.utf8(q.key()));
        StoredVersion current = versions.current();
        if (current != null && current.sequence() == sequence) {
            return current.content();
        }
        StoredVersion other = reader.get(ObjectRows.VERSIONS, versions.versionRow(sequence));
        if (other != null) {
            return other.content();
        }
        if (Histories.find(reader, partition.bucket()) != null) {
            List<StoredVersion> kept = reader.all(HistoryRows.KEPT, HistoryRows.kept(versions.versionRow(sequence)));
            if (!kept.isEmpty()) {
                return kept.getLast().content();
            }
        }
        Retired retired = Retired.find(reader, partition.bucket(), q.key(), sequence);
        return retired != null ? retired.content() : null;
    }
}
