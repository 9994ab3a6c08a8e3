package io.coffer.deploy.cli.admin.config;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin certificate}. */
@Command(
        name = "certificate",
        description = "Certificates of endpoints, domains and nodes, with their expiry and renewal.")
public final class CertificateCommand extends Noun {
    @Command(name = "list", description = "List the certificates, except those of dataservers, which renew themselves.")
    int list() throws AdminFailure {
        return list("certificates", List.of("kind", "name", "node?", "expires", "state", "nextRenewal?", "lastError?"));
    }

    @Command(
            name = "authority",
            description =
                    "Print the certificate for the trust store of a system or browser. It permits only the cluster's present names and addresses.")
    int authority() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode authority = client.get("constrained-authority");
            if (admin.printsJson()) {
                admin.print(authority);
            } else {
                admin.write(authority.path("certificate").asString());
            }
        }
        return 0;
    }

    @Command(name = "renew", description = "Order a certificate by ACME now, or retry a failed order without waiting.")
    int renew(@Parameters(paramLabel = "NAME") String name) throws AdminFailure {
        return send("POST", Map.of("name", name), "certificates", "renew");
    }
}
