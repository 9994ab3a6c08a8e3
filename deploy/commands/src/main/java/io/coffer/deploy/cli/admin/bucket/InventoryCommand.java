package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.inventory.InventoryRoutes.ListedInventory;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code coffer admin inventory}. */
@Command(
        name = "inventory",
        description = "The reports of bucket inventories, which are configured through S3.",
        synopsisSubcommandLabel = "COMMAND")
public final class InventoryCommand extends Noun {
    private static final Columns<ListedInventory> COLUMNS = Columns.of(ListedInventory.class)
            .add("bucket", ListedInventory::bucket)
            .add("id", ListedInventory::id)
            .add("destination", ListedInventory::destination)
            .add("state", ListedInventory::state)
            .add("last report", ListedInventory::lastReport)
            .add("rows", ListedInventory::rows)
            .add("next", ListedInventory::next)
            .optional("failure", ListedInventory::failure);

    @Command(
            name = "list",
            description = "Show the last report and the last failure of each inventory, of all buckets or of one.")
    int inventories(@Parameters(paramLabel = "BUCKET", arity = "0..1", defaultValue = "") String bucket)
            throws AdminFailure {
        return bucket.isEmpty()
                ? listPages(Map.of(), COLUMNS, "inventories")
                : listPages(Map.of(), COLUMNS, "buckets", bucket, "inventories");
    }

    @Command(name = "run", description = "Order a report now. It is made in the background.")
    int run(@Parameters(paramLabel = "BUCKET") String bucket, @Parameters(paramLabel = "ID") String id)
            throws AdminFailure {
        submit("POST", "buckets", bucket, "inventories", id, "run");
        if (!admin.printsJson()) {
            admin.print(
                    "The report is ordered. 'coffer admin inventory list " + bucket + "' shows when it is complete.");
        }
        return 0;
    }
}
