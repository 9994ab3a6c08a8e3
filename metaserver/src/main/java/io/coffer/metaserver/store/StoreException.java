package io.coffer.metaserver.store;

import io.coffer.common.io.DamagedFileException;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * The store can't be read or written: the disk failed or is full, or a file is damaged. In the last case the cause is a
 * {@link DamagedFileException}.
 */
public final class StoreException extends RuntimeException {
    /** RocksDB names the system call that has failed. */
    private static final String READ_CALL = "pread";

    public StoreException(String message, Throwable cause) {
        super(
                message,
                cause instanceof RocksDBException failure && isDamage(failure)
                        ? new DamagedFileException(
                                "a file of the metadata", String.valueOf(failure.getMessage()), failure)
                        : cause);
    }

    public StoreException(String message) {
        super(message);
    }

    private static boolean isDamage(RocksDBException failure) {
        Status status = failure.getStatus();
        return (status != null && status.getCode() == Status.Code.Corruption)
                || (String.valueOf(failure.getMessage()).contains(READ_CALL)
                        && DamagedFileException.isBadSector(failure));
    }
}
