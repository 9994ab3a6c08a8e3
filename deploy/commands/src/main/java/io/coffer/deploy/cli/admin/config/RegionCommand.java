package io.coffer.deploy.cli.admin.config;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.domain.RegionOperations.ListedRegion;
import picocli.CommandLine.Command;

/** {@code coffer admin region}. */
@Command(name = "region", description = "Regions, and the sites that store their data.")
public final class RegionCommand extends Noun {
    private static final Columns<ListedRegion> COLUMNS = Columns.of(ListedRegion.class)
            .add("name", ListedRegion::name)
            .add("is default", ListedRegion::isDefault)
            .add("protection", ListedRegion::protection)
            .add("sites", ListedRegion::sites);

    @Command(name = "list", description = "List all regions.")
    int list() throws AdminFailure {
        return list("regions", COLUMNS);
    }
}
