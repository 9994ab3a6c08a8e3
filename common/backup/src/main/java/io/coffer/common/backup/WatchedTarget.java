package io.coffer.common.backup;

import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** Reports each read or deletion of pieces, so that the long expiry of large backups is not mistaken for a target that hangs. */
public record WatchedTarget(BackupTarget target, Runnable progress) implements BackupTarget {
    @Override
    public void put(String name, byte[] content) throws IOException {
        target.put(name, content);
    }

    @Override
    public byte[] get(String name) throws IOException {
        byte[] content = target.get(name);
        report(name);
        return content;
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return target.list(directory);
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        target.delete(names);
        names.forEach(this::report);
    }

    private void report(String name) {
        if (name.startsWith(SealedTarget.PIECES)) {
            progress.run();
        }
    }

    @Override
    public void keepReserve() throws IOException {
        target.keepReserve();
    }

    @Override
    public void useReserve() throws IOException {
        target.useReserve();
    }

    @Override
    public void removeLeftovers(String directory) throws IOException {
        target.removeLeftovers(directory);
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
