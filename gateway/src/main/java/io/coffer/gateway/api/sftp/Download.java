package io.coffer.gateway.api.sftp;

import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Reads one version of a file at any offset. Clients ask slightly out of order, so the latest bytes of one long GET are kept. Used by one thread. */
final class Download implements SftpFiles.Handle {
    private static final int WINDOW_BYTES = 2 << 20;

    private final S3Client s3;
    private final SftpPath path;
    private final FileEntry file;
    private @Nullable ResponseInputStream<GetObjectResponse> stream;

    /** A ring with the bytes from {@link #start} up to {@link #end}. */
    private byte[] window = new byte[0];

    private long start;
    private long end;

    Download(S3Client s3, SftpPath path, FileEntry file) {
        this.s3 = s3;
        this.path = path;
        this.file = file;
    }

    /** The result is shorter only at the end of the file. */
    byte[] read(long offset, int length) throws FileException {
        byte[] bytes = new byte[Math.clamp(file.size() - offset, 0, length)];
        if (bytes.length == 0) {
            return bytes;
        }
        try {
            fill(offset, bytes.length);
        } catch (FileException e) {
            throw e;
        } catch (IOException paused) {
            // A response ends if the client pauses for long.
            discard();
            try {
                fill(offset, bytes.length);
            } catch (IOException e) {
                throw e instanceof FileException known
                        ? known
                        : new FileException(Reason.FAILED, "The file cannot be read now.");
            }
        }
        int at = (int) (offset % window.length);
        int first = Math.min(bytes.length, window.length - at);
        System.arraycopy(window, at, bytes, 0, first);
        System.arraycopy(window, 0, bytes, first, bytes.length - first);
        return bytes;
    }

    private void fill(long offset, int length) throws IOException {
        if (stream == null || offset < start || offset > end + WINDOW_BYTES) {
            discard();
            long from = offset < WINDOW_BYTES ? 0 : offset;
            stream = FileException.translate(() -> s3.getObject(object -> object.bucket(path.bucket())
                    .key(path.key())
                    .ifMatch(file.etag())
                    .range("bytes=" + from + "-")));
            window = new byte[(int) Math.min(file.size(), WINDOW_BYTES)];
            start = from;
            end = from;
        }
        while (end < offset + length) {
            int at = (int) (end % window.length);
            int count = stream.read(window, at, (int) Math.min(window.length - at, offset + length - end));
            if (count < 0) {
                throw new IOException("the response is too short");
            }
            end += count;
            start = Math.max(start, end - window.length);
        }
    }

    @Override
    public FileEntry describe() {
        return file;
    }

    @Override
    public void discard() {
        if (stream != null) {
            stream.abort();
            stream = null;
            window = new byte[0];
        }
    }
}
