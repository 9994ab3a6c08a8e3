package io.coffer.metaserver.consensus;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VersionId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand.PutObject;
import io.coffer.common.metadata.object.ObjectQuery.GetObject;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.metaserver.command.Failures;
import io.coffer.metaserver.command.Outcome;
import io.coffer.proto.metadata.CommandMessages.CommandBatch;
import io.coffer.proto.metadata.CommandMessages.Envelope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A state that is easy to look into: keys with ETags, kept in memory, written as a text file by a checkpoint and by nothing else. Beside it there
 * may be files that never change and that checkpoints share, as a database's tables.
 */
public final class TextState implements ReplicatedState {
    /** The ETag of a put that the state fails on, as a bug would. */
    static final String POISON = "poison";

    /** The ETag of a put that can't be applied, whoever tries. */
    static final String BAD = "bad";

    /** The ETag of a put that no disk has room for. */
    static final String VAST = "vast";

    /** A file beside the state's directory, while which is there the disk is full. */
    static final String FULL = "full";

    /** A file beside the state's directory, while which is there the disk doesn't answer. */
    static final String SLOW = "slow";

    /** A file beside {@link #SLOW}, which appears when an entry waits for the disk. */
    static final String STALLED = "stalled";

    /** A file beside the state's directory. A state that is opened while it is there verifies nothing, as in earlier releases. */
    public static final String UNVERIFIED = "unverified";

    /** Begins the names of the files that never change. */
    public static final String TABLE = "table-";

    private static final int TABLE_BYTES = 100_000;
    private static final String FILE = "state";

    public static final StateCheck CHECK = new StateCheck() {
        @Override
        public void verifyFile(String path) throws IOException {
            if (Path.of(path).getFileName().toString().startsWith(TABLE)) {
                byte[] table = Files.readAllBytes(Path.of(path));
                if (ByteBuffer.wrap(table).getInt(table.length - Integer.BYTES) != checksum(table)) {
                    throw new DamagedFileException(path, "wrong checksum");
                }
            }
        }

        @Override
        public void verifyStructure(String checkpoint) throws IOException {
            if (!Files.exists(Path.of(checkpoint, FILE))) {
                throw new DamagedFileException(checkpoint, "the state is missing");
            }
        }
    };

    static final StateCheck NO_CHECK = new StateCheck() {
        @Override
        public void verifyFile(String path) {}

        @Override
        public void verifyStructure(String checkpoint) {}
    };

    private final Path directory;
    private final Map<String, String> etags = new ConcurrentSkipListMap<>();
    private final AtomicInteger batches = new AtomicInteger();
    private volatile LogPosition applied = LogPosition.NONE;

    private TextState(Path directory) {
        this.directory = directory;
    }

    public static TextState open(GroupId group, String directory) throws IOException {
        TextState state = new TextState(Path.of(directory));
        Files.createDirectories(state.directory);
        Path file = state.directory.resolve(FILE);
        if (Files.exists(file)) {
            List<String> lines = Files.readAllLines(file);
            String[] position = lines.getFirst().split("_");
            state.applied = new LogPosition(Long.parseLong(position[0]), Long.parseLong(position[1]));
            for (String line : lines.subList(1, lines.size())) {
                String[] words = line.split(" ");
                state.etags.put(words[0], words[1]);
            }
        }
        return state;
    }

    /** Makes new states with so many tables. */
    public static ReplicatedState.Opener withTables(int count) {
        return (group, directory) -> {
            boolean isNew = !Files.exists(Path.of(directory));
            TextState state = open(group, directory);
            for (int i = 0; isNew && i < count; i++) {
                Files.write(state.directory.resolve(TABLE + i), table());
            }
            return state;
        };
    }

    /** Random bytes that end with their checksum. */
    public static byte[] table() {
        byte[] content = new byte[TABLE_BYTES];
        ThreadLocalRandom.current().nextBytes(content);
        ByteBuffer.wrap(content).putInt(TABLE_BYTES - Integer.BYTES, checksum(content));
        return content;
    }

    private static int checksum(byte[] table) {
        CRC32C sum = new CRC32C();
        sum.update(table, 0, table.length - Integer.BYTES);
        return (int) sum.getValue();
    }

    @Override
    public List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith(TABLE))
                    .map(Path::toString)
                    .toList();
        }
    }

    @Override
    public void verifyStructure() throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new DamagedFileException(directory.toString(), "it is missing");
        }
    }

    @Override
    public StateCheck check() {
        return Files.exists(directory.resolveSibling(UNVERIFIED)) ? NO_CHECK : CHECK;
    }

    @Override
    public LogPosition applied() {
        return applied;
    }

    @Override
    public synchronized List<Outcome> apply(LogPosition at, ByteBuffer batch) throws IOException {
        while (Files.exists(directory.resolveSibling(SLOW))) {
            Files.writeString(directory.resolveSibling(STALLED), "");
            LockSupport.parkNanos(1_000_000);
        }
        if (Files.exists(directory.resolveSibling(FULL))) {
            // As it comes out of RocksDB.
            throw new IOException("While appending to file: 000012.sst: No space left on device");
        }
        if (at.index() <= applied.index()) {
            throw new AssertionError("entry " + at + " applied again, after " + applied);
        }
        CommandBatch message = Messages.parse(CommandBatch.parser(), batch);
        List<Outcome> outcomes = new ArrayList<>();
        for (Envelope envelope : message.getEnvelopesList()) {
            PutObject put = (PutObject) MetadataCodec.decode(envelope.getCommand());
            if (put.etag().equals(POISON)) {
                throw new AssertionError("poisoned");
            }
            if (put.etag().equals(BAD)) {
                throw new IllegalStateException("a bad entry");
            }
            if (put.etag().isEmpty()) {
                outcomes.add(new Outcome.Refused(new RefusedException(Refusal.PRECONDITION_FAILED, put.key())));
            } else {
                etags.put(put.key(), put.etag());
                outcomes.add(new Outcome.Applied(new PutReply(new VersionId(at.index() + 1), false, 0)));
            }
        }
        batches.incrementAndGet();
        applied = at;
        return outcomes;
    }

    @Override
    public int version() {
        return KnownVersions.OWN.newest();
    }

    @Override
    public void skip(LogPosition at) {
        applied = at;
    }

    @Override
    public Failures failures() {
        return Failures.UNKNOWN;
    }

    int batches() {
        return batches.get();
    }

    @Override
    public <R extends Reply> Optional<R> answerFromMemory(Query<R> query) throws RefusedException {
        return Optional.of(answer(query));
    }

    @Override
    @SuppressWarnings("unchecked")
    public <R extends Reply> R answer(Query<R> query) throws RefusedException {
        GetObject get = (GetObject) query;
        String etag = etags.get(get.key());
        if (etag == null) {
            throw new RefusedException(Refusal.NO_SUCH_KEY);
        }
        ObjectVersion version = TestValues.objectVersion(
                get.key(),
                new VersionId(1),
                false,
                true,
                false,
                new AccountId("000000000001"),
                etag,
                0,
                0,
                0,
                null,
                ObjectAttributes.EMPTY);
        return (R) new ObjectReply(version, 0, 0, List.of());
    }

    @Override
    public long timeMillis() {
        return 0;
    }

    @Override
    public long unflushedBytes() {
        return etags.containsValue(VAST) ? 1L << 60 : 0;
    }

    @Override
    public synchronized void checkpoint(String target) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(applied.toString());
        etags.forEach((key, etag) -> lines.add(key + " " + etag));
        Files.write(directory.resolve(FILE), lines);
        Path copy = Files.createDirectories(Path.of(target));
        Files.write(copy.resolve(FILE), lines);
        try (DirectoryStream<Path> tables = Files.newDirectoryStream(directory, TABLE + "*")) {
            for (Path table : tables) {
                Files.createLink(copy.resolve(table.getFileName()), table);
            }
        }
    }

    @Override
    public void close() {}

    /** Creates a file of this name for each group in a server's directory, and returns the files. */
    @CanIgnoreReturnValue
    static List<Path> mark(Path directory, String name) throws IOException {
        List<Path> marks;
        try (Stream<Path> found = Files.list(directory.resolve(RaftNode.DIRECTORY))) {
            marks = found.map(group -> group.resolve(name)).toList();
        }
        for (Path mark : marks) {
            Files.createFile(mark);
        }
        return marks;
    }
}
