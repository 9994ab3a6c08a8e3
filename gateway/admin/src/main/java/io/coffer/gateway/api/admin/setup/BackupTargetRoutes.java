package io.coffer.gateway.api.admin.setup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.access.browser.ClientAddresses;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.IdentityAccess;
import io.coffer.gateway.access.key.KeyPurpose;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.api.admin.key.KeyPurposes;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Regions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.backuptarget.KnownTargets;
import io.coffer.gateway.feature.backuptarget.TargetChecks;
import io.coffer.gateway.feature.backuptarget.TargetException;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.object.ObjectLookup;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Sets up a backup target. Foreseeable refusals come before the first change, and the key is made last. Thread-safe. */
public record BackupTargetRoutes(
        AdminDependencies dependencies,
        SetupSteps steps,
        KnownTargets targets,
        NewBuckets defaults,
        ClientAddresses addresses,
        Supplier<Optional<X509Certificate>> authority,
        Duration longest) {
    private static final Duration USUAL_WINDOW = Duration.ofDays(14);
    private static final String SET_WINDOW = "SetRecoveryWindow";
    private static final String SET_QUOTA = "PatchBucketQuota";

    record TargetOptions(
            @Meaning("The default recovery window.") long windowSeconds,

            @Meaning("The window that the profile gives every new bucket; 0 for none.")
            long profileSeconds,

            @Meaning("The longest window that the caller can give the bucket; 0 for none.")
            long longestSeconds,

            @Meaning("Whether the caller may set the bucket's quota.")
            boolean quota,

            @Meaning("Whether a new target gets a quota and a longest lock by default.")
            boolean bounded,

            @Meaning("By program, with YOUR_ACCESS_KEY and YOUR_SECRET_KEY.")
            Map<String, List<String>> lines) {}

    public record ReadyTarget(
            String bucket,
            String region,
            boolean objectLock,
            @Meaning("0 without a window.") long windowSeconds,

            @Meaning("The bucket's own quota; 0 without one.")
            long quotaBytes,

            @Meaning("0 without a bound.") long longestLockSeconds,
            String accessKey,
            @Meaning("It is never shown again.") String secretKey,
            List<String> lines,
            List<String> warnings) {
        @Override
        public String toString() {
            return "ReadyTarget[" + bucket + "]";
        }
    }

    public List<Route> routes() {
        return List.of(
                Route.route(
                                "GetBackupTargetOptions",
                                "GET backup-target-options",
                                Access.SIGNED,
                                "Shows the caller's choices for a backup target, and the lines for each program.")
                        .query(Field.name("bucket", "It need not exist."), Field.name("region", "The bucket's region."))
                        .answers(TargetOptions.class, this::options),
                Route.route(
                                "SetUpBackupTarget",
                                "POST backup-targets",
                                Access.FULL.orOwn("iam:CreateAccessKey"),
                                "Creates a protected bucket and a key for a backup program. It needs the rights of each step.")
                        .body(
                                Field.name("bucket", "The name of the bucket.").needed(),
                                Field.name("program", "One of " + KeyPurposes.names(KeyPurpose.PROGRAMS) + ".")
                                        .needed(),
                                Field.name(
                                        "account",
                                        "This account itself gets the bucket and the key. Default: the caller."),
                                Field.name(
                                        "window",
                                        "The least recovery window. Default: that of the bucket or the profile, or else 14d. Veeam gets that only if the caller may set it."),
                                Field.amount(
                                        "quotaBytes",
                                        "The quota of the bucket. Default in a store with bounds: four fifths of the free space."),
                                KnownTargetRoutes.LONGEST_LOCK,
                                Field.flag(
                                        "existing",
                                        "Accepts a bucket that the account already has. Otherwise that is 409 BucketExists."))
                        .answers(ReadyTarget.class, this::setUp));
    }

    private TargetOptions options(AdminRequest request) throws AdminException, RequestException {
        Caller caller = request.caller();
        String bucket = request.parameter("bucket").isEmpty()
                ? "YOUR_BUCKET"
                : KeyPurposes.checkedBucket(request.parameter("bucket"));
        String region = request.parameter("region").isEmpty()
                ? Regions.of(dependencies
                                .switches()
                                .ofAccountNow(caller.account().id()))
                        .standard()
                : request.parameter("region");
        ProgramLines.Endpoint endpoint = endpoint(request, region);
        Duration given =
                Duration.ofMillis(defaults.window(caller.account().id()).lengthMillis());
        boolean sets = steps.isOpen(caller, SET_WINDOW, bucket);
        return new TargetOptions(
                usual(given).toSeconds(),
                given.toSeconds(),
                (sets ? longest : given).toSeconds(),
                steps.isOpen(caller, SET_QUOTA, bucket),
                targets.areBounded(),
                KeyPurpose.PROGRAMS.stream()
                        .collect(Collectors.toMap(
                                KeyPurpose::text,
                                program -> ProgramLines.of(
                                        program, endpoint, bucket, "YOUR_ACCESS_KEY", "YOUR_SECRET_KEY", false))));
    }

    private Duration usual(Duration given) {
        return given.isZero() ? Collections.min(List.of(USUAL_WINDOW, longest)) : given;
    }

    private ReadyTarget setUp(AdminRequest request)
            throws AdminException, BackupException, RefusedException, RequestException {
        Identity.Signed owner = owner(request);
        KeyPurpose program = KeyPurposes.read(request, "program", KeyPurpose.PROGRAMS);
        Duration longestLock =
                changes(request).longestLock(targets.areBounded() ? KnownTargets.USUAL_LONGEST_LOCK : Duration.ZERO);
        boolean locks = program == KeyPurpose.VEEAM;
        String name = KeyPurposes.checkedBucket(request.required("bucket"));
        long quota = request.amount("quotaBytes", -1);
        if (quota == 0) {
            throw AdminException.invalid("a quota of 0 allows no backup; leave it out for no limit");
        }
        Bucket bucket = targets.find(owner.account(), name).orElse(null);
        requireUse(request.caller(), owner, name, bucket, locks);
        if (!request.flag("existing") && bucket != null) {
            throw new AdminException(
                    409,
                    "BucketExists",
                    "the bucket '" + name
                            + "' exists already. Choose another name, or use the existing bucket (--existing); the key then reaches all its files");
        }
        boolean setsQuota = quota > 0 && (bucket == null || lacksQuota(request, bucket, quota));
        if (setsQuota && !steps.isOpen(request.caller(), SET_QUOTA, name)) {
            throw AdminException.denied(
                    "a quota needs the permission admin:SetBucketQuota; leave the quota out, or ask an administrator");
        }
        if (bucket != null
                && request.has("longestLock")
                && !steps.isOpen(request.caller(), "AcceptBackupTarget", name)) {
            throw AdminException.denied(
                    "the longest lock of an existing bucket needs the permission admin:SetBackupTarget");
        }
        Duration window = window(request, owner, name, bucket, locks);
        List<String> done = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        try {
            if (bucket == null) {
                Switches switches = dependencies.switches().ofAccountNow(owner.accountId());
                TargetChecks.requireReadable(program, switches);
                steps.createBucket(request, owner, name, locks, switches.get(Switch.BUCKET_NAMING));
                done.add("the bucket was created");
                if (request.flag("existing")) {
                    warnings.add(
                            "The bucket did not exist, so it is new and empty. If you expected backups in it, check its name.");
                }
                bucket = targets.find(owner.account(), name)
                        .orElseThrow(() -> new RequestException(RequestError.NO_SUCH_BUCKET));
            }
            checks().require(program, bucket);
            long seconds = Math.max(
                    window.toSeconds(),
                    TimeUnit.MILLISECONDS.toSeconds(bucket.window().lengthMillis()));
            // In an existing bucket, even the present length is set, which withdraws a shortening that waits.
            if (!window.isZero()
                    && (done.isEmpty() || window.toMillis() > bucket.window().lengthMillis())) {
                steps.call(request, SET_WINDOW, bucket, Map.of("length", seconds + "s"));
                done.add("the recovery window is set");
            }
            if (setsQuota) {
                steps.call(request, SET_QUOTA, bucket, Map.of("bytes", quota));
                done.add("the quota is set");
            }
            bucket = remember(request, program, bucket, longestLock);
            return withKey(request, owner, program, bucket, seconds, warnings);
        } catch (AdminException e) {
            throw halfway(e, done);
        } catch (TargetException e) {
            throw halfway(TargetChanges.refusal(e), done);
        } catch (RefusedException e) {
            throw halfway(AdminException.of(e), done);
        } catch (RequestException e) {
            throw halfway(
                    new AdminException(e.error().status(), e.error().code(), String.valueOf(e.getMessage())), done);
        }
    }

    /** The holder of the new key, who also creates the bucket. A caller who may make an account's own keys has that power already. */
    private Identity.Signed owner(AdminRequest request) throws AdminException, RequestException {
        Caller caller = request.caller();
        AdminScopeCheck reach = new AdminScopeCheck(dependencies);
        Account account =
                request.has("account") ? reach.account(request, request.required("account")) : caller.account();
        // A named operator usually has no rights in S3, so the target goes to its account.
        boolean named = request.has("account")
                || (caller.operator() == OperatorRole.FULL
                        && SetupSteps.verdict(caller, "s3:ListBucket", request.optional("bucket"))
                                        .outcome()
                                == Verdict.Outcome.IMPLICIT_DENY);
        if (!caller.identity().standing().isHolder()
                || (named && !caller.is(account.id(), "") && !IdentityAccess.administers(caller, account))) {
            throw AdminException.denied(
                    "the key can be made only by an administrator, or by its owner after a sign-in or with an unlimited key");
        }
        if (!account.enabled()) {
            throw AdminException.denied("the account is disabled; enable it first");
        }
        if (!account.tenant().isEmpty()
                && dependencies
                        .identities()
                        .tenants()
                        .find(account.tenant())
                        .filter(Tenant::enabled)
                        .isEmpty()) {
            throw AdminException.denied(
                    "the account cannot be used, because its tenant is disabled; enable that first");
        }
        Identity.Signed owner =
                named && !caller.is(account.id(), "") ? new Identity.Signed(account, "") : caller.identity();
        reach.require(request, account, owner.principal().arn(), named ? "" : caller.user());
        return owner;
    }

    private TargetChecks checks() {
        return new TargetChecks(targets.survey().fitness());
    }

    /** Returns the bucket with its record. One that is known keeps its bounds, unless the request names another. */
    private Bucket remember(AdminRequest request, KeyPurpose program, Bucket bucket, Duration longestLock)
            throws AdminException, RefusedException, RequestException {
        KnownTarget known = targets.survey().fitness().find(bucket);
        if (known != null) {
            return request.has("longestLock")
                    ? changes(request).replace(bucket, known, changes(request).bounded(bucket, known, longestLock))
                    : bucket;
        }
        KnownTarget fresh =
                changes(request).bounded(bucket, targets.describe(bucket, program.text(), null), longestLock);
        if (targets.areBounded()) {
            changes(request).giveQuota(bucket);
        }
        boolean checksNames = program == KeyPurpose.RESTIC
                && dependencies.buckets().usage(bucket).stream()
                        .allMatch(usage -> usage.versions() + usage.keptVersions() == 0);
        return changes(request).replace(bucket, null, checksNames ? fresh.checkingNames() : fresh);
    }

    private ProgramLines.Endpoint endpoint(AdminRequest request, String region) throws RequestException {
        Headers headers = request.signed().headers();
        X509Certificate own = authority.get().orElse(null);
        X509Certificate presented =
                own == null ? null : addresses.certificateFrom(own, headers).orElse(null);
        // Until an upgrade is finished, a new address replaces the shared certificate.
        boolean lasts = presented != null
                && CertificateAuthority.isLasting(presented)
                && dependencies.metadata().hasReached(KnownVersions.RELEASE_0_6);
        return new ProgramLines.Endpoint(
                addresses.s3(headers),
                region,
                presented == null ? null : own,
                lasts ? AuthorityRoutes.stored(dependencies.metadata()) : "",
                lasts ? presented : null);
    }

    /** A key has no more rights than its holder, and would be of no use without these. */
    private void requireUse(Caller caller, Identity.Signed owner, String name, @Nullable Bucket bucket, boolean locks)
            throws AdminException, RequestException {
        if (bucket == null
                && SetupSteps.verdict(caller, "s3:CreateBucket", name).outcome() == Verdict.Outcome.EXPLICIT_DENY) {
            throw AdminException.denied("a policy denies s3:CreateBucket");
        }
        Caller holder = new Caller(owner, caller.facts(), null);
        List<String> actions =
                new ArrayList<>(List.of("s3:ListBucket", "s3:GetObject", "s3:PutObject", "s3:DeleteObject"));
        actions.addAll(locks ? List.of("s3:PutObjectRetention", "s3:DeleteObjectVersion") : List.of());
        for (String action : actions) {
            String key = action.endsWith("Bucket") ? null : "any-key";
            Verdict verdict = bucket == null
                    ? SetupSteps.verdict(holder, action, key == null ? name : name + "/" + key)
                    : holder.verdictOn(bucket, key, action, dependencies.resources());
            if (!verdict.isAllowed()) {
                throw AdminException.denied(
                        "the key would not work, because its owner lacks " + action + " in the bucket '" + name
                                + "'. An administrator can grant that, or name an account as the owner (--account)");
            }
        }
    }

    /** The least window; zero for none. Veeam has its locks, so it does without a window that the caller cannot set. */
    private Duration window(
            AdminRequest request, Identity.Signed owner, String name, @Nullable Bucket bucket, boolean locks)
            throws AdminException, RefusedException, RequestException {
        if (locks
                && !request.has("window")
                && (longest.isZero() || !steps.isOpen(request.caller(), SET_WINDOW, name))) {
            return Duration.ZERO;
        }
        Duration given = Duration.ofMillis(
                (bucket == null ? defaults.window(owner.accountId()) : bucket.window()).lengthMillis());
        Duration window = Times.duration("window", request.optional("window"), usual(given));
        boolean longer = window.compareTo(given) > 0;
        if (window.isZero() || window.toNanosPart() != 0 || (longer && window.compareTo(longest) > 0)) {
            throw AdminException.invalid("'window' must be whole seconds from 1s to " + Durations.print(longest)
                    + ", which is the setting locks.longest-window of the hosts");
        }
        if ((longer || bucket != null) && !steps.isOpen(request.caller(), SET_WINDOW, name)) {
            throw AdminException.denied(
                    "the recovery window needs the permission admin:SetRecoveryWindow; ask an administrator");
        }
        return window;
    }

    private boolean lacksQuota(AdminRequest request, Bucket bucket, long quota)
            throws AdminException, BackupException, RefusedException, RequestException {
        JsonNode present =
                steps.call(request, "GetBucketQuota", bucket, Map.of()).path("bytes");
        if (present.isNumber() && present.asLong() != quota) {
            throw TargetChanges.unfit(
                    "the bucket has another quota; leave the quota out to keep that one, or change it with 'coffer admin quota set'");
        }
        return !present.isNumber();
    }

    private ReadyTarget withKey(
            AdminRequest request,
            Identity.Signed owner,
            KeyPurpose program,
            Bucket bucket,
            long window,
            List<String> warnings)
            throws AdminException, BackupException, RefusedException, RequestException {
        // An earlier attempt may have stored a setting that has not reached every partition.
        Bucket stored = dependencies
                .buckets()
                .find(bucket.id())
                .orElseThrow(() -> new RequestException(RequestError.NO_SUCH_BUCKET));
        dependencies.buckets().settle(stored);
        ProgramLines.Endpoint endpoint = endpoint(request, bucket.region());
        warnings.addAll(checks().warnings(program, stored, endpoint.address()));
        if (window == 0) {
            warnings.add("The bucket has no recovery window, so it cannot be rolled back after an attack.");
        }
        if (authority.get().isPresent() && addresses.namesOneHost()) {
            warnings.add(
                    "The lines name only this host, so backups stop when it fails. Give the cluster a shared name first.");
        }
        KnownTarget known = targets.survey().fitness().find(stored);
        long quota = TargetFitness.ownQuota(dependencies.metadata().allowances().uses(stored));
        boolean hasRepository = program == KeyPurpose.RESTIC
                && new ObjectLookup(dependencies.metadata())
                                .find(bucket, KnownTarget.RESTIC_CONFIG, VersionSelector.LATEST)
                        != null;
        JsonNode key = steps.call(
                request,
                "CreateAccessKey",
                bucket,
                Map.of(
                        "account",
                        owner.accountId().value(),
                        "user",
                        Sender.of(owner).user(),
                        "name",
                        bucket.name() + " (" + program.text() + ")",
                        "purpose",
                        program.text(),
                        "buckets",
                        List.of(bucket.name())));
        String id = key.path("accessKey").asString();
        String secret = key.path("secretKey").asString();
        return new ReadyTarget(
                bucket.name(),
                bucket.region(),
                bucket.settings().partition().lock().enabled(),
                window,
                quota,
                known == null ? 0 : TimeUnit.MILLISECONDS.toSeconds(known.longestLockMillis()),
                id,
                secret,
                ProgramLines.of(program, endpoint, bucket.name(), id, secret, hasRepository),
                warnings.stream().map(request.language()::sentences).toList());
    }

    private static AdminException halfway(AdminException e, List<String> done) {
        return done.isEmpty()
                ? e
                : new AdminException(
                        e.status(),
                        e.code(),
                        "%s. So far, %s. No key was handed out. To finish, repeat this with the existing bucket (--existing)"
                                .formatted(
                                        String.valueOf(e.getMessage()).replaceFirst("\\.$", ""),
                                        String.join(" and ", done)));
    }

    private TargetChanges changes(AdminRequest request) {
        return new TargetChanges(targets, request);
    }
}
