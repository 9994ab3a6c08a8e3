package io.coffer.gateway.api.admin.setup;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.gateway.access.key.KeyPurpose;
import io.coffer.gateway.api.admin.key.KeyPurposes;
import io.coffer.gateway.api.admin.language.Language;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.backuptarget.KnownTargets;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.bucket.LockBounds;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.metadata.Refusals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The routes that show and change the backup targets that the store remembers. Thread-safe. */
public record KnownTargetRoutes(AdminDependencies dependencies, AdminScopeCheck reach, KnownTargets targets) {
    static final Field LONGEST_LOCK = Field.name(
            "longestLock",
            "The longest lock that a request can set, such as 400d, or off. With a length, holds are refused.");

    private static final Access CHANGING = Access.FULL.orOwn("admin:SetBackupTarget");

    public record ListedTarget(
            String bucket,
            String program,
            @Meaning("0 without a window.") long windowSeconds,

            @Meaning("The bucket's own quota; null without one.") @Nullable
            Long quotaBytes,

            @Meaning("0 without a bound.") long longestLockSeconds,

            @Meaning("The whole days since the last upload; null if there was none in 70 days.") @Nullable
            Integer daysSinceUpload,

            @Meaning("A sentence for each reason why it is not fit.")
            List<String> faults) {
        static ListedTarget of(TargetFitness.State state, Language language) {
            return new ListedTarget(
                    state.bucket().qualifiedName(),
                    state.target().program(),
                    TimeUnit.MILLISECONDS.toSeconds(state.bucket().window().lengthMillis()),
                    state.quota() == 0 ? null : state.quota(),
                    TimeUnit.MILLISECONDS.toSeconds(state.target().longestLockMillis()),
                    state.uploads().daysAgo().stream().findFirst().orElse(null),
                    state.faults().stream()
                            .map(fault -> language.sentences(fault.problem()))
                            .toList());
        }
    }

    public List<Route> routes() {
        return List.of(
                Route.route(
                                "ListBackupTargets",
                                "GET backup-targets",
                                Access.READ_ONLY,
                                "Lists the backup targets with their states. A page may be empty before the last.")
                        .paged()
                        .lists(ListedTarget.class, this::list),
                Route.route(
                                "AcceptBackupTarget",
                                "PUT backup-targets/{bucket}",
                                CHANGING,
                                "Remembers a bucket as a backup target with its present protection, and makes no key.")
                        .body(
                                Field.name(
                                        "program",
                                        "One of " + KeyPurposes.names(KeyPurpose.PROGRAMS)
                                                + ". Default: the known one."),
                                LONGEST_LOCK)
                        .answers(ListedTarget.class, this::accept),
                Route.route(
                                "ForgetBackupTarget",
                                "DELETE backup-targets/{bucket}",
                                CHANGING,
                                "Makes a backup target an ordinary bucket, which keeps its window, its quota and its keys.")
                        .does(this::forget),
                Route.route(
                                "BoundBackupTargets",
                                "POST backup-target-bounds",
                                Access.FULL,
                                "Remembers the buckets of all backup keys as targets, and gives all present and future targets a quota and a longest lock.")
                        .does(this::bound));
    }

    private Page<ListedTarget> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        BucketsReply page = dependencies.buckets().list(null, "", request.parameter("after"), "", request.limit());
        return Page.of(
                targets.survey().examine(page.buckets()).stream()
                        .map(state -> ListedTarget.of(state, request.language()))
                        .toList(),
                page.next());
    }

    private ListedTarget accept(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = new NamedBuckets(dependencies, reach).allowed(request);
        KnownTarget before = targets.survey().fitness().find(bucket);
        if (before == null && !request.has("program")) {
            throw new AdminException(
                    404,
                    "NoSuchBackupTarget",
                    "the bucket is not known as a backup target, so name its program (--for)");
        }
        String program = before != null && !request.has("program")
                ? before.program()
                : KeyPurposes.read(request, "program", KeyPurpose.PROGRAMS).text();
        Duration usual = targets.areBounded() ? KnownTargets.USUAL_LONGEST_LOCK : Duration.ZERO;
        KnownTarget after = targets.describe(bucket, program, before);
        if (before == null || request.has("longestLock")) {
            after = changes(request).bounded(bucket, after, changes(request).longestLock(usual));
        }
        Bucket stored = changes(request).replace(bucket, before, after);
        if (before == null && !usual.isZero()) {
            changes(request).giveQuota(stored);
        }
        return targets
                .survey()
                .examine(dependencies.buckets().find(bucket.id()).stream().toList())
                .stream()
                .map(state -> ListedTarget.of(state, request.language()))
                .findFirst()
                .orElseThrow(() -> new RequestException(RequestError.CONCURRENT_MODIFICATION));
    }

    private void forget(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = new NamedBuckets(dependencies, reach).allowed(request);
        KnownTarget before = targets.survey().fitness().find(bucket);
        if (before == null) {
            throw new AdminException(404, "NoSuchBackupTarget", "the bucket is not known as a backup target");
        }
        changes(request).replace(bucket, before, null);
    }

    private void bound(AdminRequest request) throws AdminException, RefusedException, RequestException {
        targets.boundNewOnes();
        String after = "";
        do {
            var keys = dependencies.identities().keys().list(null, null, after, AdminRequest.MAX_LIMIT);
            for (Map.Entry<Bucket, KeyPurpose> one :
                    targets.unknownAmong(keys.items()).entrySet()) {
                Bucket bucket = one.getKey();
                changes(request)
                        .replace(
                                bucket,
                                null,
                                targets.describe(bucket, one.getValue().text(), null));
            }
            after = keys.next();
        } while (!after.isEmpty());
        List<Bucket> known = new ArrayList<>();
        Pages.forEach(dependencies.buckets().pages(null), bucket -> {
            if (KnownTarget.isTarget(bucket)) {
                known.add(bucket);
            }
        });
        for (Bucket bucket : known) {
            bound(request, bucket, known.size());
        }
    }

    private void bound(AdminRequest request, Bucket bucket, int shares) throws AdminException, RequestException {
        try {
            KnownTarget known = bucket.state() == Bucket.State.ACTIVE
                    ? targets.survey().fitness().find(bucket)
                    : null;
            if (known != null) {
                changes(request).giveQuota(bucket, shares);
            }
            if (known != null
                    && known.longestLockMillis() == 0
                    && LockBounds.admits(KnownTargets.USUAL_LONGEST_LOCK, bucket)) {
                changes(request).replace(bucket, known, known.withLongestLock(KnownTargets.USUAL_LONGEST_LOCK, true));
            }
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    private TargetChanges changes(AdminRequest request) {
        return new TargetChanges(targets, request);
    }
}
