package io.coffer.gateway.api.s3.operation;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.object.SourceVersion;
import java.util.Optional;
import java.util.UUID;

/**
 * The version ids in the response to a copy, which may begin before the copy ends. The copy then keeps to them. An ordinary id is the time of the
 * commit, so the new version gets a random one, as if it came from another store. Thread-safe.
 */
public final class SlowCopy {
    private final boolean namesVersion;

    private SourceVersion source;
    private String versionId = "";
    private boolean announced;
    private boolean committing;

    /** @param namesVersion whether the copy makes a version whose id can be chosen */
    public SlowCopy(SourceVersion source, boolean namesVersion) {
        this.source = source;
        this.namesVersion = namesVersion;
    }

    /** Returns the headers with the ids; empty during a commit that chooses the id itself, for which the response must wait. */
    public synchronized Optional<Headers> announce() {
        if (committing && namesVersion) {
            return Optional.empty();
        }
        announced = true;
        Headers.Builder headers = new Headers.Builder();
        source.writeVersion(headers);
        if (namesVersion) {
            versionId = UUID.randomUUID().toString();
            headers.add(VersionIds.HEADER, versionId);
        }
        return Optional.of(headers.build());
    }

    /** Returns the id that was announced for the new version; empty for none. */
    public synchronized String beginCommit() {
        committing = true;
        return versionId;
    }

    /** Notes another attempt. If the response has named a different source, the copy fails with an error that makes clients repeat it. */
    public synchronized void restartFrom(SourceVersion next) throws RequestException {
        if (announced && !idOf(next).equals(idOf(source))) {
            throw new RequestException(
                    RequestError.INTERNAL_ERROR, "The source was deleted during the copy. Please try again.");
        }
        source = next;
        committing = false;
    }

    private static String idOf(SourceVersion source) {
        return VersionIds.text(source.version().version(), source.version().nullVersion());
    }
}
