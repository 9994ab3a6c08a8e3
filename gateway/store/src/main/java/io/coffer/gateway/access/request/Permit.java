package io.coffer.gateway.access.request;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import org.jspecify.annotations.Nullable;

/**
 * Records that a request is allowed, and for which version. A decision that depends on a version's ACL or tags does not apply to
 * another version that has replaced it meanwhile.
 */
public sealed interface Permit {
    /** A request that is overtaken by more new versions than this gets ServiceUnavailable. */
    int MAX_DECISIONS = 32;

    /** The permit of a decision that depends on no version, and so applies to all. */
    Permit ANY = new Any();

    /** The permit to learn only that no version exists. For ListBuckets, it means that each bucket needs a decision of its own. */
    Permit NOTHING = new Nothing();

    record Any() implements Permit {}

    record Only(VersionId version) implements Permit {}

    record Nothing() implements Permit {}

    /** ServiceUnavailable for a version that was not decided about: it came in between, and the decision is taken again. */
    default void check(ObjectVersion found) throws RequestException {
        boolean decided = switch (this) {
            case Any() -> true;
            case Only(VersionId version) -> version.equals(found.version());
            case Nothing() -> false;
        };
        if (!decided) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }

    /** The version that was decided about; null when any will do, or there was none. */
    default @Nullable VersionId version() {
        return this instanceof Only(VersionId version) ? version : null;
    }

    /** The version to change: the one that was decided about, if that matters. */
    default VersionSelector selector(VersionSelector asked) {
        return this instanceof Only(VersionId version) ? new VersionSelector.Exact(version) : asked;
    }
}
