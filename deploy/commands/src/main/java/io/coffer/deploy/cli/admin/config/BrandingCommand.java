package io.coffer.deploy.cli.admin.config;

import io.coffer.common.io.GivenFile;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.monitoring.BrandingRoutes.ClusterBranding;
import io.coffer.gateway.feature.branding.Logo;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin branding}. */
@Command(
        name = "branding",
        description = "The product name, logo and accent colour of the cluster or a tenant.",
        synopsisSubcommandLabel = "COMMAND")
public final class BrandingCommand extends Noun {
    private static final String TENANT = "The branding of this tenant instead of the cluster's.";

    @Command(name = "show", description = "Show the branding.")
    int show(@Option(names = "--tenant", paramLabel = "NAME", description = TENANT) @Nullable String tenant)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            ObjectNode branding = client.get(path(tenant)).asObject();
            if (!admin.printsJson()) {
                String logo = Answers.read(ClusterBranding.class, branding).logo();
                branding.put("logo", logo.replaceFirst("^data:([^;]*);.*", "$1"));
            }
            admin.print(branding);
        }
        return 0;
    }

    @Command(name = "set", description = "Change the given parts of the branding. An empty value restores the default.")
    int set(
            @Option(names = "--name", paramLabel = "NAME", description = "The product name.") @Nullable String name,
            @Option(names = "--accent", paramLabel = "COLOUR", description = "A colour such as '#0b7285'.") @Nullable
                    String accent,
            @Option(
                            names = "--logo",
                            paramLabel = "FILE",
                            description = "A PNG, JPEG, WebP or SVG image of at most 44 KiB.")
                    @Nullable
                    String logo,
            @Option(names = "--tenant", paramLabel = "NAME", description = TENANT) @Nullable String tenant)
            throws AdminFailure {
        if (name == null && accent == null && logo == null) {
            throw misuse("Give --name, --accent or --logo");
        }
        try (AdminClient client = admin.client()) {
            String image = logo == null ? null : dataUrl(logo);
            client.edit(() -> {
                // The answer for a tenant has the same members, and its host names too.
                ClusterBranding now = client.get(ClusterBranding.class, path(tenant));
                client.replace(
                        now.revision(),
                        Map.of(
                                "name", name == null ? now.name() : name,
                                "accent", accent == null ? now.accent() : accent,
                                "logo", image == null ? now.logo() : image),
                        path(tenant));
            });
        }
        return 0;
    }

    @Command(name = "reset", description = "Restore the default name, logo and colour.")
    int reset(@Option(names = "--tenant", paramLabel = "NAME", description = TENANT) @Nullable String tenant)
            throws AdminFailure {
        return send("PUT", Map.of(), path(tenant));
    }

    @Command(
            name = "set-hosts",
            description =
                    "Replace the host names at which the sign-in page and the pages of links show a tenant's branding.")
    int setHosts(
            @Option(names = "--tenant", paramLabel = "NAME", required = true, description = "The tenant.")
                    String tenant,
            @Parameters(paramLabel = "HOSTS", description = "Names with commas between them, or '' for none.")
                    String hosts)
            throws AdminFailure {
        return send("PUT", Map.of("hosts", hosts), "tenants", tenant, "branding", "hosts");
    }

    private static String[] path(@Nullable String tenant) {
        return tenant == null ? new String[] {"branding"} : new String[] {"tenants", tenant, "branding"};
    }

    /** The server determines the type of the image. */
    private static String dataUrl(String path) throws AdminFailure {
        if (path.isEmpty()) {
            return "";
        }
        try {
            byte[] image = GivenFile.read(path, Logo.MAX_BYTES);
            return "data:;base64," + Base64.getEncoder().encodeToString(image);
        } catch (IOException e) {
            throw new AdminFailure("cannot read the logo " + path + ": " + e.getMessage());
        }
    }
}
