package io.coffer.gateway.api.admin.monitoring;

import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.trust.ClientTrust;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.inspect.Scrapes;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The route for the facts of a scrape configuration. */
public final class ScrapeRoutes {
    private ScrapeRoutes() {}

    /**
     * @param authority the cluster's roots for clients in PEM; empty in a single-node deployment
     * @param limited whether this process serves metrics only to listed addresses
     */
    public record ScrapeConfig(
            String clusterId,
            boolean singleNode,
            List<ScrapeTarget> targets,
            String token,
            String authority,
            boolean limited) {}

    public record ScrapeTarget(String address, boolean secure, boolean up, boolean loopback) {}

    public static List<Route> of(
            AdminDependencies dependencies,
            Scrapes scrapes,
            Supplier<Optional<X509Certificate>> authority,
            boolean limited) {
        return List.of(route(
                        "CreateScrapeConfig",
                        "POST scrape-config",
                        OPERATIONS,
                        "Returns the targets for Prometheus, the cluster's authority, and a token that can only read metrics.")
                .body(Field.flag("newToken", "Revoke all earlier tokens."))
                .answers(
                        ScrapeConfig.class,
                        request -> new ScrapeConfig(
                                dependencies.metadata().clusterId(),
                                scrapes.targets().isSingleNode(),
                                scrapes.targets().all().stream()
                                        .map(one ->
                                                new ScrapeTarget(one.address(), one.secure(), one.up(), one.loopback()))
                                        .toList(),
                                request.flag("newToken")
                                        ? scrapes.token().replace()
                                        : scrapes.token().current(),
                                roots(dependencies, authority.get()),
                                limited)));
    }

    /** Until an upgrade is finished, gateways present their node certificates, which only the authority itself verifies. */
    private static String roots(AdminDependencies dependencies, Optional<X509Certificate> authority)
            throws RequestException {
        String roots =
                ClientTrust.stored(dependencies.metadata()).read().value().roots();
        return roots.isEmpty() ? authority.map(ScrapeRoutes::pem).orElse("") : roots;
    }

    public static String pem(X509Certificate certificate) {
        try {
            return "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded())
                    + "\n-----END CERTIFICATE-----\n";
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate can be encoded", e);
        }
    }
}
