package io.coffer.it;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.coffer.common.suite.LiveFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A chunk in a segment, for tests that damage it. Its content is encrypted, so tests recognise it by its length or its extent.
 *
 * @param data the position of its first byte in the segment
 */
public record StoredChunk(Path segment, UUID extent, long data, long length) {
    // The layout of a record is that of docs/internals/formats/segment.md.
    private static final int PAGE = 4096;
    private static final ByteBuffer CHUNK_RECORD = StandardCharsets.US_ASCII.encode("COFRRECD\0\1\1");
    private static final int EXTENT = 88;
    private static final int DATA_OFFSET = 108;
    private static final int DATA_LENGTH = 112;

    private static final int DESTROYED_BYTES = 16;

    /** The chunks in all segments below a directory, including deleted ones. */
    public static List<StoredChunk> below(Path directory) throws IOException {
        List<StoredChunk> chunks = new ArrayList<>();
        for (Path segment : segmentsBelow(directory)) {
            chunks.addAll(in(segment));
        }
        return chunks;
    }

    public static List<Path> segmentsBelow(Path directory) throws IOException {
        try (Stream<Path> files = LiveFiles.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".seg")).toList();
        }
    }

    /** The chunks of a segment; none if compaction has removed it. */
    public static List<StoredChunk> in(Path segment) throws IOException {
        List<StoredChunk> chunks = new ArrayList<>();
        try (FileChannel file = FileChannel.open(segment, READ)) {
            ByteBuffer header = ByteBuffer.allocate(DATA_LENGTH + Long.BYTES);
            for (long at = 0; file.read(header.clear(), at) == header.capacity(); at += PAGE) {
                if (header.slice(0, CHUNK_RECORD.remaining()).equals(CHUNK_RECORD)) {
                    UUID extent = new UUID(header.getLong(EXTENT), header.getLong(EXTENT + Long.BYTES));
                    chunks.add(new StoredChunk(
                            segment, extent, at + header.getInt(DATA_OFFSET), header.getLong(DATA_LENGTH)));
                }
            }
            return chunks;
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    /** The chunks below a directory whose extents are not among the earlier chunks. */
    public static List<StoredChunk> addedBelow(Path directory, List<StoredChunk> earlier) throws IOException {
        List<UUID> known = earlier.stream().map(StoredChunk::extent).toList();
        return below(directory).stream()
                .filter(chunk -> !known.contains(chunk.extent()))
                .toList();
    }

    /** Whether it has the length of an encrypted object of this size, which is a little longer than the object. */
    public boolean holds(long size) {
        return length >= size && length - size < PAGE;
    }

    /** Overwrites a few bytes from a position in the chunk on. Returns false if that was done before, or the segment is gone. */
    public boolean destroy(long position) throws IOException {
        try (FileChannel file = FileChannel.open(segment, READ, WRITE)) {
            ByteBuffer found = ByteBuffer.allocate(DESTROYED_BYTES);
            if (file.read(found, data + position) < DESTROYED_BYTES
                    || found.flip().equals(ByteBuffer.allocate(DESTROYED_BYTES))) {
                return false;
            }
            file.write(ByteBuffer.allocate(DESTROYED_BYTES), data + position);
            file.force(false);
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }
}
