package io.coffer.common.backup;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A target whose writer is chosen elsewhere. Its leases stay in memory, so a successor need not wait for that of a crashed writer. The {@link
 * Withdrawals} keep the backups whole while two writers overlap. Thread-safe.
 */
public final class SoleWriterTarget implements BackupTarget {
    private static final String LEASES = Lease.DIRECTORY + '/';

    private final BackupTarget target;
    private final int pieceBytes;
    private final Map<String, byte[]> leases = new ConcurrentHashMap<>();

    public SoleWriterTarget(BackupTarget target, int pieceBytes) {
        this.target = target;
        this.pieceBytes = pieceBytes;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        if (name.startsWith(LEASES)) {
            leases.put(name, content);
        } else {
            target.put(name, content);
        }
    }

    @Override
    public byte[] get(String name) throws IOException {
        byte[] lease = leases.get(name);
        return lease == null ? target.get(name) : lease;
    }

    @Override
    public InputStream open(String name) throws IOException {
        return target.open(name);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return directory.equals(Lease.DIRECTORY)
                ? leases.keySet().stream()
                        .map(name -> name.substring(LEASES.length()))
                        .toList()
                : target.list(directory);
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        List<String> stored =
                names.stream().filter(name -> !name.startsWith(LEASES)).toList();
        names.forEach(leases::remove);
        target.delete(stored);
    }

    @Override
    public int pieceBytes() {
        return pieceBytes;
    }

    @Override
    public void close() throws IOException {
        target.close();
    }

    @Override
    public String toString() {
        return target.toString();
    }
}
