package io.coffer.gateway.api.admin.delivery;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.Download;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.feature.delivery.FolderArchives;
import io.coffer.gateway.feature.delivery.Visit;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;

/** Downloads a folder, or some of its entries, as an archive with the caller's rights. Thread-safe. */
final class Archives {
    private final AdminDependencies dependencies;
    private final DeliveryDependencies delivery;
    private final Callers callers;

    Archives(AdminDependencies dependencies, Callers callers, DeliveryDependencies delivery) {
        this.dependencies = dependencies;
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
        FolderArchives.Archive archive = delivery.archives()
                .begin(
                        Party.of(request.caller().identity()),
                        call.bucket(),
                        prefix,
                        new CallersObjects(request, call.bucket()),
                        visit.nowMillis());
        boolean handedOver = false;
        try {
            collect(archive, call, prefix, request.parameters("name"));
            request.note("objects", Integer.toString(archive.size()));
            if (dryRun) {
                return new Download(visit, S3Response.empty(200, Headers.of("Cache-Control", "no-store")));
            }
            handedOver = true;
            return new Download(visit, archive.response());
        } finally {
            if (!handedOver) {
                archive.close();
            }
        }
    }

    private static void collect(FolderArchives.Archive archive, Callers.Call call, String prefix, List<String> names)
            throws AdminException, RequestException {
        if (names.isEmpty()) {
            archive.addFolder(prefix);
        }
        for (String name : new LinkedHashSet<>(names)) {
            Keys.check(prefix + name);
            if (!name.endsWith("/")) {
                archive.add(name);
            } else if (call.lists(prefix + name)) {
                archive.addFolder(prefix + name);
            } else {
                throw Callers.lacking("s3:ListBucket on the folder " + prefix + name);
            }
        }
        if (archive.size() == 0) {
            throw new AdminException(404, "NoSuchKey", "there are no objects in this folder");
        }
    }

    private final class CallersObjects implements FolderArchives.Source {
        private final AdminRequest request;
        private final Bucket bucket;
        private long callerCheckedMillis;

        CallersObjects(AdminRequest request, Bucket bucket) {
            this.request = request;
            this.bucket = bucket;
            this.callerCheckedMillis = request.signed().nowMillis();
        }

        @Override
        public S3Response open(String key) throws RequestException, IOException {
            requireCaller();
            Callers.Call call = callers.ofDownload(request);
            if (!call.bucket().id().equals(bucket.id()) || call.bucket().momentMicros() != bucket.momentMicros()) {
                throw NamedBuckets.missing(request);
            }
            Visit visit = Downloads.visit(request.signed(), Headers.EMPTY);
            try {
                return Downloads.read(delivery, request, call, visit, key, null);
            } catch (AdminException denied) {
                throw new RequestException(RequestError.ACCESS_DENIED);
            }
        }

        /** An archive can take hours, and must not open further objects for a caller who was locked out meanwhile. */
        private void requireCaller() throws IOException {
            long now = dependencies.clock().millis();
            if (Math.abs(now - callerCheckedMillis) < Recent.MAX_AGE_MILLIS) {
                return;
            }
            try {
                if (!dependencies
                        .identities()
                        .credentials()
                        .stands(request.caller().identity().standing().lineage())) {
                    throw new IOException("the key, user, account or tenant of an archive's caller is no longer valid");
                }
            } catch (RequestException e) {
                throw new IOException("the caller of an archive cannot be checked", e);
            }
            callerCheckedMillis = now;
        }
    }
}
