package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.recovery.WindowRoutes.ShownWindow;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.api.admin.storage.BucketJson.BucketUsage;
import io.coffer.gateway.api.admin.storage.BucketJson.ListedBucket;
import io.coffer.gateway.api.admin.storage.OwnBuckets.OwnBucket;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One bucket with its usage, put together from the lists of the admin API.
 *
 * @param document the output of {@code bucket show}
 * @param owner empty if the caller may list only its own buckets
 * @param usage null if it is unknown
 */
record BucketSummary(
        ObjectNode document,
        String name,
        String owner,
        @Nullable BucketUsage usage) {
    /** The members that a bucket's usage adds to the document, or replaces in it. */
    private record Figures(
            String ownerId,
            String owner,
            String protection,
            long objects,
            long versions,
            long deleteMarkers,
            long uploads,
            long bytes,
            long keptVersions,
            long keptBytes) {
        static Figures of(BucketUsage usage) {
            return new Figures(
                    usage.ownerId(),
                    usage.owner(),
                    usage.protection(),
                    usage.objects(),
                    usage.versions(),
                    usage.deleteMarkers(),
                    usage.uploads(),
                    usage.bytes(),
                    usage.keptVersions(),
                    usage.keptBytes());
        }
    }

    static BucketSummary read(Invocation admin, String name) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            Optional<BucketSummary> found;
            try {
                found = ofAnyAccount(client, name);
            } catch (AdminFailure e) {
                if (!e.code().equals("AccessDenied")) {
                    throw e;
                }
                found = ofCaller(client, name);
            }
            return found.orElseThrow(() -> missing(client, name));
        }
    }

    private static Optional<BucketSummary> ofCaller(AdminClient client, String name) throws AdminFailure {
        return client.list(OwnBucket.class, Map.of("contains", name, "usage", "true"), "own-buckets").stream()
                .filter(bucket -> bucket.name().equalsIgnoreCase(name))
                .findFirst()
                .map(bucket -> new BucketSummary(
                        JsonMapper.shared().valueToTree(FlatBucket.of(bucket)), bucket.name(), "", null));
    }

    private static AdminFailure missing(AdminClient client, String name) {
        return new AdminFailure(
                "there is no bucket '" + name + "'"
                        + (hasWindow(client, name)
                                ? "; 'coffer admin bucket window " + name
                                        + "' shows what a recovery window keeps under that name"
                                : ""),
                "NoSuchBucket");
    }

    /** Whether a bucket, even a deleted one, has a recovery window. Only hints depend on it, so it is false if the call fails. */
    static boolean hasWindow(AdminClient client, String name) {
        try {
            return client.get(ShownWindow.class, "buckets", name, "window").lengthSeconds() > 0;
        } catch (AdminFailure _) {
            return false;
        }
    }

    /** As in the routes, a plain name may also mean a bucket that is unique only in the caller's tenant. */
    private static Optional<BucketSummary> ofAnyAccount(AdminClient client, String name) throws AdminFailure {
        Optional<BucketSummary> found = withUsage(client, name);
        if (found.isPresent() || name.contains(":")) {
            return found;
        }
        String tenant = client.get(Sender.class, "whoami").tenant();
        return tenant.isEmpty() ? found : withUsage(client, tenant + ":" + name);
    }

    private static Optional<BucketSummary> withUsage(AdminClient client, String name) throws AdminFailure {
        for (JsonNode item : client.list(Map.of("prefix", name), "buckets")) {
            ListedBucket bucket = Answers.read(ListedBucket.class, item);
            if (bucket.name().equalsIgnoreCase(name)) {
                ObjectNode document = item.asObject();
                BucketUsage usage = usageOf(client, bucket);
                if (usage != null) {
                    document.setAll(JsonMapper.shared().<ObjectNode>valueToTree(Figures.of(usage)));
                }
                return Optional.of(new BucketSummary(document, bucket.name(), bucket.owner(), usage));
            }
        }
        return Optional.empty();
    }

    private static @Nullable BucketUsage usageOf(AdminClient client, ListedBucket bucket) throws AdminFailure {
        // One item is enough, because a name sorts before all longer names that begin with it. Their usage would take
        // time.
        Map<String, ?> first =
                new TreeMap<>(Map.of("prefix", bucket.name(), "account", bucket.ownerId(), "limit", "1"));
        return Answers.readAll(
                        BucketUsage.class, client.page("GET", first, "usage").items())
                .stream()
                .filter(usage -> usage.bucket().equalsIgnoreCase(bucket.name()))
                .findFirst()
                .orElse(null);
    }

    String deletionQuestion(boolean withContents) {
        String size = usage == null
                ? "has an unknown size"
                : "has %s in %s objects with %s versions"
                        .formatted(DataSize.ofBytes(usage.bytes()).rounded(), usage.objects(), usage.versions());
        return "The bucket %s belongs to the account %s, and %s.\n%s"
                .formatted(
                        Table.printable(name),
                        Table.printable(owner),
                        size,
                        withContents ? "Delete it with all its contents?" : "Delete it if it is empty?");
    }
}
