package io.coffer.gateway.s3.operation.object;

import io.coffer.gateway.error.RequestError;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.header.Keys;
import io.coffer.gateway.header.VersionIds;
import io.coffer.gateway.request.Request;
import io.coffer.gateway.s3.operation.Limits;

/** What a write must not be: a key or body that is too long, a key that leads out of the bucket, or half of an UploadPart. */
final class PlainWrites {
    private PlainWrites() {}

    static void check(Request request) throws RequestException {
        Keys.checkNew(request.key());
        VersionIds.refuse(request.query().first(VersionIds.PARAMETER));
        for (String parameter : new String[] {"uploadId", "partNumber"}) {
            if (request.query().contains(parameter)) {
                throw new RequestException(
                                RequestError.INVALID_ARGUMENT,
                                "This operation does not accept one of uploadId and partNumber without the other")
                        .with("ArgumentName", parameter)
                        .with("ArgumentValue", String.valueOf(request.query().first(parameter)));
            }
        }
    }

    static void checkSize(long length) throws RequestException {
        if (length > Limits.MAX_PUT_BYTES) {
            throw new RequestException(RequestError.ENTITY_TOO_LARGE)
                    .with("ProposedSize", Long.toString(length))
                    .with("MaxSizeAllowed", Long.toString(Limits.MAX_PUT_BYTES));
        }
    }
}
