package io.coffer.gateway.api.admin.domain;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.tls.GivenCertificate;
import io.coffer.gateway.feature.domain.DomainException;
import io.coffer.gateway.feature.domain.InstalledCertificates;
import java.util.List;

/** The routes for the operator's certificates of the store's own names. Thread-safe. */
public final class InstalledCertificateRoutes {
    private final InstalledCertificates installed;

    record InstalledCertificate(
            @Meaning("The host names, wildcards and addresses for which it is presented.")
            List<String> names,

            String issuer,
            String expires,
            @Meaning("The fingerprint of the certificate.") String sha256,

            @Meaning("The names of the certificates that it has replaced.")
            List<String> replaced) {}

    private InstalledCertificateRoutes(InstalledCertificates installed) {
        this.installed = installed;
    }

    public static List<Route> of(InstalledCertificates installed) {
        InstalledCertificateRoutes routes = new InstalledCertificateRoutes(installed);
        return List.of(
                route(
                                "InstallCertificate",
                                "POST certificates/installed",
                                FULL,
                                "Installs a certificate on all gateways, in place of those whose names it covers. It needs HTTPS or loopback. 400 InvalidCertificate with the cause.")
                        .body(
                                Field.text("certificate", "The chain in PEM, the server's certificate first.")
                                        .needed(),
                                Field.text(
                                        "key",
                                        "Its private key in PEM, unless the chain's text has it. It is never shown again."))
                        .answers(InstalledCertificate.class, routes::install),
                route(
                                "RemoveCertificate",
                                "DELETE certificates/installed/{certificate}",
                                FULL,
                                "Removes the installed certificate that has this name, and erases its key.")
                        .does(routes::remove));
    }

    private InstalledCertificate install(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        ClientInfo client = request.signed().peer();
        if (!client.secure() && !client.address().getAddress().isLoopbackAddress()) {
            throw AdminException.invalid(
                    "a private key must not travel over plain HTTP: use HTTPS, or the loopback address on the store's host");
        }
        try {
            GivenCertificate given = installed.check(request.required("certificate"), request.optional("key"));
            protect(request, given);
            List<String> replaced = installed.install(given).stream()
                    .map(InstalledCertificates::nameOf)
                    .toList();
            return new InstalledCertificate(
                    given.names(),
                    given.issuer(),
                    Times.text(given.expires().toEpochMilli()),
                    given.fingerprint(),
                    replaced);
        } catch (DomainException e) {
            throw DomainOperations.refusal(e);
        }
    }

    private void remove(AdminRequest request) throws AdminException, RefusedException, RequestException {
        try {
            GivenCertificate found = installed.find(request.path("certificate"));
            protect(request, found);
            installed.remove(found);
        } catch (DomainException e) {
            throw DomainOperations.refusal(e);
        }
    }

    /** The PEM is hidden from approvers and the audit log, so they get a description. */
    private static void protect(AdminRequest request, GivenCertificate certificate) throws RequestException {
        request.note("names", InstalledCertificates.nameOf(certificate));
        request.note("issuer", certificate.issuer());
        request.note("sha256", certificate.fingerprint());
        request.protect(
                Act.CHANGE_ENDPOINT, "certificate for " + certificate.names().getFirst(), certificate.fingerprint());
    }
}
