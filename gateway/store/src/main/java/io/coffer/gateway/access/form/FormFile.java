package io.coffer.gateway.access.form;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.payload.ObjectBody;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The file of a form as a body to store. Its end is only reported when its size is one that is allowed, no other file follows, and the
 * whole form is well-formed. Used by one thread.
 */
final class FormFile implements ObjectBody {
    private final FormReader form;
    private final SizeRange sizes;
    private final long most;
    private long bytes;
    private boolean ended;

    /** @throws RequestException EntityTooLarge, when it is clear already */
    FormFile(FormReader form, SizeRange sizes) throws RequestException {
        this.form = form;
        this.sizes = sizes;
        this.most = form.mostContent();
        if (minLength() > sizes.max()) {
            throw tooLarge();
        }
        form.enterFile();
    }

    @Override
    public long length() {
        return Math.min(most, sizes.max());
    }

    /** The length of the form's remainder is unknown until the file ends. */
    @Override
    public boolean mayBeShorter() {
        return true;
    }

    @Override
    public long minLength() {
        return Math.max(0, most - FormReader.MAX_BYTES_BESIDE_FILE);
    }

    @Override
    public @Nullable ByteBuffer read() throws RequestException, IOException {
        if (ended) {
            return null;
        }
        ByteBuffer piece = form.content();
        if (piece == null) {
            end();
            ended = true;
            return null;
        }
        bytes += piece.remaining();
        if (bytes > sizes.max()) {
            throw tooLarge();
        }
        if (bytes > most) {
            // The rest of the body is too short for the form's closing boundary.
            throw FormErrors.malformed();
        }
        return piece;
    }

    private void end() throws RequestException, IOException {
        form.leaveFile();
        if (bytes < sizes.min()) {
            throw new RequestException(RequestError.ENTITY_TOO_SMALL)
                    .with("ProposedSize", Long.toString(bytes))
                    .with("MinSizeAllowed", Long.toString(sizes.min()));
        }
        for (PartHead part = form.nextPart(); part != null; part = form.nextPart()) {
            if (part.name().equalsIgnoreCase(FormFields.FILE)) {
                throw FormErrors.numberOfFiles(2);
            }
            form.skip();
        }
        form.finish();
    }

    /** The size is that of a form which ends behind its file, as nearly all do. */
    private RequestException tooLarge() {
        long proposed = Math.max(bytes, most - "\r\n".length());
        return new RequestException(RequestError.ENTITY_TOO_LARGE)
                .with("ProposedSize", Long.toString(proposed))
                .with("MaxSizeAllowed", Long.toString(sizes.max()));
    }
}
