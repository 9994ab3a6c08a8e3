package io.coffer.gateway.api.admin.delivery;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.access.auth.FolderAccess;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Disclosure;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.access.settings.Holder;
import io.coffer.gateway.access.work.Issuers;
import io.coffer.gateway.access.work.Need;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.IpRange;
import io.coffer.gateway.core.policy.Occasion;
import io.coffer.gateway.core.policy.Resource;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.delivery.link.Pass;
import io.coffer.gateway.store.kms.KeyStore;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks a caller's rights on a bucket. Operators and the administrators of its tenant manage it by their role. To read
 * objects, or to let others read them, takes S3's permission; only a full operator does without. Thread-safe.
 */
public final class Callers {
    private static final String READ = "s3:GetObject";
    private static final String LIST = "s3:ListBucket";

    private final AdminDependencies dependencies;
    private final KeyStore keys;
    private final AdminScopeCheck reach;
    private final NamedBuckets buckets;
    private final AccessCheck access;
    private final FolderAccess folders;

    public Callers(AdminDependencies dependencies, AdminScopeCheck reach, KeyStore keys, AccessCheck access) {
        this.dependencies = dependencies;
        this.keys = keys;
        this.reach = reach;
        this.buckets = new NamedBuckets(dependencies, reach);
        this.access = access;
        this.folders = new FolderAccess(access, dependencies.resources());
    }

    /** The caller of a request, at the bucket that its path names. NoSuchBucket. */
    Call of(AdminRequest request) throws RequestException {
        return at(request, buckets.visible(request));
    }

    /** The same for a caller who wants one object, which another tenant may have shared with it. */
    Call ofReader(AdminRequest request, String key, @Nullable String versionId) throws RequestException {
        return at(request, buckets.any(request)).reading(key, versionId);
    }

    /** The same for a caller who must be allowed to list a folder. AccessDenied. */
    public Call ofLister(AdminRequest request, String prefix) throws AdminException, RequestException {
        return at(request, buckets.any(request)).listing(prefix);
    }

    /** The caller of a download, which may name a view. The bucket may be hidden, so go on with {@link Call#reading} or {@link Call#listing}. */
    Call ofDownload(AdminRequest request) throws RequestException {
        return at(request, buckets.anyOrView(request));
    }

    private Call at(AdminRequest request, Bucket bucket) throws RequestException {
        return new Call(
                request,
                bucket,
                dependencies.profiles().show(new Holder.OfBucket(bucket)).switches());
    }

    /** One caller at one bucket. */
    public final class Call {
        private final AdminRequest request;
        private final Request signed;
        private final Bucket bucket;
        private final Switches switches;

        private Call(AdminRequest request, Bucket bucket, Switches switches) {
            this.request = request;
            this.signed = request.signed().with(switches);
            this.bucket = bucket;
            this.switches = switches;
        }

        public Bucket bucket() {
            return bucket;
        }

        Switches switches() {
            return switches;
        }

        /** The name under which the caller's links and keys are listed. */
        String arn() {
            return request.caller().identity().principal().arn();
        }

        /** The caller as its links and signing keys record it. */
        String asIssuer(Issuers issuers) throws RequestException {
            return issuers.record(signed, request.caller().identity());
        }

        boolean isOfOwner() {
            return request.caller().account().id().equals(bucket.owner());
        }

        boolean isFullOperator() {
            return request.scope() == Scope.CLUSTER && request.caller().operator() == OperatorRole.FULL;
        }

        /** Whether the caller's role covers the route, or its policies allow the action on a bucket of its own account. */
        boolean manages(String action) throws RequestException {
            if (request.scope() != Scope.ACCOUNT
                    && reach.owner(request, bucket.owner()).isPresent()) {
                return true;
            }
            Target target = new Target.BucketTarget(bucket.name());
            return isOfOwner() && access.ask(new AccessQuestion(signed, Set.of(action), target, bucket, null)) != null;
        }

        /** AccessDenied unless the caller {@link #manages} the bucket with the action of the route. */
        Call managing() throws AdminException, RequestException {
            String action = request.route().access().action();
            if (!manages(action)) {
                throw lacking(action + " on the bucket");
            }
            return this;
        }

        /** NoSuchBucket if the bucket is hidden from the caller, and does not share the object with it. */
        Call reading(String key, @Nullable String versionId) throws RequestException {
            if (NamedBuckets.isHidden(request, bucket) && reads(key, versionId) == null) {
                throw NamedBuckets.missing(request);
            }
            return this;
        }

        /** AccessDenied, or NoSuchBucket for a hidden bucket, unless the caller {@link #lists} the folder. */
        Call listing(String prefix) throws AdminException, RequestException {
            if (lists(prefix)) {
                return this;
            }
            if (NamedBuckets.isHidden(request, bucket)) {
                throw NamedBuckets.missing(request);
            }
            throw lacking(LIST + " on the folder");
        }

        /** Which version of an object the caller may read; null if none. */
        @Nullable
        Permit reads(String key, @Nullable String versionId) throws RequestException {
            if (isFullOperator() && !isOfOwner()) {
                return isDenied(READ, key) ? null : Permit.ANY;
            }
            return access.ask(new AccessQuestion(
                    signed, Set.of(READ), new Target.ObjectTarget(bucket.name(), key), bucket, versionId));
        }

        /** Whether the caller may list all keys under a prefix. Policies see the query of that listing, and not the request's own. */
        boolean lists(String prefix) throws RequestException {
            return lists(prefix, signed.peer(), signed.nowMillis());
        }

        private boolean lists(String prefix, ClientInfo peer, long millis) throws RequestException {
            Authentication who = new Authentication(signed.identity(), signed.payload(), signed.headers());
            Request listing = signed.withQuery(
                            new QueryParameters(List.of(new QueryParameters.Parameter("prefix", prefix))))
                    .authenticated(signed.id(), who, peer, millis)
                    .with(switches);
            if (isFullOperator() && !isOfOwner()) {
                return !isDenied(LIST, null);
            }
            Target target = new Target.BucketTarget(bucket.name());
            return access.ask(new AccessQuestion(listing, Set.of(LIST), target, bucket, null)) != null;
        }

        /** The caller's permissions to read the tags and metadata of objects. */
        public Disclosure disclosure() {
            if (!isFullOperator() || isOfOwner()) {
                return Disclosure.to(signed, bucket, access);
            }
            return new Disclosure(new Disclosure.Permissions() {
                @Override
                public boolean allowsAll(String action, String prefix) throws RequestException {
                    return folders.samples(signed, bucket, prefix).stream().noneMatch(key -> isDenied(action, key));
                }

                @Override
                public @Nullable Permit ask(String action, String key, @Nullable String versionId) {
                    return isDenied(action, key) ? null : Permit.ANY;
                }
            });
        }

        /** Whether the caller may read all that is or will be under a prefix. */
        boolean readsAll(String prefix) throws RequestException {
            if (isOfOwner()) {
                return folders.mayReadAll(signed, bucket, prefix);
            }
            if (!isFullOperator()) {
                return false;
            }
            for (String key : folders.samples(signed, bucket, prefix)) {
                if (isDenied(READ, key)) {
                    return false;
                }
            }
            return true;
        }

        /**
         * Whether the caller would still be let in where and when a link works, whatever object has the key by then. A caller who may open
         * the bucket to everybody is not held to that, because each use of the link is checked too.
         */
        boolean couldUse(Pass pass) throws RequestException {
            if (isFullOperator() && !isOfOwner()) {
                // The bucket's policy binds an operator's links, although not its downloads.
                Target target = new Target.ObjectTarget(
                        bucket.name(), pass.folder() ? pass.path() + Need.ANY_NAME : pass.path());
                return access.askUnlessDenied(new AccessQuestion(signed, Set.of(READ), target, bucket, null)) != null;
            }
            if (isFullOperator() || manages(DeliveryRoutes.MANAGE)) {
                return true;
            }
            Authentication who = new Authentication(signed.identity(), signed.payload(), signed.headers());
            List<Occasion> occasions = Occasion.samples(
                    pass.listing() ? Set.of(READ, LIST) : Set.of(READ),
                    signed.identity().rights(),
                    dependencies.resources().policy(bucket),
                    IpRange.parse(pass.address()).orElse(null),
                    signed.nowMillis(),
                    pass.expiresMillis() - 1);
            for (Occasion occasion : occasions) {
                ClientInfo peer = new ClientInfo(
                        new InetSocketAddress(occasion.address(), 0),
                        signed.peer().tls());
                Request use = signed.authenticated(signed.id(), who, peer, occasion.millis())
                        .with(switches);
                if (!(pass.folder()
                        ? folders.mayReadAll(use, bucket, pass.path())
                        : folders.mayReadWhateverIsAt(use, bucket, pass.path()))) {
                    return false;
                }
                if (pass.listing() && !lists(pass.path(), peer, occasion.millis())) {
                    return false;
                }
            }
            return !occasions.isEmpty();
        }

        /** An explicit deny in an operator's own policies applies in every account. */
        private boolean isDenied(String action, @Nullable String key) {
            Identity.Signed who = request.caller().identity();
            String arn = Resource.InS3.of(bucket, key, who.account().tenant()).arn();
            return Evaluator.evaluate(
                                    who.principal(),
                                    who.rights(),
                                    action,
                                    arn,
                                    request.caller().facts())
                            .outcome()
                    == Verdict.Outcome.EXPLICIT_DENY;
        }

        boolean mayKnowWhatIsMissing(String key) throws RequestException {
            return isFullOperator()
                    || access.mayKnowWhatIsMissing(new AccessQuestion(
                            signed, Set.of(READ), new Target.ObjectTarget(bucket.name(), key), bucket, null));
        }

        /** AccessDenied if the version is under SSE-KMS with a key that the caller may not decrypt with. */
        void requireKeyOf(ObjectVersion version) throws RequestException {
            Encryption encryption = version.attributes().encryption();
            if (encryption != null && encryption.method() == Encryption.Method.MANAGED_KEY && !isFullOperator()) {
                ObjectEncryption.requireDecrypt(signed, keys.kept(encryption.key()));
            }
        }

        /** Whether the caller may decrypt with every key that objects of the bucket can be under. */
        boolean decryptsAll() throws RequestException {
            for (MasterKey key : isFullOperator() ? List.<MasterKey>of() : keys.keys()) {
                if (key.serves(bucket.owner()) && !ObjectEncryption.mayDecrypt(signed, key)) {
                    return false;
                }
            }
            return true;
        }
    }

    static AdminException lacking(String permission) {
        return AdminException.denied("this takes " + permission + ", which this key is not allowed");
    }
}
