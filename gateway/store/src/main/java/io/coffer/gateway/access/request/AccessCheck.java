package io.coffer.gateway.access.request;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.core.error.RequestException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a request is authorised. The pipeline asks about the request's target. Operations ask about resources that the
 * pipeline cannot see: the source of a copy, each key of a batch, changes named in a body, and a version's metadata.
 */
public interface AccessCheck {
    /** AccessDenied unless the request is allowed. */
    Permit require(AccessQuestion question) throws RequestException;

    /** The same for who goes on without it; null when it isn't allowed. */
    @Nullable
    Permit ask(AccessQuestion question) throws RequestException;

    /** The same for a request to a bucket that something other than a policy allows, such as an operator's role; null if a policy denies it. */
    @Nullable
    Permit askUnlessDenied(AccessQuestion question) throws RequestException;

    /** AccessDenied when no part of the request can be allowed, whatever it will turn out to act on. */
    Permit requirePossible(AccessQuestion question) throws RequestException;

    /** Whether policies allow the actions on every object that is or will be under a prefix, whatever its tags. */
    boolean allowsAll(Request request, Set<String> actions, Bucket bucket, String prefix) throws RequestException;

    /** AccessDenied if a policy denies the sender the deletion of the bucket, or of any object or version that it may have. */
    void requirePurgeNotDenied(Request request, Bucket bucket) throws RequestException;

    /** Whether object ACLs can keep objects of the bucket from the sender, who lacks the permission to disable them. */
    boolean isBoundByObjectAcls(Request request, Bucket bucket) throws RequestException;

    /** Whether who asks for what isn't there may be told so. */
    boolean mayKnowWhatIsMissing(AccessQuestion question) throws RequestException;
}
