package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PemFile;
import io.coffer.gateway.api.admin.domain.DomainOperations.ListedDomain;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin domain}. */
@Command(
        name = "domain",
        description = "Custom domains of buckets, such as www.example.com.",
        synopsisSubcommandLabel = "COMMAND")
public final class DomainCommand extends Noun {
    private static final String CHAIN = "The chain in PEM, the domain's certificate first.";
    private static final String KEY = "Its private key in PEM, unless the chain's file has it.";

    private static final Columns<ListedDomain> COLUMNS = Columns.of(ListedDomain.class)
            .add("name", ListedDomain::name)
            .add("kind", ListedDomain::kind)
            .add("bucket", ListedDomain::bucket)
            .add("state", ListedDomain::state)
            .add("certificate expires", ListedDomain::certificateExpires);

    @Command(name = "add", description = "Serve a bucket at a host name.")
    int add(
            @Parameters(paramLabel = "DOMAIN") String name,
            @Parameters(paramLabel = "BUCKET") String bucket,
            @Option(
                            names = "--kind",
                            paramLabel = "KIND",
                            defaultValue = "",
                            description = "website (the default) or delivery.")
                    String kind,
            @Option(names = "--certificate", paramLabel = "FILE", defaultValue = "", description = CHAIN)
                    String certificate,
            @Option(names = "--key", paramLabel = "FILE", defaultValue = "", description = KEY) String key)
            throws AdminFailure {
        return send(
                "POST",
                given(
                        "name",
                        name,
                        "bucket",
                        bucket,
                        "kind",
                        kind,
                        "certificate",
                        PemFile.read(certificate),
                        "key",
                        PemFile.read(key)),
                "domains");
    }

    @Command(name = "list", description = "List domains.")
    int list() throws AdminFailure {
        return listPages(Map.of(), COLUMNS, "domains");
    }

    @Command(name = "show", description = "Show a domain.")
    int show(@Parameters(paramLabel = "DOMAIN") String name) throws AdminFailure {
        return get("domains", name);
    }

    @Command(name = "set-certificate", description = "Set or renew a domain's certificate.")
    int setCertificate(
            @Parameters(paramLabel = "DOMAIN") String name,
            @Option(names = "--certificate", paramLabel = "FILE", required = true, description = CHAIN)
                    String certificate,
            @Option(names = "--key", paramLabel = "FILE", defaultValue = "", description = KEY) String key)
            throws AdminFailure {
        return send(
                "PUT",
                given("certificate", PemFile.read(certificate), "key", PemFile.read(key)),
                "domains",
                name,
                "certificate");
    }

    @Command(name = "remove-certificate", description = "Delete a domain's certificate.")
    int removeCertificate(@Parameters(paramLabel = "DOMAIN") String name, @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the certificate of " + name + " and its private key?");
        return submit("DELETE", "domains", name, "certificate");
    }

    @Command(name = "remove", aliases = "delete", description = "Remove a domain from its bucket.")
    int remove(@Parameters(paramLabel = "DOMAIN") String name, @Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(admin, "Remove the domain " + name + ", with its certificate if it has one?");
        return submit("DELETE", "domains", name);
    }
}
