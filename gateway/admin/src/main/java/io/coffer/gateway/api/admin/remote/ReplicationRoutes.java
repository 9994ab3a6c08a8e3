package io.coffer.gateway.api.admin.remote;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.feature.replication.DestinationStatus;
import io.coffer.gateway.feature.replication.FormerMirrors;
import io.coffer.gateway.feature.replication.ReplicationDocuments;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.link.Comparison;
import io.coffer.gateway.feature.replication.transfer.SetAside;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The routes for the replication of buckets. Tenants set their rules through S3. */
public final class ReplicationRoutes {
    private static final String OF_BUCKET = "buckets/{bucket}/replication";
    private static final String CHANGE = "s3:PutReplicationConfiguration";
    private static final Field DESTINATION = Field.name(
            "destination", "REMOTE/BUCKET, or a bucket of this cluster. Default: the bucket's only destination.");

    private final AdminDependencies dependencies;
    private final Replications replications;
    private final NamedBuckets buckets;

    public record ListedReplication(
            String bucket,
            String destination,

            @Meaning("coffer, foreign, or write-back for the old store of an adoption.")
            String kind,

            @Meaning("current, sending, scanning, failing if some versions are refused, or interrupted.")
            String state,

            @Meaning("The changes in the log that are not done.")
            long waiting,

            @Meaning(
                    "The age of the oldest change that has not arrived, or of an unfinished scan; 0 if all has arrived.")
            long oldestSeconds,

            @Meaning("The versions that the unfinished scan has passed.")
            long scanned,

            @Meaning("The reason why nothing is sent; empty while the destination is usable.")
            String failure,

            @Meaning("The first versions that were refused. They are tried again.")
            List<FailedVersion> failed,

            @Meaning("Whether more versions were refused than are named.")
            boolean moreFailed,

            @Meaning("The permissions and features that the trial at the start has found missing.")
            List<String> warnings,

            @Meaning("The calls that it could not try, with the reasons.")
            List<String> unchecked,

            @Meaning("The revision of its rules.") String revision) {}

    public record FailedVersion(
            @Meaning("Empty for a caller who may not list the bucket.")
            String key,

            String versionId,
            String since,
            String cause) {
        static List<FailedVersion> of(List<SetAside.Failure> failures, boolean withKeys) {
            return failures.stream()
                    .map(one -> new FailedVersion(
                            withKeys ? one.key() : "", one.versionId(), Times.text(one.sinceMillis()), one.cause()))
                    .toList();
        }
    }

    public record ComparedPage(
            @Meaning("The versions that are equal on both sides.")
            long equal,

            @Meaning("The bytes that were read on both sides and are equal.")
            long bytes,

            List<ComparedVersion> findings,

            @Meaning("The position of the next page; empty after the last.")
            String next) {}

    public record ComparedVersion(
            @Meaning(
                    "different, waiting, only-at-destination, or archived if its bytes lie in a remote archive and were not compared.")
            String finding,

            String key,
            String versionId,
            String detail) {}

    private ReplicationRoutes(AdminDependencies dependencies, AdminScopeCheck reach, Replications replications) {
        this.dependencies = dependencies;
        this.replications = replications;
        this.buckets = new NamedBuckets(dependencies, reach);
    }

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach, Replications replications) {
        ReplicationRoutes operations = new ReplicationRoutes(dependencies, reach, replications);
        return List.of(
                route(
                                "ListReplications",
                                "GET replication",
                                READ_ONLY,
                                "Shows the state of each destination of every bucket.")
                        .paged()
                        .lists(ListedReplication.class, operations::listAll),
                route(
                                "ListBucketReplications",
                                "GET " + OF_BUCKET,
                                READ_ONLY.orOwn("s3:GetReplicationConfiguration"),
                                "Shows the state of each destination of a bucket.")
                        .lists(
                                ListedReplication.class,
                                request -> Page.all(operations.list(request, operations.buckets.allowed(request)))),
                route(
                                "StartReplication",
                                "PUT " + OF_BUCKET,
                                FULL,
                                "Replicates all versions and changes of a bucket to a destination, and keeps its other destinations.")
                        .body(
                                Field.name("destination", "REMOTE/BUCKET, or a bucket of this cluster.")
                                        .needed(),
                                Field.name("prefix", "Default: all keys."))
                        .takingRevision()
                        .does(operations::start),
                route(
                                "StopReplication",
                                "POST " + OF_BUCKET + "/stop",
                                FULL.orOwn(CHANGE),
                                "Ends the replication to a destination, which keeps its replicas.")
                        .body(DESTINATION)
                        .does(operations::stop),
                route(
                                "ResyncReplication",
                                "POST " + OF_BUCKET + "/resync",
                                OPERATIONS.orOwn(CHANGE),
                                "Sends every version that the destination lacks, replicas included.")
                        .body(DESTINATION)
                        .does(operations::resync),
                route(
                                "VerifyReplication",
                                "POST " + OF_BUCKET + "/verify",
                                OPERATIONS.orOwn(CHANGE),
                                "Compares a page of versions with the destination. 502 RemoteFailed.")
                        .changingNothing()
                        .body(
                                DESTINATION,
                                Field.flag("content", "Whether the bytes of both sides are read too."),
                                Field.text("after", "The member next of the previous page."))
                        .answers(ComparedPage.class, operations::verify));
    }

    private Page<ListedReplication> listAll(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        List<ListedReplication> listed = new ArrayList<>();
        BucketsReply page = dependencies.buckets().list(null, "", request.parameter("after"), "", request.limit());
        for (Bucket bucket : page.buckets()) {
            listed.addAll(list(request, bucket));
        }
        return Page.of(listed, page.next());
    }

    private List<ListedReplication> list(AdminRequest request, Bucket bucket)
            throws RefusedException, RequestException {
        long now = dependencies.metadata().idClock().millis();
        boolean withKeys = mayList(request, bucket);
        return replications.status(bucket).stream()
                .map(status -> new ListedReplication(
                        bucket.qualifiedName(),
                        status.destination().bucket().toString(),
                        word(status.destination().kind()),
                        state(status),
                        status.waiting(),
                        status.isCurrent()
                                ? 0
                                : Math.max(1, TimeUnit.MILLISECONDS.toSeconds(now - status.oldestMillis())),
                        Math.max(0, status.scanned()),
                        status.failure(),
                        FailedVersion.of(status.failed(), withKeys),
                        status.moreFailed(),
                        FormerMirrors.reworded(status.destination().trial().warnings()),
                        status.destination().trial().unchecked(),
                        ReplicationDocuments.revisionOf(status.destination())))
                .toList();
    }

    private boolean mayList(AdminRequest request, Bucket bucket) throws RequestException {
        return request.scope() != Scope.ACCOUNT
                || request.caller()
                        .verdictOn(bucket, null, "s3:ListBucketVersions", dependencies.resources())
                        .isAllowed();
    }

    static String state(DestinationStatus status) {
        if (!status.failure().isEmpty()) {
            return "interrupted";
        }
        if (!status.failed().isEmpty() || status.moreFailed()) {
            return "failing";
        }
        return status.scanned() >= 0 ? "scanning" : status.isCurrent() ? "current" : "sending";
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private void start(AdminRequest request) throws AdminException, RequestException {
        Bucket bucket = buckets.allowed(request);
        RemoteBucket to = named(request.required("destination"));
        String prefix = request.optional("prefix");
        if (prefix.getBytes(StandardCharsets.UTF_8).length > Keys.MAX_BYTES) {
            throw AdminException.invalid("the prefix must have at most " + Keys.MAX_BYTES + " bytes");
        }
        List<ReplicationRule> rules = List.of(ReplicationRule.ofAll(to.toString(), prefix));
        replications.set(bucket, to, rules, request.expectedRevision(), request.check());
    }

    /** Reads the name of a bucket of a remote or of this cluster. */
    static RemoteBucket named(String text) throws AdminException {
        String name = text.strip().replaceFirst("/$", "");
        if (!RemoteBucket.FORM.matcher(name).matches()) {
            throw AdminException.invalid("'" + text + "' is neither REMOTE/BUCKET nor the name of a bucket");
        }
        return RemoteBucket.parse(name);
    }

    private void stop(AdminRequest request) throws AdminException, RequestException {
        Bucket bucket = buckets.allowed(request);
        RemoteBucket to =
                destination(request, replications.of(bucket).configured()).bucket();
        if (to.isPaired()) {
            throw AdminException.invalid(
                    "the replication to " + to + " belongs to the pair, and ends only with 'coffer admin pair stop'");
        }
        request.note("destination", to.toString());
        request.check().protect(Act.STOP_REPLICATION, bucket, to);
        replications.remove(bucket, to);
    }

    private void resync(AdminRequest request) throws AdminException, RequestException {
        Bucket bucket = buckets.allowed(request);
        replications.resync(
                bucket,
                destination(request, replications.of(bucket).configured()).bucket());
    }

    private ComparedPage verify(AdminRequest request) throws AdminException, RequestException {
        Bucket bucket = buckets.allowed(request);
        if (!mayList(request, bucket)) {
            throw AdminException.denied("a comparison names keys, so it needs s3:ListBucketVersions");
        }
        ReplicationDestination destination =
                destination(request, replications.of(bucket).destinations());
        Comparison.Position from;
        try {
            from = request.optional("after").isEmpty()
                    ? Comparison.Position.START
                    : Comparison.Position.parse(request.optional("after"));
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid("'after' must be the member next of the previous page");
        }
        try {
            Comparison page = replications.verify(bucket, destination, from, request.flag("content"));
            return new ComparedPage(
                    page.equalVersions(),
                    page.comparedBytes(),
                    page.findings().stream()
                            .map(one -> new ComparedVersion(word(one.kind()), one.key(), one.versionId(), one.detail()))
                            .toList(),
                    Objects.toString(page.next(), ""));
        } catch (IOException e) {
            throw AdminException.remoteFailed(destination.bucket().toString(), e);
        }
    }

    private static ReplicationDestination destination(AdminRequest request, List<ReplicationDestination> all)
            throws AdminException {
        String given = request.optional("destination");
        RemoteBucket name = given.isEmpty() ? null : named(given);
        List<ReplicationDestination> found = all.stream()
                .filter(one -> name == null || one.bucket().equals(name))
                .toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        String known = all.stream().map(one -> one.bucket().toString()).collect(Collectors.joining(", "));
        throw found.isEmpty()
                ? new AdminException(
                        404,
                        "NoSuchDestination",
                        all.isEmpty() ? "the bucket is not replicated" : "the bucket is replicated only to " + known)
                : AdminException.invalid("name one of the bucket's destinations: " + known);
    }
}
