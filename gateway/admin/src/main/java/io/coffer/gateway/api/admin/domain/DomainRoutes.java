package io.coffer.gateway.api.admin.domain;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.domain.Domains;
import java.util.List;

/**
 * The routes for regions and domains. Only FULL operators change domains: nothing proves who owns a name, and any unknown name may be one by
 * which clients reach S3.
 */
public final class DomainRoutes {
    private DomainRoutes() {}

    public static List<Route> of(AdminDependencies dependencies, Domains customDomains) {
        DomainOperations domains = new DomainOperations(dependencies, customDomains);
        Field certificate = Field.text("certificate", "The chain in PEM, the domain's certificate first.");
        Field key =
                Field.text("key", "Its private key in PEM, unless the chain's text has it. It is never shown again.");
        return List.of(
                route(
                                "ListRegions",
                                "GET regions",
                                READ_ONLY,
                                "Lists the configured regions, and the sites that hold their data.")
                        .lists(RegionOperations.ListedRegion.class, new RegionOperations(dependencies)::list),
                route("ListDomains", "GET domains", READ_ONLY, "Lists the custom domains by name.")
                        .paged()
                        .lists(DomainOperations.ListedDomain.class, domains::list),
                route(
                                "AddDomain",
                                "POST domains",
                                FULL,
                                "Assigns a custom domain to a bucket. 409 DomainTaken if a bucket or the store itself has it.")
                        .body(
                                Field.name("name", "Such as www.example.com.").needed(),
                                Field.name("bucket", "The bucket that it serves.")
                                        .needed(),
                                Field.name("kind", "website, which is the default, or delivery."),
                                certificate,
                                key)
                        .answers(DomainOperations.ListedDomain.class, domains::add),
                route("GetDomain", "GET domains/{domain}", READ_ONLY, "Shows a domain.")
                        .answers(DomainOperations.ListedDomain.class, domains::show),
                route(
                                "RemoveDomain",
                                "DELETE domains/{domain}",
                                FULL,
                                "Removes a domain from its bucket, and erases its certificate.")
                        .does(domains::remove),
                route(
                                "PutDomainCertificate",
                                "PUT domains/{domain}/certificate",
                                FULL,
                                "Gives a domain a certificate, or renews it. 400 InvalidCertificate with the cause.")
                        .body(certificate.needed(), key)
                        .answers(DomainOperations.ListedDomain.class, domains::setCertificate),
                route(
                                "DeleteDomainCertificate",
                                "DELETE domains/{domain}/certificate",
                                FULL,
                                "Erases a domain's certificate.")
                        .does(domains::removeCertificate));
    }
}
