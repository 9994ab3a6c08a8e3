package io.coffer.gateway.api.admin.recovery;

import static io.coffer.gateway.api.admin.recovery.RecoveryErrors.translated;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.access.safeguard.Act;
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
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.feature.recovery.BucketPast;
import io.coffer.gateway.feature.recovery.RecoveryException;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.object.ObjectService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The routes for recovery windows, their views and the list of deleted buckets. Thread-safe. */
public final class WindowRoutes {
    static final Access SHOWING = Access.READ_ONLY.orOwn("admin:GetRecoveryWindow");

    private static final Duration DEFAULT_LIFETIME = Duration.ofDays(7);

    private final AdminDependencies dependencies;
    private final RecoverableBuckets buckets;
    private final RecoveryWindows windows;
    private final ObjectService objects;
    private final Duration longest;
    private final PurgeRoute purges;
    private final List<Route> all;

    public record ShownWindow(
            String bucket,
            @Meaning("0 without a window.") long lengthSeconds,
            @Meaning("The longest window that can be set.") long longestSeconds,

            @Meaning("The earliest moment of a new view or rollback; empty without a window.")
            String earliest,

            @Meaning("The present moment of the bucket.") String latest,
            long keptVersions,
            long keptBytes,

            @Meaning("The length after a waiting change, or else the present one.")
            long nextLengthSeconds,

            @Meaning("The expected time of that change; empty if none waits.")
            String nextLengthFrom,

            @Meaning("The time of the bucket's deletion; empty while it exists.")
            String deleted,

            @Meaning("Empty unless a wrong clock has misdated changes.")
            String warning,

            @Meaning("The bytes that come back from remote tiers because this call has switched the window on.")
            long returningBytes,

            @Meaning(
                    "The names of the routes for windows, views and rollbacks that the caller may call on this bucket.")
            List<String> routes,

            @Meaning("The revision of its present and its next length.")
            String revision) {}

    public record ListedView(
            String name,
            String bucket,
            @Meaning("The moment that it shows.") String at,
            String expires,

            @Meaning("Empty unless a wrong clock has misdated changes, and in the list of all views.")
            String warning) {}

    public record DeletedBucket(
            @Meaning("NAME~ID, which tells it from other buckets of its name.")
            String bucket,

            String name,
            String owner,
            String created,
            String deleted,

            @Meaning("Empty if only a view or a rollback still keeps it.")
            String keptUntil) {}

    @FunctionalInterface
    private interface Items<T> {
        List<T> of(WindowsReply clocks, Bucket bucket, WindowState state) throws RequestException;
    }

    private WindowRoutes(
            AdminDependencies dependencies, AdminScopeCheck reach, ObjectService objects, List<Route> rollbacks) {
        this.dependencies = dependencies;
        this.buckets = new RecoverableBuckets(dependencies, reach);
        this.windows = new RecoveryWindows(dependencies.metadata(), dependencies.buckets());
        this.objects = objects;
        this.longest = objects.locks().settings().longestWindow();
        this.purges = new PurgeRoute(buckets, windows, dependencies.identities().safeguards());
        this.all = Stream.of(declared(this), List.of(purges.route()), rollbacks)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns its own routes, followed by those for rollbacks. */
    public static List<Route> of(
            AdminDependencies dependencies, AdminScopeCheck reach, ObjectService objects, List<Route> rollbacks) {
        return new WindowRoutes(dependencies, reach, objects, rollbacks).all;
    }

    private static List<Route> declared(WindowRoutes routes) {
        return List.of(
                Route.route(
                                "GetRecoveryWindow",
                                "GET buckets/{bucket}/window",
                                SHOWING,
                                "Shows the recovery window of a bucket, which may be deleted.")
                        .answers(ShownWindow.class, request -> routes.show(request, routes.buckets.named(request), 0)),
                Route.route(
                                "SetRecoveryWindow",
                                "PUT buckets/{bucket}/window",
                                Access.FULL.orOwn("admin:SetRecoveryWindow"),
                                "Sets the recovery window. A shorter one applies only after the present length has passed. 409 NoRoomToReturn if the bytes from remote tiers would not fit.")
                        .body(Field.name("length", "A duration such as 14d, or off.")
                                .needed())
                        .takingRevision()
                        .answers(ShownWindow.class, routes::set),
                Route.route(
                                "CreateBucketView",
                                "POST buckets/{bucket}/views",
                                Access.FULL.orOwn("admin:CreateBucketView"),
                                "Makes a read-only bucket that shows one moment. 409 OutsideWindow names the earliest one.")
                        .body(
                                Field.name("name", "The name of the view.").needed(),
                                Field.name("at", "The moment, in RFC 3339.").needed(),
                                Field.name("lifetime", "A duration up to the longest window. Default: 7d."))
                        .answers(ListedView.class, translated(routes::createView)),
                Route.route("ListBucketViews", "GET buckets/{bucket}/views", SHOWING, "Lists the views of a bucket.")
                        .lists(
                                ListedView.class,
                                request ->
                                        Page.all(routes.views(routes.buckets.pastOf(routes.buckets.named(request))))),
                Route.route(
                                "ListViews",
                                "GET views",
                                SHOWING,
                                "Lists the views of all buckets that the caller manages. A page ends with the last view of a bucket, and may be empty.")
                        .paged()
                        .lists(
                                ListedView.class,
                                request -> routes.list(
                                        request, (clocks, bucket, state) -> routes.views(clocks, bucket, state, ""))),
                Route.route(
                                "DeleteBucketView",
                                "DELETE views/{view}",
                                Access.FULL.orOwn("admin:DeleteBucketView"),
                                "Deletes a view. The data that only the view has kept are released.")
                        .does(routes::deleteView),
                Route.route(
                                "ListDeletedBuckets",
                                "GET deleted-buckets",
                                SHOWING,
                                "Lists the deleted buckets that recovery windows keep. A page may be empty before the last.")
                        .paged()
                        .lists(DeletedBucket.class, request -> routes.list(request, WindowRoutes::ifDeleted)));
    }

    private ShownWindow show(AdminRequest request, Bucket bucket, long returningBytes)
            throws RefusedException, RequestException {
        BucketPast past = buckets.pastOf(bucket);
        long length = past.bucket().window().lengthMillis();
        WindowState.Shortening next = past.state().shortening();
        return new ShownWindow(
                past.bucket().qualifiedName(),
                TimeUnit.MILLISECONDS.toSeconds(length),
                longest.toSeconds(),
                past.hasWindow() ? Times.moment(past.earliestMicros()) : "",
                Times.moment(past.latestMicros()),
                past.history().keptVersions(),
                past.history().keptBytes(),
                TimeUnit.MILLISECONDS.toSeconds(next == null ? length : next.lengthMillis()),
                dateOfChange(past.reply(), past.bucket(), past.state()),
                Times.textOrNever(past.state().deletedMillis()),
                past.warning(),
                returningBytes,
                buckets.openRoutes(request.caller(), bucket, all),
                revisionOf(past));
    }

    private static String revisionOf(BucketPast past) {
        return Revisions.of(past.state().lengths(past.bucket().window()).toString());
    }

    /** The last moment of a deleted bucket leaves the window before the bucket is erased, and nothing can be brought back after that. */
    private static String dateOfChange(WindowsReply clocks, Bucket bucket, WindowState state) {
        WindowState.Shortening next = state.shortening();
        long latest = bucket.isLive()
                ? Long.MAX_VALUE
                : state.deletedMillis() + bucket.window().lengthMillis();
        return next == null ? "" : Times.text(Math.min(latest, clocks.timeOfDay(next.dueMillis())));
    }

    private ShownWindow set(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = buckets.named(request);
        String text = request.required("length");
        Duration length = Durations.isOff(text) ? Duration.ZERO : Times.duration("length", text, Duration.ZERO);
        // The present length withdraws a shortening, even if the limit has been lowered since.
        if (!length.isZero() && !length.equals(Duration.ofMillis(bucket.window().lengthMillis()))) {
            requireBounded("length", length);
        }
        if (bucket.state() != Bucket.State.ACTIVE) {
            throw new AdminException(
                    409, "BucketDeleted", "the bucket is deleted; 'coffer admin bucket undelete' brings it back");
        }
        BucketPast past = buckets.pastOf(bucket);
        request.expectedRevision().require(revisionOf(past));
        WindowState.Shortening waiting = past.state().shortening();
        if (waiting != null && waiting.lengthMillis() == length.toMillis()) {
            return show(request, bucket, 0);
        }
        boolean shortens = length.toMillis() < bucket.window().lengthMillis();
        if (shortens) {
            request.check().protect(Act.SHORTEN_WINDOW, bucket);
        } else if (length.toMillis() > bucket.window().lengthMillis()) {
            purges.keepAllowed(past);
        }
        long returning = length.isZero() || bucket.window().isOn() ? 0 : returningBytes(bucket);
        List<Long> seen =
                request.expectedRevision().isGiven() && dependencies.metadata().hasReached(KnownVersions.RELEASE_0_6)
                        ? past.state().lengths(past.bucket().window())
                        : List.of();
        WindowCommand command = new WindowCommand.SetWindow(bucket.id(), length.toMillis(), !shortens, seen);
        try {
            return show(request, windows.change(command), returning);
        } catch (RefusedException e) {
            request.expectedRevision().refuseIfStale(e);
            throw e;
        }
    }

    /** A repetition would not help, so the refusal is no error of the server. */
    private long returningBytes(Bucket bucket) throws AdminException, RefusedException, RequestException {
        long stored = dependencies.buckets().usage(bucket).stream()
                .mapToLong(UsageReply::bytes)
                .sum();
        try {
            return objects.requireRoomForWindow(bucket, stored);
        } catch (RequestException e) {
            if (e.error() == RequestError.INSUFFICIENT_STORAGE) {
                throw new AdminException(409, "NoRoomToReturn", String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    private void requireBounded(String name, Duration span) throws AdminException {
        if (span.compareTo(longest) > 0) {
            throw AdminException.invalid(
                    "'%s' can be at most %s, which is the setting locks.longest-window of the hosts"
                            .formatted(name, Durations.print(longest)));
        }
        if (span.isZero() || span.toNanosPart() != 0) {
            throw AdminException.invalid("'" + name + "' must be one or more whole seconds");
        }
    }

    private ListedView createView(AdminRequest request)
            throws AdminException, RecoveryException, RefusedException, RequestException {
        long moment = Times.moment("at", request.required("at"));
        String name = request.required("name");
        Bucket bucket = buckets.at(request, moment);
        Duration lifetime = Times.duration(
                "lifetime", request.optional("lifetime"), Collections.min(List.of(DEFAULT_LIFETIME, longest)));
        requireBounded("lifetime", lifetime);
        buckets.checkName(bucket, name);
        buckets.pastOf(bucket).require(moment);
        try {
            windows.change(new WindowCommand.CreateView(bucket.id(), name, moment, lifetime.toMillis()));
        } catch (RefusedException e) {
            throw switch (e.refusal()) {
                case OUTSIDE_WINDOW -> RecoveryErrors.of(buckets.pastOf(bucket).outside(moment));
                case BUCKET_EXISTS -> RecoveryErrors.of(RecoveryException.taken(name));
                case TOO_MANY_BUCKETS ->
                    new AdminException(
                            409,
                            "TooManyViews",
                            "the bucket already has " + WindowState.MAX_VIEWS + " views: delete one");
                default -> AdminException.of(e);
            };
        }
        BucketPast past = buckets.pastOf(bucket);
        // A partition may have released the moment before it learned of the view.
        if (moment < past.history().earliestMicros()) {
            windows.change(new WindowCommand.DeleteView(bucket.id(), name));
            throw past.outside(moment);
        }
        String qualified = new BucketName(bucket.tenant(), name).toString();
        return views(past).stream()
                .filter(view -> view.name().equals(qualified))
                .findFirst()
                .orElseThrow(() -> noSuchView(name));
    }

    private void deleteView(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String name = request.path("view");
        Bucket view = dependencies
                .metadata()
                .findBucketOrView(name, request.caller().account().tenant());
        if (view == null || !view.isView() || NamedBuckets.isHidden(request, view)) {
            throw noSuchView(name);
        }
        String refusal = buckets.refusal(request, view);
        if (!refusal.isEmpty()) {
            throw AdminException.denied(refusal);
        }
        BucketPast past = buckets.pastOf(view);
        for (WindowState.NamedView one : past.state().views()) {
            if (one.name().equals(view.name()) && one.momentMicros() < past.earliestMicros()) {
                request.protect(Act.GIVE_UP_DATA, "view " + view.qualifiedName(), view.id(), one.momentMicros());
            }
        }
        windows.change(new WindowCommand.DeleteView(view.id(), view.name()));
    }

    private static AdminException noSuchView(String name) {
        return new AdminException(404, "NoSuchView", "there is no view '" + name + "'");
    }

    private <T> Page<T> list(AdminRequest request, Items<T> items)
            throws AdminException, RefusedException, RequestException {
        String after = request.parameter("after");
        if (!after.matches("[0-9]{0,18}")) {
            throw AdminException.invalid("'after' must be the field next of the previous page");
        }
        int limit = request.limit();
        WindowsReply page = windows.states(after.isEmpty() ? 0 : Long.parseLong(after));
        List<T> found = new ArrayList<>();
        for (WindowsReply.BucketWindow one : page.windows()) {
            if (found.size() >= limit) {
                return Page.of(found, Long.toString(one.bucket().id().value()));
            }
            List<T> some = items.of(page, one.bucket(), one.state());
            if (!some.isEmpty() && buckets.refusal(request, one.bucket()).isEmpty()) {
                found.addAll(some);
            }
        }
        return Page.of(found, page.next() == 0 ? "" : Long.toString(page.next()));
    }

    private List<ListedView> views(BucketPast past) {
        return views(past.reply(), past.bucket(), past.state(), past.warning());
    }

    private List<ListedView> views(WindowsReply clocks, Bucket bucket, WindowState state, String warning) {
        return state.views().stream()
                .map(view -> new ListedView(
                        new BucketName(bucket.tenant(), view.name()).toString(),
                        bucket.qualifiedName(),
                        Times.moment(view.momentMicros()),
                        Times.text(clocks.timeOfDay(view.dueMillis())),
                        warning))
                .toList();
    }

    private static List<DeletedBucket> ifDeleted(WindowsReply clocks, Bucket bucket, WindowState state) {
        return bucket.isLive()
                ? List.of()
                : List.of(new DeletedBucket(
                        bucket.qualifiedName(),
                        bucket.resourceName(),
                        bucket.owner().value(),
                        Times.text(bucket.createdMillis()),
                        Times.text(state.deletedMillis()),
                        dateOfChange(clocks, bucket, state)));
    }
}
