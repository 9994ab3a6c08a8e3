package io.coffer.gateway.core.header;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain Revisions revision} of the document that a write means to replace. Compare it inside the compare-and-set that makes the write.
 *
 * <p>It has a header of its own, because {@code If-Match} names an object's bytes in S3, and proxies rewrite entity tags.
 *
 * @param value null if the write replaces whatever is stored
 */
public record ExpectedRevision(@Nullable String value) {
    public static final String HEADER = "x-coffer-if-revision";

    public static final ExpectedRevision ANY = new ExpectedRevision(null);

    public static ExpectedRevision of(Headers headers) {
        return new ExpectedRevision(headers.first(HEADER));
    }

    public boolean isGiven() {
        return value != null;
    }

    public boolean matches(String stored) {
        return value == null || value.equals(stored);
    }

    /** PreconditionFailed if another revision is stored. */
    public void require(String stored) throws RequestException {
        if (!matches(stored)) {
            throw refusal();
        }
    }

    /** PreconditionFailed if the metadata have refused a write because this revision was replaced after it had been compared. */
    public void refuseIfStale(RefusedException refused) throws RequestException {
        if (isGiven() && refused.refusal() == Refusal.STALE_EPOCH) {
            throw refusal();
        }
    }

    public RequestException refusal() {
        String message = Revisions.NONE.equals(value)
                ? "Nothing was saved, because this exists already. Read it, and decide whether to replace it."
                : "Nothing was saved, because this has changed since it was read. Read it again, and repeat the change.";
        return new RequestException(RequestError.PRECONDITION_FAILED, message).with("Condition", HEADER);
    }
}
