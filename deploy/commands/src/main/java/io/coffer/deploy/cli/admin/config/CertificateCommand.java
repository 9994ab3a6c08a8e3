package io.coffer.deploy.cli.admin.config;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PemFile;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.monitoring.HealthOperations.ListedCertificate;
import io.coffer.gateway.api.admin.setup.AuthorityRoutes.CertificatePin;
import io.coffer.gateway.api.admin.setup.AuthorityRoutes.CertificatePins;
import io.coffer.gateway.api.admin.setup.AuthorityRoutes.CertificateSwitch;
import io.coffer.gateway.api.admin.setup.AuthorityRoutes.Roots;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin certificate}. */
@Command(
        name = "certificate",
        description = "Certificates of endpoints, domains and nodes, with their expiry and renewal.")
public final class CertificateCommand extends Noun {
    private static final Duration POLL = Duration.ofMillis(250);
    private static final int MAX_POLLS = 240;

    private static final Columns<ListedCertificate> CERTIFICATES = Columns.of(ListedCertificate.class)
            .add("kind", ListedCertificate::kind)
            .add("name", ListedCertificate::name)
            .optional("node", ListedCertificate::node)
            .add("expires", ListedCertificate::expires)
            .add("state", ListedCertificate::state)
            .optional("next renewal", ListedCertificate::nextRenewal)
            .optional("last error", ListedCertificate::lastError);

    private static final Columns<CertificatePin> PINS = Columns.of(CertificatePin.class)
            .add("host", CertificatePin::host)
            .add("sha256", CertificatePin::sha256)
            .add("sha1", CertificatePin::sha1);

    /** The output of {@code switch} with {@code --json}. */
    private record Switched(boolean authority, boolean keys, List<CertificatePin> pins) {}

    @Command(name = "list", description = "List the certificates, except those of dataservers, which renew themselves.")
    int list() throws AdminFailure {
        return list("certificates", CERTIFICATES);
    }

    @Command(
            name = "authority",
            description =
                    "Print the roots for clients and trust stores, which vouch only for the cluster's domains and addresses.")
    int authority() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode authority = client.get("constrained-authority");
            if (admin.printsJson()) {
                admin.print(authority);
            } else {
                admin.write(Answers.read(Roots.class, authority).certificate());
            }
        }
        return 0;
    }

    @Command(
            name = "switch",
            description =
                    "After a renewal or an upgrade, replace the certificates and SFTP host keys that clients see. First give clients the output of 'certificate authority'.")
    int switchOver(@Mixin Confirmation confirmation) throws AdminFailure, InterruptedException {
        confirmation.ask(admin, "Clients that lack the new root or pin a former key will stop working. Switch now?");
        try (AdminClient client = admin.client()) {
            CertificateSwitch changes =
                    Answers.read(CertificateSwitch.class, client.post(Map.of(), "certificates", "switch"));
            CertificatePins state = client.get(CertificatePins.class, "certificates", "pins");
            for (int polls = 0; state.overlap(); polls++) {
                if (polls == MAX_POLLS) {
                    throw new AdminFailure(
                            "the switch is ordered, but no metaserver has finished it yet: check 'coffer admin status', and run this command again for the new pins");
                }
                Thread.sleep(POLL);
                state = client.get(CertificatePins.class, "certificates", "pins");
            }
            if (admin.printsJson()) {
                admin.print(new Switched(changes.authority(), changes.keys(), state.pins()));
            } else {
                printChanges(changes.authority(), changes.keys(), state.pins());
            }
        }
        return 0;
    }

    private void printChanges(boolean authority, boolean keys, List<CertificatePin> pins) {
        if (keys) {
            admin.write(
                    "The default host keys of SFTP change, and so does a self-signed certificate (keys/certificate.pem). Give their clients the new ones.\n");
        }
        if (authority) {
            admin.write(
                    "Within seconds, all gateways present new certificates. Remove the former root from all clients: 'coffer admin certificate authority' now prints only the new one.\n");
        } else if (!keys) {
            admin.write("Nothing was changed, because clients see no keys from before a renewal.\n");
        }
        if (!pins.isEmpty()) {
            admin.write("Clients that pin a certificate need these values, Proxmox SHA-256 and Veeam SHA-1:\n");
            admin.write(PINS.format(pins));
        }
    }

    @Command(name = "install", description = "Install or replace your own certificate on all hosts, without a restart.")
    int install(
            @Option(
                            names = "--certificate",
                            paramLabel = "FILE",
                            required = true,
                            description = "The chain in PEM or DER, the server's certificate first.")
                    String certificate,
            @Option(
                            names = "--key",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "Its private key without a password, unless the chain's file has it.")
                    String key)
            throws AdminFailure {
        URI address = admin.connection().address();
        boolean plain = !address.getScheme().equalsIgnoreCase("https");
        if (plain && !isLoopback(address.getHost())) {
            throw new AdminFailure("the private key would travel to " + address
                    + " unencrypted: use https://, or run this command on the store's host with the address 127.0.0.1");
        }
        post(
                given(
                        "certificate",
                        PemFile.readOrConvert(certificate, "CERTIFICATE"),
                        "key",
                        PemFile.readOrConvert(key, "PRIVATE KEY")),
                "certificates",
                "installed");
        admin.note("Within seconds, all HTTPS ports present it for these names."
                + (plain ? " If the store has none yet, set tls.enabled." : ""));
        return 0;
    }

    private static boolean isLoopback(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host)).allMatch(InetAddress::isLoopbackAddress);
        } catch (UnknownHostException _) {
            return false;
        }
    }

    @Command(name = "remove", aliases = "delete", description = "Remove an installed certificate, by one of its names.")
    int remove(@Parameters(paramLabel = "NAME") String name, @Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(admin, "Remove the installed certificate for " + name + " and its private key?");
        return submit("DELETE", "certificates", "installed", name);
    }

    @Command(name = "renew", description = "Order a certificate by ACME now, or retry a failed order without waiting.")
    int renew(@Parameters(paramLabel = "NAME") String name) throws AdminFailure {
        return send("POST", Map.of("name", name), "certificates", "renew");
    }
}
