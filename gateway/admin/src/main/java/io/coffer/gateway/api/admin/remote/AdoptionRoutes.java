package io.coffer.gateway.api.admin.remote;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.TrialReport;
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
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.adopt.Adoption;
import io.coffer.gateway.feature.replication.adopt.AdoptionProgress;
import io.coffer.gateway.feature.replication.adopt.Adoptions;
import io.coffer.gateway.feature.replication.transfer.SetAside;
import io.coffer.gateway.store.remote.Remotes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The routes by which buckets move in from other S3 stores. */
public final class AdoptionRoutes {
    private static final String OF_BUCKET = "buckets/{bucket}/adoption";

    private final AdminDependencies dependencies;
    private final Remotes remotes;
    private final Adoptions adoptions;
    private final NamedBuckets buckets;

    public record ListedAdoption(
            String bucket,
            String source,

            @Meaning(
                    "listing, copying, proved, failing if some versions cannot be taken, interrupted, finishing or aborting.")
            String state,

            @Meaning("Whether a pass is under way, or has been asked for.")
            boolean busy,

            @Meaning("The versions of the old bucket that this one has, with delete markers.")
            long versions,

            long bytes,

            @Meaning("The versions that clients have deleted or replaced here, and the copies that were written back.")
            long superseded,

            @Meaning("The versions whose bytes this pass has copied.")
            long copiedVersions,

            long copiedBytes,

            @Meaning("The end of the last pass if that has proved every object; otherwise empty.")
            String proved,

            @Meaning("off, or the state of the replication of new writes to the old store.")
            String writeBack,

            @Meaning("The reason why there is no progress; empty while there is.")
            String failure,

            List<ReplicationRoutes.FailedVersion> failed,

            @Meaning("Whether more versions have failed than are named.")
            boolean moreFailed,

            @Meaning("The permissions and features that the trial at the start has found missing.")
            List<String> warnings,

            @Meaning("The calls that it could not try, with the reasons.")
            List<String> unchecked) {}

    private AdoptionRoutes(
            AdminDependencies dependencies, AdminScopeCheck reach, Remotes remotes, Adoptions adoptions) {
        this.dependencies = dependencies;
        this.remotes = remotes;
        this.adoptions = adoptions;
        this.buckets = new NamedBuckets(dependencies, reach);
    }

    public static List<Route> of(
            AdminDependencies dependencies, AdminScopeCheck reach, Remotes remotes, Adoptions adoptions) {
        AdoptionRoutes operations = new AdoptionRoutes(dependencies, reach, remotes, adoptions);
        return List.of(
                route(
                                "ListAdoptions",
                                "GET adoptions",
                                READ_ONLY,
                                "Shows the buckets that are moving in from other stores.")
                        .paged()
                        .lists(ListedAdoption.class, operations::list),
                route(
                                "GetAdoption",
                                "GET " + OF_BUCKET,
                                READ_ONLY,
                                "Shows the adoption of a bucket. 404 NoSuchAdoption once it has ended.")
                        .answers(ListedAdoption.class, operations::get),
                route(
                                "StartAdoption",
                                "PUT " + OF_BUCKET,
                                FULL,
                                "Begins to move a bucket of a remote into an empty bucket. 502 RemoteFailed.")
                        .body(
                                Field.name("source", "REMOTE/BUCKET.").needed(),
                                Field.flag("oneWay", "Whether new writes stay here, so that there is no way back."))
                        .does(operations::start),
                route(
                                "ProveAdoption",
                                "POST " + OF_BUCKET + "/prove",
                                OPERATIONS,
                                "Asks for a new pass over both buckets.")
                        .does(operations::prove),
                route(
                                "FinishAdoption",
                                "POST " + OF_BUCKET + "/finish",
                                FULL,
                                "Ends an adoption whose last pass has proved every object.")
                        .does(operations::finish),
                route(
                                "AbortAdoption",
                                "POST " + OF_BUCKET + "/abort",
                                FULL,
                                "Gives an adoption up. The bucket loses the versions that were not copied yet.")
                        .body(Field.flag("force", "Whether the old store may lack writes that clients have made here."))
                        .does(operations::abort));
    }

    private Page<ListedAdoption> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        List<ListedAdoption> listed = new ArrayList<>();
        BucketsReply page = dependencies.buckets().list(null, "", request.parameter("after"), "", request.limit());
        for (Bucket bucket : page.buckets()) {
            adoptions.status(bucket).ifPresent(status -> listed.add(listed(bucket, status)));
        }
        return Page.of(listed, page.next());
    }

    private ListedAdoption get(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = buckets.allowed(request);
        return listed(bucket, status(bucket));
    }

    private Adoptions.Status status(Bucket bucket) throws AdminException, RefusedException, RequestException {
        return adoptions
                .status(bucket)
                .orElseThrow(() -> new AdminException(404, "NoSuchAdoption", "the bucket is not adopting a store"));
    }

    private static ListedAdoption listed(Bucket bucket, Adoptions.Status status) {
        AdoptionProgress progress = status.progress();
        AdoptionProgress.Pass answer = status.answer();
        AdoptionProgress.Pass pass =
                answer != null ? answer : progress.current() != null ? progress.current() : progress.last();
        AdoptionProgress.Counts counts = pass == null ? AdoptionProgress.Counts.NONE : pass.counts();
        // An abort may follow a last pass that has failed, and needs none of its versions.
        SetAside failed =
                pass == null || status.adoption().stage() == Adoption.Stage.ABORTING ? SetAside.NONE : pass.failed();
        TrialReport trial = Objects.requireNonNullElse(status.adoption().trial(), TrialReport.NONE);
        return new ListedAdoption(
                bucket.qualifiedName(),
                status.adoption().source().toString(),
                state(status, pass),
                answer == null,
                counts.versions(),
                counts.bytes(),
                counts.superseded(),
                counts.copiedVersions(),
                counts.copiedBytes(),
                answer != null && answer.provesAll() ? Times.text(answer.millis()) : "",
                status.writeBack() == null ? "off" : ReplicationRoutes.state(status.writeBack()),
                status.failure(),
                ReplicationRoutes.FailedVersion.of(failed.named(), true),
                failed.unnamedSinceMillis() != 0,
                trial.warnings(),
                trial.unchecked());
    }

    private static String state(Adoptions.Status status, AdoptionProgress.@Nullable Pass pass) {
        if (!status.failure().isEmpty()) {
            return "interrupted";
        }
        if (status.adoption().stage() != Adoption.Stage.ADOPTING) {
            return ReplicationRoutes.word(status.adoption().stage());
        }
        if (status.answer() != null) {
            return status.answer().provesAll() ? "proved" : "failing";
        }
        return pass != null && pass.equals(status.progress().current()) && pass.copying() ? "copying" : "listing";
    }

    private void start(AdminRequest request) throws AdminException, RequestException {
        Bucket bucket = buckets.allowed(request);
        RemoteBucket source = ReplicationRoutes.named(request.required("source"));
        if (source.isLocal()) {
            throw AdminException.invalid("the source must be REMOTE/BUCKET");
        }
        if (remotes.find(source.remote()).isEmpty()) {
            throw AdminException.noSuchRemote(source.remote());
        }
        // Deletions are written back, so they would reach any bucket of the remote, including one with replicas or a
        // tier.
        if (!request.flag("oneWay")
                && adoptions
                        .of(bucket)
                        .filter(running -> running.source().equals(source))
                        .isEmpty()) {
            request.protect(Act.CHANGE_REMOTE, "remote bucket " + source, bucket.id());
        }
        try {
            adoptions.start(bucket, source, !request.flag("oneWay"));
        } catch (IOException e) {
            throw AdminException.remoteFailed(source.remote(), e);
        }
        awaitOtherGateways();
    }

    /** Clients may switch as soon as the start has returned, and a gateway that has cached the bucket would serve it as an empty one. */
    private static void awaitOtherGateways() {
        try {
            Thread.sleep(Recent.MAX_AGE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void prove(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = buckets.allowed(request);
        status(bucket);
        adoptions.prove(bucket);
    }

    private void finish(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = buckets.allowed(request);
        Adoptions.Status status = status(bucket);
        try {
            adoptions.finish(bucket, status);
        } catch (IOException e) {
            throw AdminException.remoteFailed(status.adoption().remote(), e);
        }
    }

    private void abort(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = buckets.allowed(request);
        Adoptions.Status status = status(bucket);
        Adoptions.requireAbortable(status, request.flag("force"));
        if (status.adoption().stage() != Adoption.Stage.ABORTING) {
            request.check().protect(Act.GIVE_UP_DATA, bucket, status.adoption().source());
        }
        adoptions.abort(bucket, status, request.flag("force"));
    }
}
