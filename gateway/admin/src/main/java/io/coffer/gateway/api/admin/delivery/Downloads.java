package io.coffer.gateway.api.admin.delivery;

import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.Download;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.delivery.Caching;
import io.coffer.gateway.feature.delivery.ObjectServer;
import io.coffer.gateway.feature.delivery.Terms;
import io.coffer.gateway.feature.delivery.Visit;
import org.jspecify.annotations.Nullable;

/** Reads an object through the admin interface: as it is stored now, past the cache, and whatever the delivery policy is. Thread-safe. */
final class Downloads {
    private final DeliveryDependencies delivery;
    private final Callers callers;

    Downloads(Callers callers, DeliveryDependencies delivery) {
        this.delivery = delivery;
        this.callers = callers;
    }

    Download open(AdminRequest request) throws AdminException, RequestException {
        String key = request.parameter("key");
        if (key.isEmpty()) {
            throw AdminException.invalid("'key' is missing");
        }
        Keys.check(key);
        String versionId = request.parameter("versionId").isEmpty() ? null : request.parameter("versionId");
        boolean pdf = request.switchedOn("pdf");
        Callers.Call call = callers.ofDownload(request).reading(key, versionId);
        Visit visit = visit(request.signed(), request.signed().headers());
        S3Response object = read(delivery, request, call, visit, key, versionId);
        return new Download(visit, guarded(object, key.substring(key.lastIndexOf('/') + 1), pdf));
    }

    /** @param headers may have conditions and a range */
    static Visit visit(Request signed, Headers headers) {
        return new Visit(
                new RequestHead("GET", signed.rawPath(), 1, headers, 0, true, false),
                signed.peer(),
                signed.id(),
                signed.nowMillis());
    }

    /** Authorises and opens one object. The caller sends or closes its body. */
    static S3Response read(
            DeliveryDependencies delivery,
            AdminRequest request,
            Callers.Call call,
            Visit visit,
            String key,
            @Nullable String versionId)
            throws AdminException, RequestException {
        Permit permit = call.reads(key, versionId);
        if (permit == null) {
            throw Callers.lacking("s3:GetObject on the object");
        }
        requireOffered(call, request.signed());
        request.charge(call.bucket(), RequestClass.READ);
        Terms terms = new Terms(Terms.OK, Caching.NEVER, version -> {
            permit.check(version);
            call.requireKeyOf(version);
        });
        ObjectServer objects = new ObjectServer(delivery.objects().at(VersionIds.of(versionId)));
        try {
            return objects.answer(visit, call.bucket(), key, terms);
        } catch (RequestException e) {
            boolean missing = e.error() == RequestError.NO_SUCH_KEY || e.error() == RequestError.NO_SUCH_VERSION;
            throw missing && !call.mayKnowWhatIsMissing(key) ? new RequestException(RequestError.ACCESS_DENIED) : e;
        }
    }

    static void requireOffered(Callers.Call call, Request signed) throws AdminException {
        Switches switches = call.switches();
        if (switches.get(Switch.ACCESS_MODE) == Choices.AccessMode.WRITE_ONLY && !call.isFullOperator()) {
            throw AdminException.denied(
                    "only a full operator can read this bucket: " + switches.explain(Switch.ACCESS_MODE));
        }
        if (!signed.secure()
                && switches.get(Switch.TRANSPORT) == Choices.Transport.HTTPS_ONLY
                && !signed.peer().address().getAddress().isLoopbackAddress()) {
            throw AdminException.denied(
                    "this bucket's objects leave this host by HTTPS only: " + switches.explain(Switch.TRANSPORT));
        }
    }

    /**
     * A stored page must never run at the address of the admin interface. Browsers show no PDF in a sandbox, so a PDF is made harmless by its
     * type, which they may not second-guess.
     */
    private static S3Response guarded(S3Response response, String name, boolean pdf) {
        Headers.Builder headers = pdf
                ? new Headers.Builder()
                        .add("Content-Disposition", disposition("inline", name))
                        .add("Content-Type", "application/pdf")
                        .add("Content-Security-Policy", "frame-ancestors 'self'")
                : attachment(name);
        headers.addAll(response.headers()
                .without(header -> header.equals("content-disposition") || (pdf && header.equals("content-type"))));
        return new S3Response(response.status(), headers.build(), response.content());
    }

    private static Headers.Builder attachment(String name) {
        return new Headers.Builder()
                .add("Content-Disposition", disposition("attachment", name))
                .add("Content-Security-Policy", "sandbox");
    }

    private static String disposition(String kind, String name) {
        return kind + "; filename*=UTF-8''" + UriEncoding.component(name);
    }
}
