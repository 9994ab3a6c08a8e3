package io.coffer.gateway.feature.accesslog;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.AccessControlList.Grantee;
import io.coffer.common.metadata.bucket.AccessControlList.Permission;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.auth.ServiceWrite;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.access.work.Author;
import io.coffer.gateway.access.work.Need;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.acl.NamedGrant;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.xml.AccessControlPolicy;
import io.coffer.gateway.core.xml.BucketLoggingStatus;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides which buckets take whose access logs. A target belongs to the account and the region of the source, and its policy does not deny
 * the logging service. Besides, either the person who switches logging on may write the log's objects, or the target invites logs in one of
 * Amazon's two ways. Thread-safe.
 */
final class LogTargets {
    private static final String SERVICE = "logging.s3.amazonaws.com";
    private static final String PUT = "s3:PutObject";
    private static final String MISSING = "The target bucket for logging does not exist";

    private final MetadataService metadata;
    private final BucketDocuments documents;
    private final ResourceFacts facts;
    private final AccessCheck access;
    private final WorkRights rights;
    private final AccessLists lists;
    private final SwitchSource switches;

    LogTargets(AccessLogs.Dependencies dependencies) {
        this.metadata = dependencies.metadata();
        this.documents = dependencies.documents();
        this.facts = dependencies.facts();
        this.access = dependencies.access();
        this.rights = dependencies.rights();
        this.lists = dependencies.lists();
        this.switches = dependencies.profiles();
    }

    /** Null if the bucket has no logging. */
    BucketLoggingStatus.@Nullable Stored stored(Bucket bucket) throws RequestException {
        return documents.find(
                bucket, DocumentKind.LOGGING, BucketLoggingStatus.Stored.class, BucketLoggingStatus.Stored::parse);
    }

    /** Checks what a client asks for, and returns what is to be stored. */
    BucketLoggingStatus.Stored accept(Bucket source, BucketLoggingStatus asked, Request request)
            throws RequestException {
        Bucket target = find(asked.targetBucket(), request.tenant());
        if (!target.owner().equals(source.owner())) {
            if (!target.tenant().isEmpty() && !target.tenant().equals(request.tenant())) {
                throw refusal(asked.targetBucket(), MISSING);
            }
            throw refusal(
                    asked.targetBucket(),
                    "The owner for the bucket to be logged and the target bucket must be the same.");
        }
        if (!target.region().equals(source.region())) {
            throw new RequestException(RequestError.CROSS_LOCATION_LOGGING)
                    .with("SourceBucketLocation", source.region())
                    .with("TargetBucketLocation", target.region());
        }
        String owner = lists.canonicalOwner(source, request);
        BucketLoggingStatus status = asked.withGrants(grants(asked, target, owner));
        LogRoute route = LogRoute.of(
                source, new BucketLoggingStatus.Stored(status, target.qualifiedName(), target.id(), owner, false, ""));
        String key = route.key(TimeUnit.MILLISECONDS.toDays(request.nowMillis()), request.nowMillis(), 0);
        Request toTarget = request.with(switches.ofBucket(target));
        Keys.checkNew(key, toTarget.switches().get(Switch.KEY_NAMING));
        boolean invited = invites(target, route, key, request.nowMillis());
        Set<String> actions = status.grants().isEmpty() ? Set.of(PUT) : Set.of(PUT, "s3:PutObjectAcl");
        boolean mayWrite = access.ask(new AccessQuestion(
                        toTarget, actions, new Target.ObjectTarget(target.name(), key), target, null))
                != null;
        boolean ofOwner = source.owner().equals(request.identity().principal().account());
        if (!mayWrite && !(invited && ofOwner && status.grants().isEmpty())) {
            throw refusal(
                    asked.targetBucket(),
                    "You may not write under the target prefix yourself (" + String.join(", ", new TreeSet<>(actions))
                            + "). Without that, only the bucket's own account can switch logging on, without target grants, and the"
                            + " target bucket must allow s3:PutObject to the service logging.s3.amazonaws.com in its policy or give"
                            + " the log-delivery group WRITE permission.");
        }
        return new BucketLoggingStatus.Stored(
                status,
                target.qualifiedName(),
                target.id(),
                owner,
                !mayWrite,
                Author.encode(Author.of(request, metadata)));
    }

    /** The grants with each grantee named by its canonical id or its group. */
    private List<NamedGrant> grants(BucketLoggingStatus asked, Bucket target, String owner) throws RequestException {
        if (asked.grants().isEmpty()) {
            return List.of();
        }
        if (!countsGrants(target)) {
            throw RequestException.invalidArgument(
                    "Target grants not allowed for bucket owner enforced buckets", "TargetGrants", null);
        }
        return lists.ofLogObjects(target, asked.grants(), owner).grants().stream()
                .map(NamedGrant::of)
                .toList();
    }

    /**
     * The bucket that takes an object of a log now. A bucket that was made in the place of the target takes it only if it has the same owner
     * and invites it.
     *
     * @throws RequestException InvalidTargetBucketForLogging if there is none, or if a log that is no longer configured lacks a right. A
     *     {@link WorkStop} or another error means that the lines must wait
     */
    Bucket require(LogRoute route, String key, long nowMillis) throws RequestException {
        String name = route.status().targetBucket();
        Bucket target = find(route.logging().target(), "");
        if (!target.owner().equals(route.owner())) {
            throw refusal(name, "The target bucket belongs to another account now.");
        }
        if (!target.id().equals(route.logging().targetId()) && !invites(target, route, key, nowMillis)) {
            throw refusal(
                    name, "The target bucket was deleted and made again, and the new one does not invite access logs.");
        }
        Bucket source = sourceOf(route, target);
        BucketLoggingStatus.Stored present = source == null ? null : stored(source);
        boolean wanted = present != null
                && present.targetId().equals(route.logging().targetId())
                && present.status().equals(route.status());
        // The present author answers for older lines too, so that a takeover releases them.
        BucketLoggingStatus.Stored logging = present != null && wanted ? present : route.logging();
        List<Need> needs = new ArrayList<>();
        if (source != null) {
            needs.add(new Need.Configuration(source, "s3:PutBucketLogging"));
        }
        needs.add(new Need.Delivery(serviceWrite(route), target, key, isGranted(target), logging.byInvitation()));
        if (!route.status().grants().isEmpty()
                && countsGrants(target)
                && !logging.author().isEmpty()) {
            needs.add(new Need.Write(target, "s3:PutObjectAcl", key, Map.of()));
        }
        try {
            rights.require(route.owner(), Author.decode(logging.author()), needs);
        } catch (RequestException e) {
            throw wanted ? e : refusal(name, WorkStop.reasonOf(e));
        }
        return target;
    }

    /** The same for an object that would begin now. */
    @CanIgnoreReturnValue
    Bucket require(LogRoute route, long nowMillis) throws RequestException {
        return require(route, route.key(TimeUnit.MILLISECONDS.toDays(nowMillis), nowMillis, 0), nowMillis);
    }

    /** Whether the profile of a bucket lets its requests be recorded. */
    boolean isOffered(Bucket source) throws RequestException {
        return switches.ofBucket(source).get(Switch.LOGGING);
    }

    /** Null if it is deleted. It has the tenant of its target. */
    private @Nullable Bucket sourceOf(LogRoute route, Bucket target) throws RequestException {
        return metadata.findBucket(route.source(), target.tenant())
                .filter(source -> source.owner().equals(route.owner()))
                .orElse(null);
    }

    /** The access control list of an object of the log; null where only its owner has any rights. */
    @Nullable
    AccessControlList listOf(LogRoute route, Bucket target) throws RequestException {
        List<NamedGrant> grants = route.status().grants();
        if (grants.isEmpty() || !countsGrants(target)) {
            return null;
        }
        List<AccessControlList.Grant> all = new ArrayList<>();
        all.add(new AccessControlList.Grant(new Grantee.User(route.logging().sourceOwner()), Permission.FULL_CONTROL));
        for (NamedGrant grant : grants) {
            all.add(new AccessControlList.Grant(AccessControlPolicy.grantee(grant.grantee()), grant.permission()));
        }
        return new AccessControlList(all);
    }

    /** Whether the target's policy or grants allow the logging service to write the key. Refuses if its policy denies that. */
    private boolean invites(Bucket target, LogRoute route, String key, long nowMillis) throws RequestException {
        Verdict verdict = serviceWrite(route).verdict(facts, target, key, nowMillis);
        if (verdict.outcome() == Verdict.Outcome.EXPLICIT_DENY) {
            throw refusal(
                    route.status().targetBucket(),
                    "The policy of the target bucket denies s3:PutObject to the service logging.s3.amazonaws.com in "
                            + verdict.statements().getFirst().statement() + ".");
        }
        return verdict.isAllowed() || isGranted(target);
    }

    private static ServiceWrite serviceWrite(LogRoute route) {
        return new ServiceWrite(SERVICE, route.source(), route.owner(), Map.of());
    }

    private boolean isGranted(Bucket target) throws RequestException {
        AccessControlList acl = countsGrants(target) ? facts.acl(target) : null;
        return acl != null
                && acl.grants().stream()
                        .anyMatch(grant -> grant.grantee() instanceof Grantee.LogDelivery
                                && grant.permission().includes(Permission.WRITE));
    }

    private boolean countsGrants(Bucket target) throws RequestException {
        return AccessLists.aclsApply(target, switches.ofBucket(target));
    }

    private Bucket find(String name, String tenant) throws RequestException {
        return metadata.findBucket(name, tenant).orElseThrow(() -> refusal(name, MISSING));
    }

    private static RequestException refusal(String target, String why) {
        return new RequestException(RequestError.INVALID_TARGET_BUCKET_FOR_LOGGING, why).with("TargetBucket", target);
    }
}
