package io.coffer.gateway.api.admin.inventory;

import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.inventory.Inventories;
import io.coffer.gateway.feature.inventory.Inventory;
import io.coffer.gateway.store.bucket.BucketService;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The routes for inventories. They are configured through S3. */
public final class InventoryRoutes {
    private final Inventories inventories;
    private final BucketService buckets;
    private final NamedBuckets named;
    private final InstantSource clock;

    public record ListedInventory(
            String bucket,
            String id,
            @Meaning("The bucket that takes the reports.") String destination,
            @Meaning("daily or weekly.") String frequency,

            @Meaning("disabled, running, failing, due or idle.")
            String state,

            @Meaning("The time of the next attempt; empty if it is disabled or running.")
            String next,

            @Meaning("The time that the last complete report shows; empty for none.")
            String lastReport,

            @Meaning("The time that the last complete report took.")
            long seconds,

            @Meaning("The lines of the last complete report.")
            long rows,

            @Meaning("The size of its data files.") long bytes,

            @Meaning("The key of its manifest in the destination.")
            String manifest,

            @Meaning("The time of the last failure; empty after a complete report.")
            String failed,

            @Meaning("The cause of that failure.") String failure) {}

    private InventoryRoutes(AdminDependencies dependencies, AdminScopeCheck reach, Inventories inventories) {
        this.inventories = inventories;
        buckets = dependencies.buckets();
        named = new NamedBuckets(dependencies, reach);
        clock = dependencies.clock();
    }

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach, Inventories inventories) {
        InventoryRoutes operations = new InventoryRoutes(dependencies, reach, inventories);
        return List.of(
                route(
                                "ListInventories",
                                "GET inventories",
                                READ_ONLY,
                                "Lists the inventories of all buckets, with their last reports and failures.")
                        .paged()
                        .lists(ListedInventory.class, operations::all),
                route(
                                "ListBucketInventories",
                                "GET buckets/{bucket}/inventories",
                                READ_ONLY.orOwn("s3:GetInventoryConfiguration"),
                                "Lists the inventories of a bucket, with their last reports and failures.")
                        .lists(ListedInventory.class, operations::ofBucket),
                route(
                                "RunInventory",
                                "POST buckets/{bucket}/inventories/{inventory}/run",
                                OPERATIONS.orOwn("s3:PutInventoryConfiguration"),
                                "Orders a report outside the schedule. It is made in the background.")
                        .does(operations::order));
    }

    /** A page holds whole buckets, and covers at most 1,000 of them. */
    private Page<ListedInventory> all(AdminRequest request) throws AdminException, RequestException {
        String after = request.parameter("after");
        BucketsReply page = buckets.list(null, "", after, "", Query.MAX_PAGE);
        List<ListedInventory> listed = new ArrayList<>();
        for (Bucket bucket : page.buckets()) {
            if (listed.size() >= request.limit()) {
                return Page.of(listed, after);
            }
            listed.addAll(listed(bucket));
            after = bucket.qualifiedName();
        }
        return Page.of(listed, page.truncated() ? after : "");
    }

    private Page<ListedInventory> ofBucket(AdminRequest request) throws AdminException, RequestException {
        return Page.all(listed(named.allowed(request)));
    }

    private void order(AdminRequest request) throws AdminException, RequestException {
        inventories.order(named.allowed(request), request.path("inventory"));
    }

    private List<ListedInventory> listed(Bucket bucket) throws RequestException {
        return inventories.of(bucket).stream()
                .map(inventory -> listed(bucket, inventory))
                .toList();
    }

    private ListedInventory listed(Bucket bucket, Inventory inventory) {
        Inventory.Result last = Objects.requireNonNullElse(inventory.last(), new Inventory.Result(0, 0, 0, 0, ""));
        Inventory.Failure failure = Objects.requireNonNullElse(inventory.failure(), new Inventory.Failure(0, 0, ""));
        long now = clock.millis();
        return new ListedInventory(
                bucket.qualifiedName(),
                inventory.configuration().id(),
                inventory.route().bucket(),
                inventory.configuration().weekly() ? "weekly" : "daily",
                state(inventory, now),
                inventory.configuration().enabled() && !inventory.runsAt(now) ? Times.text(inventory.dueMillis()) : "",
                Times.textOrNever(last.begunMillis()),
                TimeUnit.MILLISECONDS.toSeconds(last.endedMillis() - last.begunMillis()),
                last.rows(),
                last.bytes(),
                last.manifest(),
                Times.textOrNever(failure.millis()),
                failure.message());
    }

    private static String state(Inventory inventory, long nowMillis) {
        if (!inventory.configuration().enabled()) {
            return "disabled";
        }
        if (inventory.runsAt(nowMillis)) {
            return "running";
        }
        return inventory.dueMillis() <= nowMillis ? "due" : inventory.failure() == null ? "idle" : "failing";
    }
}
