package io.coffer.gateway.api.admin.storage;

import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.access.auth.BucketAccess;
import io.coffer.gateway.access.request.UploadIds;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.object.BucketLister;
import io.coffer.gateway.store.object.ObjectLookup;
import io.coffer.gateway.store.object.ObjectService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The routes that explain the size of a bucket. Thread-safe. */
public final class SizeRoutes {
    /** Bounds the versions or parts that one call reads. */
    private static final int MAX_ROWS = 50_000;

    /** A part counts only when it is complete, which can take hours, and some backup programs pause during the working day. */
    private static final Duration IDLE = Duration.ofDays(1);

    private final AdminDependencies dependencies;
    private final NamedBuckets named;
    private final ObjectLookup lookup;
    private final BucketLister lister;
    private final BucketAccess access;

    record DividedSize(
            long objects,
            long currentBytes,
            long olderVersions,
            long olderBytes,

            @Meaning(
                    "False if currentBytes may include bytes of older versions or uploads, whose figures are then lower bounds.")
            boolean exact,

            @Meaning("The versions and delete markers that the recovery window keeps.")
            long keptVersions,

            long keptBytes,
            long uploads,
            long uploadBytes) {}

    public record UnfinishedUpload(
            String key,
            String uploadId,
            String begun,

            @Meaning("Null without s3:ListMultipartUploadParts.") @Nullable
            Long bytes,

            @Meaning("The time of its latest part, or else its beginning; null if bytes is.") @Nullable
            String lastActive,

            @Meaning("Whether lastActive is more than a day ago.")
            boolean idle) {}

    SizeRoutes(
            AdminDependencies dependencies,
            AdminScopeCheck reach,
            ObjectService objects,
            DeliveryDependencies delivery) {
        this.dependencies = dependencies;
        this.named = new NamedBuckets(dependencies, reach);
        this.lookup = objects.lookup();
        this.lister = new BucketLister(dependencies.metadata());
        this.access = new BucketAccess(delivery.access(), dependencies.resources());
    }

    List<Route> all() {
        return List.of(
                route(
                                "GetBucketSize",
                                "GET buckets/{bucket}/size",
                                Access.READ_ONLY.orOwn("s3:ListBucketVersions"),
                                "Divides a bucket's size into current objects, older versions, kept data and unfinished uploads. It seeks older versions among the first 50,000 entries.")
                        .answers(DividedSize.class, request -> size(named.allowed(request))),
                route(
                                "ListUnfinishedUploads",
                                "GET buckets/{bucket}/uploads",
                                Access.SIGNED,
                                "Lists a bucket's multipart uploads with their sizes. Every caller needs s3:ListBucketMultipartUploads.")
                        .paged()
                        .lists(UnfinishedUpload.class, this::unfinished));
    }

    /** Only the bytes of older versions have no counter. The search for them ends as soon as all are found. */
    private DividedSize size(Bucket bucket) throws RequestException {
        List<UsageReply> usage = dependencies.buckets().usage(bucket);
        long older = sum(usage, part -> part.versions() - part.objects());
        LongSummaryStatistics found = new LongSummaryStatistics();
        String key = "";
        VersionSelector after = null;
        boolean more = older > 0;
        // A copy that a rollback has made counts for its original.
        Set<List<?>> restored = new HashSet<>();
        for (int read = 0; more && read < MAX_ROWS; read += Query.MAX_PAGE) {
            BucketLister.Page<ObjectVersion> page = lister.versions(bucket, "", "", key, after, Query.MAX_PAGE);
            for (Entry<ObjectVersion> entry : page.entries()) {
                if (entry instanceof Entry.Item<ObjectVersion>(ObjectVersion version)) {
                    if (!version.key().equals(key)) {
                        restored.clear();
                    }
                    key = version.key();
                    after = new VersionSelector.Exact(version.version());
                    List<?> content = List.of(version.etag(), version.size(), version.modifiedMillis());
                    if (!version.latest() && !version.deleteMarker()) {
                        found.accept(restored.contains(content) ? 0 : version.size());
                    }
                    if (version.provenance().restoration() != null) {
                        restored.add(content);
                    }
                }
            }
            more = page.truncated() && found.getCount() < older;
        }
        long uploaded = sum(usage, UsageReply::uploadBytes);
        return new DividedSize(
                sum(usage, UsageReply::objects),
                Math.max(0, sum(usage, UsageReply::bytes) - uploaded - found.getSum()),
                older,
                found.getSum(),
                !more,
                sum(usage, UsageReply::keptVersions),
                sum(usage, UsageReply::keptBytes),
                sum(usage, UsageReply::uploads),
                uploaded);
    }

    private static long sum(List<UsageReply> usage, ToLongFunction<UsageReply> counter) {
        return usage.stream().mapToLong(counter).sum();
    }

    /** The cursor is an upload's id, a slash and its key. */
    private Page<UnfinishedUpload> unfinished(AdminRequest request) throws AdminException, RequestException {
        Bucket bucket = named.visible(request);
        if (!access.listsUploads(request.signed(), bucket)) {
            throw AdminException.denied("this needs s3:ListBucketMultipartUploads on the bucket");
        }
        String cursor = request.parameter("after");
        int slash = cursor.indexOf('/');
        UploadId after = cursor.isEmpty()
                ? null
                : UploadIds.parse(cursor.substring(0, Math.max(0, slash)))
                        .orElseThrow(
                                () -> AdminException.invalid("'after' must be the field next of the previous page"));
        BucketLister.Page<Upload> page =
                lister.uploads(bucket, "", "", cursor.substring(slash + 1), after, request.limit());
        List<UnfinishedUpload> items = new ArrayList<>();
        int read = 0;
        for (Entry<Upload> entry : page.entries()) {
            if (read < MAX_ROWS && entry instanceof Entry.Item<Upload>(Upload upload)) {
                boolean shown = access.listsParts(request.signed(), bucket, upload);
                List<ObjectPart> sent = shown ? partsOf(bucket, upload) : List.of();
                long active = sent.stream()
                        .mapToLong(ObjectPart::modifiedMillis)
                        .max()
                        .orElse(upload.initiatedMillis());
                items.add(new UnfinishedUpload(
                        upload.key(),
                        upload.id().toString(),
                        Times.text(upload.initiatedMillis()),
                        shown ? sent.stream().mapToLong(ObjectPart::size).sum() : null,
                        shown ? Times.text(active) : null,
                        shown && dependencies.clock().millis() - active > IDLE.toMillis()));
                read += sent.size();
                cursor = upload.id() + "/" + upload.key();
            }
        }
        return Page.of(items, page.truncated() || items.size() < page.entries().size() ? cursor : "");
    }

    /** An upload that has ended since the listing has no parts. */
    private List<ObjectPart> partsOf(Bucket bucket, Upload upload) throws RequestException {
        try {
            return lookup.uploadedParts(bucket, upload);
        } catch (RequestException e) {
            if (e.error() != RequestError.NO_SUCH_UPLOAD) {
                throw e;
            }
            return List.of();
        }
    }
}
