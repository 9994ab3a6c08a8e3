package io.coffer.gateway.api.admin.key;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.FlatRights;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.key.OwnedKey;
import io.coffer.gateway.access.request.PublicBlocks;
import io.coffer.gateway.access.rights.Holders;
import io.coffer.gateway.api.admin.identity.NamedEntities;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Resource;
import io.coffer.gateway.core.policy.Rights;
import io.coffer.gateway.core.policy.S3Actions;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells callers who they are, and why a request is allowed or refused. Thread-safe. */
final class RightsOperations {
    private static final Pattern ACTION = Pattern.compile("([A-Za-z0-9-]{1,32}:)?[A-Za-z0-9]{1,128}");
    private static final int MAX_RESOURCE = 2048;

    private final MetadataService metadata;
    private final Identities identities;
    private final ResourceFacts resources;
    private final NamedKeys keys;
    private final NamedEntities named;
    private final AdminScopeCheck reach;
    private final InstantSource clock;

    RightsOperations(AdminParts parts, AdminScopeCheck reach) {
        this.metadata = parts.metadata();
        this.identities = parts.identities();
        this.resources = parts.resources();
        this.keys = new NamedKeys(parts, reach);
        this.named = new NamedEntities(parts, reach);
        this.reach = reach;
        this.clock = parts.clock();
    }

    /** The decision that a request would get. */
    enum Decision {
        ALLOWED,
        EXPLICIT_DENY,
        IMPLICIT_DENY,
        /** The key, its user, its account or its tenant is refused before any policy is asked. */
        SIGNATURE_REFUSED
    }

    record Explanation(
            Decision decision,
            String why,
            String principal,
            String action,
            String resource,
            @Meaning("The aspects that were not evaluated.") String note) {}

    /** @param barred why its requests are refused whatever they ask; empty if they are not */
    private record Subject(Principal who, Rights rights, String barred, String tenant) {}

    Sender whoami(AdminRequest request) {
        return Sender.of(request.caller().identity());
    }

    Explanation explain(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String action = action(request.required("action").strip());
        String arn = arn(request.required("resource"));
        Map<String, List<String>> facts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        facts.putAll(request.caller().facts());
        request.texts("context").forEach((key, value) -> facts.put(key, List.of(value)));
        Subject subject = subject(request);
        String principal = subject.who().arn();
        if (!subject.barred().isEmpty()) {
            return new Explanation(Decision.SIGNATURE_REFUSED, subject.barred(), principal, action, arn, "");
        }
        Bucket bucket = null;
        String note = "";
        Resource resource = Resource.of(arn);
        if (resource instanceof Resource.InS3 inS3 && !inS3.bucket().equals("*")) {
            bucket = bucket(request, inS3.bucket(), subject.tenant());
            resource = bucket == null ? resource : Resource.InS3.of(bucket, inS3.key(), subject.tenant());
            note = bucket == null
                    ? "The caller reaches no such bucket, so only the policies of the principal were asked. The owner of another account's bucket has to allow the request too."
                    : "Access control lists and public-access blocks were not looked at.";
        }
        Verdict verdict = Evaluator.simulate(
                subject.who(),
                FlatRights.of(subject.who(), subject.rights(), identities.switches()),
                action,
                resource,
                facts,
                bucket == null ? null : resources.policy(bucket),
                bucket == null ? null : bucket.owner());
        if (verdict.isAllowed() && bucket != null && isKeptOut(subject.who(), bucket)) {
            String why = "the bucket's policy is public, so it lets no other account in: "
                    + resources.switches(bucket).explain(Switch.PUBLIC_ACCESS);
            return new Explanation(
                    Decision.IMPLICIT_DENY, request.language().sentences(why), principal, action, arn, "");
        }
        Decision decision = Decision.valueOf(verdict.outcome().name());
        if (decision == Decision.IMPLICIT_DENY
                && action.equalsIgnoreCase("s3:ListBucket")
                && !facts.containsKey("s3:prefix")) {
            note += " This is about the whole bucket. To ask about a folder, give s3:prefix=FOLDER/ as context.";
        }
        return new Explanation(
                decision,
                request.language().sentences(verdict.why()),
                principal,
                action,
                arn,
                request.language().sentences(note.strip()));
    }

    private boolean isKeptOut(Principal who, Bucket bucket) throws RequestException {
        BucketPolicy policy = resources.policy(bucket);
        return !bucket.owner().equals(who.account())
                && policy != null
                && policy.isPublic()
                && PublicBlocks.isDenied(resources.switches(bucket));
    }

    private static String action(String typed) throws AdminException {
        if (!ACTION.matcher(typed).matches()) {
            throw AdminException.invalid("'action' must be one action without wildcards, such as s3:GetObject");
        }
        String action = S3Actions.spelled(typed.contains(":") ? typed : "s3:" + typed);
        // A wildcard would allow an unknown action, although the request that was meant may be denied.
        if (action.regionMatches(true, 0, "s3:", 0, 3) && S3Actions.scope(action) == null) {
            throw AdminException.invalid(
                    "'%s' is no action of a policy; name the action that the operation needs, such as s3:GetObject for HeadObject"
                            .formatted(typed));
        }
        return action;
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

    private Subject subject(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String accessKey = request.optional("accessKey");
        String accountName = request.optional("account");
        String userName = request.optional("user");
        String roleName = request.optional("role");
        if (Stream.of(accessKey, userName, roleName)
                                .filter(one -> !one.isEmpty())
                                .count()
                        > 1
                || (!accessKey.isEmpty() && !accountName.isEmpty())) {
            throw AdminException.invalid("name one who asks: a key, an account, or a user or role of an account");
        }
        if (!accessKey.isEmpty()) {
            return ofKey(keys.allowed(request, accessKey));
        }
        Caller caller = request.caller();
        if ((accountName + userName + roleName).isEmpty()) {
            reach.require(
                    request, caller.account(), caller.identity().principal().arn(), caller.user());
            return new Subject(
                    caller.identity().principal(),
                    caller.identity().rights(),
                    "",
                    caller.account().tenant());
        }
        Account account = reach.account(request, accountName.isEmpty() ? AdminScopeCheck.OWN_ACCOUNT : accountName);
        String action = request.route().access().action();
        if (!roleName.isEmpty()) {
            Role role = named.allowed(request, caller, account, Role.class, roleName, action, false);
            Holders holders = identities.entities().resolve(account.id(), List.of(role.id()));
            return new Subject(
                    holders.principal(role, "session", Map.of(), Map.of()),
                    holders.rights(role),
                    barred(account, null),
                    account.tenant());
        }
        User user = null;
        if (userName.isEmpty()) {
            reach.require(request, account, NamedEntities.rootArn(account), "");
        } else {
            user = named.selfOrAllowed(request, account, userName, action);
        }
        Holders holders = holders(account, user);
        return new Subject(
                holders.principal(user, Map.of()), holders.rights(user), barred(account, user), account.tenant());
    }

    private Subject ofKey(OwnedKey owned) throws RequestException {
        Holders holders = holders(owned.account(), owned.user());
        String barred = barred(owned.account(), owned.user());
        if (!owned.key().enabled()) {
            barred = "the key is disabled";
        } else if (owned.hasExpired(clock.millis())) {
            barred = "the key expired at " + Times.text(owned.key().expiresMillis());
        }
        return new Subject(
                holders.principal(owned.user(), Map.of()),
                owned.rights(holders),
                barred,
                owned.account().tenant());
    }

    private Holders holders(Account account, @Nullable User user) throws RequestException {
        return identities.entities().resolve(account.id(), user == null ? List.of() : List.of(user.id()));
    }

    private String barred(Account account, @Nullable User user) throws RequestException {
        if (user != null && !user.enabled()) {
            return "the user is disabled";
        }
        if (!account.enabled()) {
            return "the account is disabled";
        }
        return account.tenant().isEmpty()
                        || identities.tenants().require(account.tenant()).enabled()
                ? ""
                : "the tenant is disabled";
    }
}
