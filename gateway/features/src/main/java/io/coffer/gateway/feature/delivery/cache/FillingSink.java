package io.coffer.gateway.feature.delivery.cache;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.CopyingSink;
import io.coffer.gateway.core.response.S3Response;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects a body in a buffer of exactly its length. */
final class FillingSink implements CopyingSink {
    private static final Logger LOG = LoggerFactory.getLogger(FillingSink.class);

    private final ByteBuffer target;

    private FillingSink(ByteBuffer target) {
        this.target = target;
    }

    /** InternalError unless the body fills the target. */
    static void fill(ByteBuffer target, S3Response.Body body) throws RequestException {
        try {
            body.writeTo(new FillingSink(target));
            if (target.hasRemaining()) {
                throw new IOException(target.remaining() + " bytes are missing");
            }
        } catch (IOException e) {
            if (e.getCause() instanceof RequestException refused) {
                throw refused;
            }
            LOG.error("an object cannot be read into the delivery cache: {}", e.getMessage());
            throw new RequestException(RequestError.INTERNAL_ERROR);
        }
    }

    @Override
    public void write(ByteBuffer bytes) {
        target.put(bytes.duplicate());
    }
}
