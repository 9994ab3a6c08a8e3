package io.coffer.gateway.api.admin.key;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.auth.FlatRights;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.request.PublicBlocks;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.KnownActions;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Resource;
import io.coffer.gateway.core.policy.Rights;
import io.coffer.gateway.core.policy.S3Actions;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells callers who they are, and why a request is allowed or refused. Thread-safe. */
public final class RightsOperations {
    private static final Pattern ACTION = Pattern.compile("([A-Za-z0-9-]{1,32}:)?[A-Za-z0-9]{1,128}");
    private static final Pattern WITH_SOURCE =
            Pattern.compile("(?i)(s3:)?(CopyObject|UploadPartCopy|RenameObject|ComposeObject)");
    private static final Set<String> LISTINGS = Set.of("s3:ListBucket", "s3:ListBucketVersions");
    private static final String PREFIX = "s3:prefix";
    private static final int MAX_RESOURCE = 2048;

    private final MetadataService metadata;
    private final Identities identities;
    private final ResourceFacts resources;
    private final Subjects subjects;
    private final DecidingPolicies deciding;
    private final AdminScopeCheck reach;
    private final Supplier<KnownActions> known;

    RightsOperations(AdminDependencies dependencies, AdminScopeCheck reach, Supplier<KnownActions> known) {
        this.metadata = dependencies.metadata();
        this.identities = dependencies.identities();
        this.resources = dependencies.resources();
        this.subjects = new Subjects(dependencies, reach);
        this.deciding = new DecidingPolicies(dependencies.identities());
        this.reach = reach;
        this.known = known;
    }

    /** The decision that a request would get. */
    public enum Decision {
        ALLOWED,
        EXPLICIT_DENY,
        IMPLICIT_DENY,
        /** The key, its user, its account or its tenant is refused before any policy is asked. */
        SIGNATURE_REFUSED
    }

    public record Explanation(
            Decision decision,
            String why,
            String principal,

            @Meaning("Of an operation's actions, the first that is not allowed, or else the last.")
            String action,

            String resource,
            @Meaning("The aspects that were not evaluated.") String note,

            @Meaning("The stored policies that decide, or that would have to allow the request.")
            List<DecidingPolicies.DecidingPolicy> policies) {}

    Sender whoami(AdminRequest request) {
        return Sender.of(request.caller().identity());
    }

    Explanation explain(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String asked = request.required("action").strip();
        List<String> actions = actions(asked);
        Map<String, List<String>> facts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        facts.putAll(request.caller().facts());
        request.texts("context").forEach((key, value) -> facts.put(key, List.of(value)));
        Resource resource = Resource.of(arn(request.required("resource")));
        if (resource instanceof Resource.InS3 inS3) {
            String folder = inS3.key();
            if (folder != null && LISTINGS.containsAll(actions)) {
                facts.putIfAbsent(PREFIX, List.of(folder));
            }
            resource = target(asked, actions.getFirst(), inS3);
        }
        if (actions.contains("s3:ListAllMyBuckets")) {
            resource = Resource.InS3.ALL_BUCKETS;
        }
        Subjects.Subject subject = subjects.of(request);
        String note = WITH_SOURCE.matcher(asked).matches() ? "The source needs its own permission." : "";
        Explanation answer = decide(request, subject, actions.getFirst(), resource, facts, note);
        for (String action : actions.subList(1, actions.size())) {
            if (answer.decision() == Decision.ALLOWED) {
                answer = decide(request, subject, action, resource, facts, note);
            }
        }
        return answer;
    }

    /** S3 decides an action on a bucket without any key, and an operation on objects for each key. */
    private Resource target(String asked, String action, Resource.InS3 typed) throws AdminException {
        S3Actions.Scope scope = S3Actions.scope(action);
        if (scope == S3Actions.Scope.OBJECT
                && typed.key() == null
                && !known.get().isAction(asked)) {
            throw AdminException.invalid(asked + " is decided for each object: give the resource as BUCKET/KEY");
        }
        return scope == S3Actions.Scope.BUCKET ? new Resource.InS3(typed.bucket(), null) : typed;
    }

    private Explanation decide(
            AdminRequest request,
            Subjects.Subject subject,
            String action,
            Resource typed,
            Map<String, List<String>> facts,
            String remark)
            throws RequestException {
        Principal who = subject.who();
        if (!subject.barred().isEmpty()) {
            return new Explanation(
                    Decision.SIGNATURE_REFUSED, subject.barred(), who.arn(), action, typed.arn(), "", List.of());
        }
        String tenant = subject.account().tenant();
        Bucket bucket = null;
        String note = remark;
        Resource resource = typed;
        if (typed instanceof Resource.InS3 inS3 && !inS3.bucket().equals("*")) {
            bucket = bucket(request, inS3.bucket(), tenant);
            resource = bucket == null ? resource : Resource.InS3.of(bucket, inS3.key(), tenant);
            note += bucket == null
                    ? " The caller reaches no such bucket, so only the policies of the principal were asked. The owner of another account's bucket has to allow the request too."
                    : " Access control lists and public-access blocks were not looked at.";
        }
        Verdict verdict = Evaluator.simulate(
                who,
                FlatRights.of(who, subject.rights(), identities.switches()),
                action,
                resource,
                facts,
                bucket == null ? null : resources.policy(bucket),
                bucket == null ? null : bucket.owner());
        String bucketName =
                bucket == null ? "" : bucket.nameIn(request.caller().account().tenant());
        if (verdict.isAllowed() && bucket != null && isKeptOut(who, bucket)) {
            String why = "the bucket's policy is public, so it lets no other account in: "
                    + resources.switches(bucket).explain(Switch.PUBLIC_ACCESS);
            return new Explanation(
                    Decision.IMPLICIT_DENY,
                    request.language().sentences(why),
                    who.arn(),
                    action,
                    typed.arn(),
                    "",
                    List.of(DecidingPolicies.ofBucket(bucketName)));
        }
        Decision decision = Decision.valueOf(verdict.outcome().name());
        if (decision == Decision.IMPLICIT_DENY && action.equals("s3:ListBucket") && !facts.containsKey(PREFIX)) {
            note += " This is about the whole bucket. To ask about a folder, give s3:prefix=FOLDER/ as context.";
        }
        Resource decided = resource;
        AccountId owner = bucket == null ? null : bucket.owner();
        return new Explanation(
                decision,
                request.language().sentences(verdict.why()),
                who.arn(),
                action,
                typed.arn(),
                request.language().sentences(note.strip()),
                deciding.of(
                        verdict,
                        subject,
                        bucketName,
                        policy -> Evaluator.simulate(
                                who, Rights.granted(List.of(policy)), action, decided, facts, null, owner)));
    }

    private boolean isKeptOut(Principal who, Bucket bucket) throws RequestException {
        BucketPolicy policy = resources.policy(bucket);
        return !bucket.owner().equals(who.account())
                && policy != null
                && policy.isPublic()
                && PublicBlocks.isDenied(resources.switches(bucket));
    }

    private List<String> actions(String typed) throws AdminException {
        if (!ACTION.matcher(typed).matches()) {
            throw AdminException.invalid("'action' must be one action without wildcards, such as s3:GetObject");
        }
        List<String> actions = known.get().meantBy(typed);
        // A wildcard would allow an unknown action, although the request that was meant may be denied.
        if (actions.isEmpty()) {
            throw AdminException.invalid(
                    "'%s' is neither an action nor an operation of S3; the nearest known action is %s"
                            .formatted(typed, known.get().nearest(typed)));
        }
        return actions;
    }

    private static String arn(String typed) throws AdminException {
        if (typed.length() > MAX_RESOURCE) {
            throw AdminException.invalid("'resource' has at most " + MAX_RESOURCE + " characters");
        }
        return typed.startsWith("arn:") || typed.equals("*")
                ? typed
                : Resource.S3_PREFIX + typed.replaceFirst("^(s3:)?/+", "");
    }

    /** The policy of a bucket that the caller does not reach must not be found out by trying values. */
    private @Nullable Bucket bucket(AdminRequest request, String name, String tenant) throws RequestException {
        Bucket bucket = metadata.findBucket(name, tenant).orElse(null);
        return bucket != null && reach.owner(request, bucket.owner()).isPresent() ? bucket : null;
    }
}
