package io.coffer.common.chunk.remote;

import com.google.protobuf.ByteString;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.log.LogWriter;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.DiskId;
import io.coffer.common.io.NoSpaceException;
import io.coffer.proto.rpc.ChunkMessages.Backup;
import io.coffer.proto.rpc.ChunkMessages.BackupAnswer;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Gatherers;

/** The directory of one generation of the metadata backup on a data disk. See docs/internals/formats/disk-backup.md. Thread-safe. */
public final class RemoteBackupDisk implements BackupTarget, LogWriter.Target {
    /** Keeps a call with the longest names within its frame. */
    private static final int NAMES_PER_CALL = 1000;

    private final Caller caller;
    private final DiskId disk;
    private final long generation;
    private final String label;
    private final boolean uncached;

    /** Sends a request to the dataserver that has the disk now. */
    interface Caller {
        BackupAnswer call(Backup.Builder request) throws ChunkException;
    }

    RemoteBackupDisk(Caller caller, DiskId disk, long generation, String label, boolean uncached) {
        this.caller = caller;
        this.disk = disk;
        this.generation = generation;
        this.label = label;
        this.uncached = uncached;
    }

    /** The same directory, whose contents are read from the drive and not from the page cache. */
    public RemoteBackupDisk uncached() {
        return new RemoteBackupDisk(caller, disk, generation, label, true);
    }

    /** All generations on the disk, ascending. */
    public List<Long> generations() throws IOException {
        return call(Backup.Action.GENERATIONS, Backup.newBuilder()).getGenerationsList();
    }

    /** Destroys the backups of this generation, but keeps its seed file. */
    public void clear() throws IOException {
        drop(generation);
    }

    /** Destroys an earlier generation. */
    public void drop(long dropped) throws IOException {
        boolean more;
        do {
            more = call(Backup.Action.DROP, Backup.newBuilder().setDropped(dropped))
                    .getMore();
        } while (more);
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        send(Backup.Action.PUT, name, 0, content, true);
    }

    @Override
    public void append(String segment, long offset, byte[] bytes, boolean sync) throws IOException {
        send(Backup.Action.APPEND, segment, Math.toIntExact(offset), bytes, sync);
    }

    private void send(Backup.Action action, String name, int start, byte[] content, boolean ends) throws IOException {
        int offset = 0;
        do {
            int length = Math.min(FrameType.MAX_BODY_BYTES, content.length - offset);
            call(
                    action,
                    Backup.newBuilder()
                            .addNames(name)
                            .setOffset(start + offset)
                            .setPart(ByteString.copyFrom(content, offset, length))
                            .setLast(ends && offset + length == content.length));
            offset += length;
        } while (offset < content.length);
    }

    @Override
    public byte[] get(String name) throws IOException {
        ByteString content = ByteString.EMPTY;
        BackupAnswer answer;
        do {
            answer = part(name, content.size());
            content = content.concat(answer.getPart());
            if (content.size() > MAX_BYTES) {
                throw new DamagedException(name + " in " + this + " is longer than anything that was written");
            }
        } while (answer.getMore());
        return content.toByteArray();
    }

    private BackupAnswer part(String name, int offset) throws IOException {
        return call(
                Backup.Action.GET,
                Backup.newBuilder().addNames(name).setOffset(offset).setUncached(uncached));
    }

    @Override
    public InputStream open(String name) throws IOException {
        return new Parts(name, part(name, 0));
    }

    /** Reads a backup file from the dataserver, one part at a time. */
    private final class Parts extends InputStream {
        private final String name;
        private BackupAnswer answer;
        private InputStream bytes;
        private int fetched;

        Parts(String name, BackupAnswer first) {
            this.name = name;
            this.answer = first;
            this.bytes = first.getPart().newInput();
        }

        private InputStream current() throws IOException {
            if (bytes.available() == 0 && answer.getMore()) {
                fetched += answer.getPart().size();
                answer = part(name, fetched);
                bytes = answer.getPart().newInput();
            }
            return bytes;
        }

        @Override
        public int read() throws IOException {
            return current().read();
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            return current().read(into, offset, length);
        }
    }

    @Override
    public List<String> list(String directory) throws IOException {
        List<String> names = new ArrayList<>();
        BackupAnswer answer;
        do {
            answer = call(
                    Backup.Action.LIST,
                    Backup.newBuilder().addNames(directory).addNames(names.isEmpty() ? "" : names.getLast()));
            names.addAll(answer.getNamesList());
        } while (answer.getMore());
        return names;
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        for (List<String> some :
                names.stream().gather(Gatherers.windowFixed(NAMES_PER_CALL)).toList()) {
            call(Backup.Action.DELETE, Backup.newBuilder().addAllNames(some));
        }
    }

    private BackupAnswer call(Backup.Action action, Backup.Builder request) throws IOException {
        try {
            return caller.call(request.setAction(action)
                    .setDisk(IdCodec.encode(disk.value()))
                    .setGeneration(generation));
        } catch (ChunkException e) {
            String message = label + ": " + e.getMessage();
            throw switch (e.error()) {
                case NOT_FOUND -> new FileNotFoundException(message);
                case CORRUPT -> new DamagedException(message);
                case DISK_FULL -> new NoSpaceException(message);
                default -> new IOException(message, e);
            };
        }
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return label;
    }
}
