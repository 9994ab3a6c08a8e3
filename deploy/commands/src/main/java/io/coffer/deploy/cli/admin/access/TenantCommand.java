package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.account.TenantOperations.ListedTenant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin tenant}. */
@Command(
        name = "tenant",
        description = "Tenants: sets of accounts with their own administrators.",
        synopsisSubcommandLabel = "COMMAND")
public final class TenantCommand extends Noun {
    private static final Columns<ListedTenant> COLUMNS = Columns.of(ListedTenant.class)
            .add("name", ListedTenant::name)
            .add("description", ListedTenant::description)
            .add("enabled", ListedTenant::enabled)
            .add("created", ListedTenant::created)
            .optional("accounts", ListedTenant::accounts)
            .optionalBytes("stored", ListedTenant::storedBytes)
            .optionalBytes("quota", ListedTenant::quotaBytes);

    @Command(name = "create", description = "Create a tenant.")
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--description", paramLabel = "D", defaultValue = "", description = "A description.")
                    String description)
            throws AdminFailure {
        return send("POST", given("name", name, "description", description), "tenants");
    }

    @Command(name = "list", description = "List tenants.")
    int list(@Option(names = "--details", description = "Add their accounts, sizes and quotas.") boolean details)
            throws AdminFailure {
        return listPages(flag("details", details), COLUMNS, "tenants");
    }

    @Command(name = "show", description = "Show a tenant.")
    int show(@Parameters(paramLabel = "NAME") String name) throws AdminFailure {
        return get("tenants", name);
    }

    @Command(name = "disable", description = "Disable a tenant, so that all its keys are refused.")
    int disable(@Parameters(paramLabel = "NAME") String name) throws AdminFailure {
        return submit("POST", "tenants", name, "disable");
    }

    @Command(name = "enable", description = "Enable a disabled tenant.")
    int enable(@Parameters(paramLabel = "NAME") String name) throws AdminFailure {
        return submit("POST", "tenants", name, "enable");
    }

    @Command(name = "delete", description = "Delete a tenant that has no accounts.")
    int delete(@Parameters(paramLabel = "NAME") String name, @Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(admin, "Delete the tenant " + name + "?");
        return submit("DELETE", "tenants", name);
    }
}
