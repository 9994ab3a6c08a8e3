package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PagedTable;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.search.SearchRoutes.FoundObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin search}. */
@Command(
        name = "search",
        description = "Find objects by their metadata, and manage the search indexes of buckets.",
        synopsisSubcommandLabel = "COMMAND")
public final class SearchCommand extends Noun {
    private static final Columns<FoundObject> COLUMNS = Columns.of(FoundObject.class)
            .add("key", FoundObject::key)
            .bytes("size", FoundObject::sizeBytes)
            .add("modified", FoundObject::modified)
            .add("tags", found -> Table.json(found.tags()))
            .add("metadata", found -> Table.json(found.metadata()));
    private static final String INDEX = "search-index";

    /** The options of {@code find}. */
    static final class Conditions {
        @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only the keys that begin with this prefix.")
        String prefix = "";

        @Option(
                names = "--name",
                paramLabel = "PATTERN",
                description = "The last segment of the key in any case, with * for any text.")
        String name = "";

        @Option(
                names = "--tag",
                paramLabel = "NAME[=VALUE]",
                description = "A tag, with * for any text in its value. May be repeated.")
        List<String> tags = new ArrayList<>();

        @Option(names = "--metadata", paramLabel = "NAME[=VALUE]", description = "The same for user metadata.")
        List<String> metadata = new ArrayList<>();

        @Option(names = "--min-size", paramLabel = "SIZE", description = "The least size, such as 10MiB.")
        String minSize = "";

        @Option(names = "--max-size", paramLabel = "SIZE", description = "The greatest size.")
        String maxSize = "";

        @Option(
                names = "--modified-since",
                paramLabel = "TIME",
                converter = MomentOption.OrDuration.class,
                description = MomentOption.PAST)
        String since = "";

        @Option(
                names = "--modified-before",
                paramLabel = "TIME",
                converter = MomentOption.OrDuration.class,
                description = "The same, exclusive.")
        String before = "";

        @Option(names = "--sort", paramLabel = "ORDER", description = "key, newest or largest. Default: key.")
        String sort = "";

        Map<String, Object> parameters() {
            Map<String, Object> parameters = given(
                    "prefix",
                    prefix,
                    "name",
                    name,
                    "minSize",
                    minSize,
                    "maxSize",
                    maxSize,
                    "modifiedSince",
                    since,
                    "modifiedBefore",
                    before,
                    "sort",
                    sort);
            parameters.put("tag", tags);
            parameters.put("metadata", metadata);
            return parameters;
        }
    }

    @Command(name = "find", description = "List the current objects that meet all conditions.")
    int find(
            @Parameters(paramLabel = "BUCKET") String bucket,
            @Mixin Conditions conditions,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "Stop after this many objects. Default: all.")
                    long limit)
            throws AdminFailure {
        if (limit < 0) {
            throw misuse("--limit must not be negative");
        }
        Map<String, Object> parameters = conditions.parameters();
        PagedTable<FoundObject> table = new PagedTable<>(admin, COLUMNS);
        try (AdminClient client = admin.client()) {
            for (long left = limit == 0 ? Long.MAX_VALUE : limit; left > 0; ) {
                parameters.put("limit", Math.min(left, AdminRequest.MAX_LIMIT));
                AdminClient.Page page = client.page("GET", parameters, "buckets", bucket, "search");
                table.print(page.items());
                parameters.put("after", page.next());
                left = page.next().isEmpty() ? 0 : left - page.items().size();
            }
        }
        table.end();
        return 0;
    }

    @Command(name = "enable", description = "Switch the search index of a bucket on. It is built in the background.")
    int enable(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure {
        return send("PUT", Map.of(), "buckets", bucket, INDEX);
    }

    @Command(name = "status", description = "Show the state of the search index of a bucket.")
    int status(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure {
        return get("buckets", bucket, INDEX);
    }

    @Command(name = "rebuild", description = "Build the search index of a bucket again.")
    int rebuild(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure {
        return send("POST", Map.of(), "buckets", bucket, INDEX, "rebuild");
    }

    @Command(
            name = "disable",
            description = "Switch the search index of a bucket off. Its rows are deleted in the background.")
    int disable(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure {
        return submit("DELETE", "buckets", bucket, INDEX);
    }
}
