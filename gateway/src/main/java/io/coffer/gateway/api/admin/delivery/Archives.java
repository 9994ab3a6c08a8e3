package io.coffer.gateway.api.admin.delivery;

import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.access.share.DocumentMemory;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.DeliveryParts;
import io.coffer.gateway.api.admin.route.Download;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.HttpDate;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.feature.delivery.Visit;
import io.coffer.gateway.store.object.BucketLister;
import io.coffer.gateway.store.object.ObjectService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Streams a folder, or some of its entries, as a ZIP archive. The keys are listed first, so that most refusals come before the first byte.
 * Each object is then read like a single download. Thread-safe.
 */
final class Archives {
    /** The format ends with a directory of all entries, which is kept in memory until then. */
    static final int MAX_OBJECTS = 100_000;

    private static final int BYTES_PER_ENTRY = 400;
    private static final int BYTES_PER_CHARACTER = 4;
    private static final int BYTES_PER_ARCHIVE = 1 << 20;
    private static final long MEMORY_BYTES = Runtime.getRuntime().maxMemory() / 8;

    /** The part of that memory that any account can get. */
    private static final long ASSURED_BYTES = MEMORY_BYTES * 2 / 3;

    private static final Set<Integer> SKIPPED_STATUSES = Set.of(403, 404);

    private final AdminParts parts;
    private final ObjectService objects;
    private final DeliveryParts delivery;
    private final Callers callers;
    private final DocumentMemory memory = new DocumentMemory(MEMORY_BYTES);

    Archives(AdminParts parts, Callers callers, ObjectService objects, DeliveryParts delivery) {
        this.parts = parts;
        this.objects = objects;
        this.delivery = delivery;
        this.callers = callers;
    }

    Download open(AdminRequest request) throws AdminException, RequestException {
        String prefix = request.parameter("prefix");
        if (!prefix.isEmpty() && !prefix.endsWith("/")) {
            throw AdminException.invalid("'prefix' must be empty or end with a slash");
        }
        Keys.check(prefix);
        boolean dryRun = request.switchedOn("dryRun");
        Callers.Call call = callers.ofDownload(request).listing(prefix);
        Downloads.requireOffered(call, request.signed());
        request.charge(call.bucket(), RequestClass.LIST);
        Visit visit = Downloads.visit(request.signed(), Headers.EMPTY);
        Archive archive = new Archive(request, call.bucket(), prefix);
        boolean handedOver = false;
        try {
            archive.collect(call, request.parameters("name"));
            request.note("objects", Integer.toString(archive.paths.size()));
            if (dryRun) {
                return new Download(visit, S3Response.empty(200, Headers.of("Cache-Control", "no-store")));
            }
            String folder = prefix.isEmpty() ? "" : prefix.substring(0, prefix.length() - 1);
            String name = folder.substring(folder.lastIndexOf('/') + 1);
            Headers headers = Downloads.attachment(
                            (name.isEmpty() ? call.bucket().resourceName() : name) + ".zip")
                    .add("Content-Type", "application/zip")
                    .add("Cache-Control", "no-store")
                    .add("X-Accel-Buffering", "no")
                    .build();
            handedOver = true;
            return new Download(visit, new S3Response(200, headers, new S3Response.Content.Stream(-1, archive)));
        } finally {
            if (!handedOver) {
                archive.close();
            }
        }
    }

    /** One archive, with the memory of its names. */
    private final class Archive implements S3Response.Body {
        private final AdminRequest request;
        private final Bucket bucket;
        private final String prefix;
        private final DocumentMemory.Share share;
        private long callerCheckedMillis;
        private long heldBytes;

        /** The keys without the prefix. */
        private final Set<String> paths = new LinkedHashSet<>();

        Archive(AdminRequest request, Bucket bucket, String prefix) {
            this.request = request;
            this.bucket = bucket;
            this.prefix = prefix;
            this.callerCheckedMillis = request.signed().nowMillis();
            this.share = memory.share(Party.of(request.caller().identity()));
        }

        void collect(Callers.Call call, List<String> names) throws AdminException, RequestException {
            hold(BYTES_PER_ARCHIVE);
            if (names.isEmpty()) {
                addFolder(prefix);
            }
            for (String name : new LinkedHashSet<>(names)) {
                Keys.check(prefix + name);
                if (!name.endsWith("/")) {
                    add(name);
                } else if (call.lists(prefix + name)) {
                    addFolder(prefix + name);
                } else {
                    throw Callers.lacking("s3:ListBucket on the folder " + prefix + name);
                }
            }
            if (paths.isEmpty()) {
                throw new AdminException(404, "NoSuchKey", "there are no objects in this folder");
            }
        }

        private void addFolder(String folder) throws AdminException, RequestException {
            String after = "";
            BucketLister.Page<ObjectVersion> page;
            do {
                page = objects.list().objects(bucket, folder, "", after, AdminRequest.MAX_LIMIT);
                for (Entry<ObjectVersion> entry : page.entries()) {
                    if (entry instanceof Entry.Item<ObjectVersion>(ObjectVersion object)) {
                        after = object.key();
                        add(after.substring(prefix.length()));
                    }
                }
            } while (page.truncated());
        }

        private void hold(int bytes) throws AdminException, RequestException {
            heldBytes += bytes;
            try {
                share.take(bytes);
            } catch (RequestException e) {
                if (heldBytes <= ASSURED_BYTES) {
                    throw e;
                }
                throw new AdminException(
                        409,
                        "LimitExceeded",
                        "the names of these objects exceed this gateway's memory for an archive: download subfolders, or use an S3 client");
            }
        }

        private void add(String path) throws AdminException, RequestException {
            if (paths.add(path)) {
                hold(BYTES_PER_ENTRY + BYTES_PER_CHARACTER * path.length());
            }
            if (paths.size() > MAX_OBJECTS) {
                throw new AdminException(
                        409,
                        "LimitExceeded",
                        "an archive holds at most " + MAX_OBJECTS
                                + " objects: download subfolders, or use an S3 client");
            }
        }

        @Override
        public void writeTo(ResponseSink sink) throws IOException {
            ArchiveNames names = new ArchiveNames(List.copyOf(paths));
            Map<String, String> skipped = new LinkedHashMap<>();
            try (ZipSink zip = new ZipSink(sink)) {
                for (String path : paths) {
                    requireCaller();
                    try {
                        write(zip, names, path);
                    } catch (AdminException e) {
                        skipped.put(path, e.code());
                    } catch (RequestException e) {
                        // The objects of a view that has ended still exist, so an archive without them must not look
                        // complete.
                        boolean viewEnded = bucket.isView() && e.error() == RequestError.NO_SUCH_BUCKET;
                        if (viewEnded || !SKIPPED_STATUSES.contains(e.error().status())) {
                            throw new IOException("an object of the archive cannot be read", e);
                        }
                        skipped.put(path, e.error().code());
                    }
                }
                if (!skipped.isEmpty()) {
                    zip.add(ArchiveNames.SKIPPED, request.signed().nowMillis(), entry -> name(skipped, entry));
                }
                zip.finish();
            }
        }

        /** An archive can take hours, and must not open further objects for a caller who was locked out meanwhile. */
        private void requireCaller() throws IOException {
            long now = parts.clock().millis();
            if (Math.abs(now - callerCheckedMillis) < Recent.MAX_AGE_MILLIS) {
                return;
            }
            try {
                if (!parts.identities()
                        .credentials()
                        .stands(request.caller().identity().standing().lineage())) {
                    throw new IOException("the key, user, account or tenant of an archive's caller is no longer valid");
                }
            } catch (RequestException e) {
                throw new IOException("the caller of an archive cannot be checked", e);
            }
            callerCheckedMillis = now;
        }

        private void write(ZipSink zip, ArchiveNames names, String path)
                throws AdminException, RequestException, IOException {
            Callers.Call call = callers.ofDownload(request);
            if (!call.bucket().id().equals(bucket.id()) || call.bucket().momentMicros() != bucket.momentMicros()) {
                throw NamedBuckets.missing(request);
            }
            Visit visit = Downloads.visit(request.signed(), Headers.EMPTY);
            S3Response object = Downloads.read(delivery, request, call, visit, prefix + path, null);
            long modified = TimeUnit.SECONDS.toMillis(
                    HttpDate.parse(String.valueOf(object.headers().first("Last-Modified")))
                            .orElse(0));
            if (object.content() instanceof S3Response.Content.Stream(long _, S3Response.Body body)) {
                try (body) {
                    zip.add(names.ofFile(path), modified, body);
                }
                return;
            }
            String name = (prefix + path).endsWith("/") ? names.ofDirectory(path) : names.ofFile(path);
            if (!name.isEmpty()) {
                zip.add(name, modified, _ -> {});
            }
        }

        private void name(Map<String, String> skipped, ResponseSink entry) throws IOException {
            entry.write(StandardCharsets.UTF_8.encode("These objects are not in this archive:\n"));
            for (Map.Entry<String, String> object : skipped.entrySet()) {
                String key = (prefix + object.getKey()).replaceAll("\\p{Cc}", "?");
                entry.write(StandardCharsets.UTF_8.encode(object.getValue() + '\t' + key + '\n'));
            }
        }

        @Override
        public void close() {
            share.close();
        }
    }
}
