package io.coffer.gateway.api.admin.domain;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.HostMatch;
import io.coffer.gateway.feature.domain.Domain;
import io.coffer.gateway.feature.domain.DomainCertificate;
import io.coffer.gateway.feature.domain.DomainException;
import io.coffer.gateway.feature.domain.Domains;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The own domains of sites in the admin interface. Thread-safe. */
public final class DomainOperations {
    private final Domains domains;
    private final MetadataService metadata;

    public record ListedDomain(
            String name,
            @Meaning("website or delivery.") String kind,
            String bucket,

            @Meaning("ACTIVE, or BUCKET_GONE once its bucket is deleted. A new bucket of that name does not get it.")
            String state,

            @Meaning("When its certificate ends; empty if it has none.")
            String certificateExpires) {}

    @FunctionalInterface
    private interface Call {
        Domain run() throws DomainException, RefusedException, RequestException;
    }

    DomainOperations(AdminDependencies dependencies, Domains domains) {
        this.domains = domains;
        this.metadata = dependencies.metadata();
    }

    Page<ListedDomain> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        int limit = request.limit();
        List<ListedDomain> page = new ArrayList<>();
        for (Domain domain :
                domains.all().tailMap(request.parameter("after"), false).values()) {
            if (page.size() == limit) {
                return Page.of(page, page.getLast().name());
            }
            page.add(listed(domain));
        }
        return Page.all(page);
    }

    ListedDomain show(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return listed(translated(() -> domains.get(request.path("domain"))));
    }

    ListedDomain add(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String name = request.required("name");
        HostMatch.Kind kind = switch (request.optional("kind").strip().toLowerCase(Locale.ROOT)) {
            case "", "website" -> HostMatch.Kind.WEBSITE;
            case "delivery" -> HostMatch.Kind.DELIVERY;
            default -> throw AdminException.invalid("'kind' must be website or delivery");
        };
        DomainCertificate certificate = request.has("certificate") || request.has("key") ? certificate(request) : null;
        Bucket bucket = metadata.bucket(request.required("bucket"));
        return listed(translated(() -> domains.add(name, kind, bucket, certificate)));
    }

    ListedDomain setCertificate(AdminRequest request) throws AdminException, RefusedException, RequestException {
        DomainCertificate certificate = certificate(request);
        return listed(translated(() -> domains.setCertificate(request.path("domain"), certificate)));
    }

    void removeCertificate(AdminRequest request) throws AdminException, RefusedException, RequestException {
        translated(() -> domains.removeCertificate(request.path("domain")));
    }

    void remove(AdminRequest request) throws AdminException, RefusedException, RequestException {
        translated(() -> domains.remove(request.path("domain")));
    }

    private static DomainCertificate certificate(AdminRequest request) throws AdminException {
        return new DomainCertificate(request.required("certificate"), request.optional("key"));
    }

    private ListedDomain listed(Domain domain) throws RequestException {
        return new ListedDomain(
                domain.name(),
                domain.kind().name().toLowerCase(Locale.ROOT),
                domain.bucket(),
                hasItsBucket(domain) ? "ACTIVE" : "BUCKET_GONE",
                domain.hasCertificate() ? Times.text(domain.certificateEndMillis()) : "");
    }

    private boolean hasItsBucket(Domain domain) throws RequestException {
        return metadata.findBucket(domain.bucket(), "")
                .filter(bucket -> bucket.id().equals(domain.bucketId()))
                .isPresent();
    }

    private static Domain translated(Call call) throws AdminException, RefusedException, RequestException {
        try {
            return call.run();
        } catch (DomainException e) {
            throw refusal(e);
        }
    }

    static AdminException refusal(DomainException e) {
        String why = String.valueOf(e.getMessage());
        return switch (e.reason()) {
            case INVALID -> AdminException.invalid(why);
            case INVALID_CERTIFICATE -> new AdminException(400, "InvalidCertificate", why);
            case NO_SUCH_DOMAIN -> new AdminException(404, "NoSuchDomain", why);
            case TAKEN -> new AdminException(409, "DomainTaken", why);
            case TOO_MANY -> new AdminException(409, "TooManyDomains", why);
            case NO_SUCH_CERTIFICATE -> new AdminException(404, "NoSuchCertificate", why);
            case TOO_MANY_CERTIFICATES -> new AdminException(409, "TooManyCertificates", why);
        };
    }
}
