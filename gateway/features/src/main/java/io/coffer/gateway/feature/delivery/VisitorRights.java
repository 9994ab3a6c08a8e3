package io.coffer.gateway.feature.delivery;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.payload.PayloadCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Asks the authorizer about one visit, as about an S3 request with the same address, referrer and user agent. Used by the request's thread. */
public final class VisitorRights {
    private static final Set<String> READ = Set.of("s3:GetObject");
    private static final Set<String> LIST = Set.of("s3:ListBucket");

    /** Policies see a link as a presigned URL. */
    private static final QueryParameters.Parameter PRESIGNED =
            new QueryParameters.Parameter("X-Amz-Algorithm", "AWS4-HMAC-SHA256");

    private final AccessCheck access;
    private final Visit visit;
    private final Bucket bucket;
    private final Switches switches;
    private final Identity identity;

    /** Whether only a denial stops the visitor, who needs no policy that allows it. */
    private final boolean granted;

    private VisitorRights(
            AccessCheck access, Visit visit, Bucket bucket, Switches switches, Identity identity, boolean granted) {
        this.access = access;
        this.visit = visit;
        this.bucket = bucket;
        this.switches = switches;
        this.identity = identity;
        this.granted = granted;
    }

    /** A visitor without a link. If the bucket's delivery policy is public, that stands for a grant to everybody. */
    public static VisitorRights anonymous(
            AccessCheck access, Visit visit, Bucket bucket, Switches switches, boolean isPublic) {
        return new VisitorRights(access, visit, bucket, switches, Identity.ANONYMOUS, isPublic);
    }

    /** The holder of a link, who acts as its creator. A full operator needs no grant in another account. */
    public static VisitorRights ofLink(
            AccessCheck access, Visit visit, Bucket bucket, Switches switches, Identity.Signed creator) {
        boolean byRole = isOperator(creator) && !creator.accountId().equals(bucket.owner());
        return new VisitorRights(access, visit, bucket, switches, creator, byRole);
    }

    private static boolean isOperator(Identity who) {
        return who instanceof Identity.Signed signed && signed.standing().operator() == OperatorRole.FULL;
    }

    /** The check that the version at a key still has to pass; null if the visitor may not read the key. */
    public Terms.@Nullable Check mayRead(String key) throws RequestException {
        Permit permit = ask(reading(key));
        if (permit == null) {
            return null;
        }
        return version -> {
            if (!permit.equals(Permit.ANY) && !version.version().equals(permit.version())) {
                Permit again = ask(reading(key));
                if (again == null) {
                    throw new RequestException(RequestError.ACCESS_DENIED);
                }
                again.check(version);
            }
        };
    }

    public boolean mayList(String prefix) throws RequestException {
        Request request = request(new QueryParameters.Parameter("prefix", prefix));
        return ask(new AccessQuestion(request, LIST, new Target.BucketTarget(bucket.name()), bucket, null)) != null;
    }

    boolean mayDecrypt(MasterKey key) {
        return isOperator(identity) || ObjectEncryption.mayDecrypt(request(), key);
    }

    public AccessQuestion reading(String key) {
        return new AccessQuestion(request(), READ, new Target.ObjectTarget(bucket.name(), key), bucket, null);
    }

    private @Nullable Permit ask(AccessQuestion question) throws RequestException {
        return granted ? access.askUnlessDenied(question) : access.ask(question);
    }

    private Request request(QueryParameters.Parameter... parameters) {
        List<QueryParameters.Parameter> query = new ArrayList<>(List.of(parameters));
        if (identity instanceof Identity.Signed) {
            query.add(PRESIGNED);
        }
        Headers sent = visit.head().headers();
        Headers told = new Headers.Builder()
                .addIfPresent("Referer", sent.first("Referer"))
                .addIfPresent("User-Agent", sent.first("User-Agent"))
                .build();
        return new Request("GET", "/", "/", new QueryParameters(query), told, bucket.name())
                .authenticated(
                        visit.id(),
                        new Authentication(identity, PayloadCheck.UNSIGNED, told),
                        visit.peer(),
                        visit.nowMillis())
                .with(switches);
    }
}
