package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.recovery.WindowRoutes.ListedView;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code coffer admin bucket view}. */
@Command(name = "view", description = "Read-only buckets that show a moment of a recovery window.")
final class ViewCommand {
    private static final Columns<ListedView> COLUMNS = Columns.of(ListedView.class)
            .add("name", ListedView::name)
            .add("bucket", ListedView::bucket)
            .add("at", ListedView::at)
            .add("expires", ListedView::expires);

    @ParentCommand
    private Noun buckets;

    @Command(name = "create", description = "Make a view, for those who may read former versions or create views.")
    int create(
            @Parameters(paramLabel = "BUCKET") String bucket,
            @Option(
                            names = "--at",
                            paramLabel = "TIME",
                            required = true,
                            converter = MomentOption.Resolved.class,
                            description = MomentOption.PAST)
                    String at,
            @Option(names = "--as", paramLabel = "NAME", required = true, description = "The name of the view.")
                    String name,
            @Option(
                            names = "--lifetime",
                            paramLabel = "DURATION",
                            defaultValue = "",
                            description = "At most the longest window. Default: 7d")
                    String lifetime)
            throws AdminFailure {
        Map<String, Object> wanted = Noun.given("name", name, "at", at, "lifetime", lifetime);
        try (AdminClient client = buckets.admin.client()) {
            buckets.admin.printWithoutEmptyTexts(
                    client.post(wanted, "buckets", bucket, "views").asObject());
        }
        return 0;
    }

    @Command(name = "list", description = "List the views of one bucket, or of all.")
    int list(@Parameters(paramLabel = "BUCKET", arity = "0..1", defaultValue = "") String bucket) throws AdminFailure {
        try (AdminClient client = buckets.admin.client()) {
            buckets.admin.print(
                    bucket.isEmpty()
                            ? client.list(Map.of(), "views")
                            : client.list(Map.of(), "buckets", bucket, "views"),
                    COLUMNS);
        }
        return 0;
    }

    @Command(name = "delete", description = "Delete a view.")
    int delete(@Parameters(paramLabel = "VIEW") String view, @Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(
                buckets.admin,
                "Delete the view " + view + "? If its moment has left the window, it cannot be made again.");
        return buckets.submit("DELETE", "views", view);
    }
}
