package io.coffer.gateway.api.sftp;

import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.store.object.ResumableRead;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;

/** One handle of an open file, which it may share with other handles of its session. Used by one thread. */
final class FileHandle implements Handle {
    private final Login login;
    private final SessionMemory memory;
    private final OpenFile file;

    /** Null if the file is open only for reading. */
    private final OpenFile.@Nullable Mode mode;

    private @Nullable Download download;

    /** Whether its close must store the file, even if other handles still write it. */
    private boolean hasWritten;

    FileHandle(Login login, SessionMemory memory, OpenFile file, OpenFile.@Nullable Mode mode) {
        this.login = login;
        this.memory = memory;
        this.file = file;
        this.mode = mode;
    }

    OpenFile file() {
        return file;
    }

    boolean isWritable() {
        return mode != null;
    }

    boolean hasWritten() {
        return hasWritten;
    }

    void setWritten(boolean written) {
        hasWritten = written;
    }

    /** Each handle has its own download, because several readers are at different offsets. */
    byte[] readStored(FileEntry stored, long offset, int length) throws FileException {
        if (download == null || !download.isOf(file.path(), stored)) {
            endStream();
            ResumableRead read = new ResumableRead();
            S3Client s3 = login.running((request, operation) -> {
                request.notes().isPartOf(read);
                return operation.run();
            });
            download = new Download(s3, file.path(), stored, memory);
        }
        return download.read(offset, length);
    }

    void endStream() {
        if (download != null) {
            download.discard();
        }
    }

    OpenFile.Mode beginWrite() throws FileException {
        if (mode == null) {
            throw new FileException(Reason.DENIED, "The file is open only for reading.");
        }
        hasWritten = true;
        return mode;
    }

    @Override
    public FileEntry describe() {
        return file.describeToClient();
    }

    @Override
    public void discard() {
        endStream();
    }
}
