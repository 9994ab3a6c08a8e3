package io.coffer.gateway.api.admin.hardware;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.cluster.HeldOrphans.Reason;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Comparator;
import java.util.List;

/** Orphaned chunks that wait for an operator's approval, in the admin interface. Thread-safe. */
public final class OrphanOperations {
    private final MetadataService metadata;
    private final HardwareNames names;
    private final NamedValue<HeldOrphans, RequestException> orphans;

    OrphanOperations(MetadataService metadata, HardwareNames names) {
        this.names = names;
        this.metadata = metadata;
        this.orphans = new NamedValue<>(
                metadata, ValueNames.HELD_ORPHANS, HeldOrphans.NONE, HeldOrphans::decode, HeldOrphans::encode);
    }

    public record ListedOrphans(
            String diskId,
            String node,
            String path,
            @Meaning("MANY, RESTORED or OLDER.") String reason,

            @Meaning("HELD, or ALLOWED from an operator's approval until they are deleted, within seconds.")
            String state,

            long chunks,
            long bytes) {
        static ListedOrphans of(ClusterMap map, HeldOrphans.Item item) {
            Disk disk = map.disks().get(item.disk());
            return new ListedOrphans(
                    item.disk().toString(),
                    disk == null ? "" : map.label(disk.node()),
                    disk == null ? "" : disk.path(),
                    item.reason().name(),
                    item.allowed() ? "ALLOWED" : "HELD",
                    item.chunks(),
                    item.bytes());
        }
    }

    private HeldOrphans held() throws RequestException {
        return orphans.read().value();
    }

    Page<ListedOrphans> list(AdminRequest request) throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        return Page.all(held().items().stream()
                .map(item -> ListedOrphans.of(map, item))
                .sorted(Comparator.comparing(ListedOrphans::node).thenComparing(ListedOrphans::path))
                .toList());
    }

    /** Approves the deletion of the orphans that are held on a disk, once. */
    void delete(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String disk = idOf(request.path("disk"));
        orphans.rewrite(held -> {
            HeldOrphans next = allow(held, disk);
            if (!next.equals(held)) {
                request.protect(Act.GIVE_UP_DATA, "the orphans of disk " + disk);
            }
            return next;
        });
    }

    /** Orphans may still be held for the id of a disk that has left the map. */
    private String idOf(String named) throws AdminException, RefusedException, RequestException {
        try {
            return names.disk(metadata.clusterMap(), named).id().toString();
        } catch (AdminException e) {
            if (e.status() != 404) {
                throw e;
            }
            return named;
        }
    }

    private static HeldOrphans allow(HeldOrphans held, String named) throws AdminException {
        List<HeldOrphans.Item> items = held.items().stream()
                .filter(item -> item.disk().toString().equals(named))
                .toList();
        if (items.isEmpty()) {
            throw new AdminException(404, "NoSuchOrphans", "nothing is held on a disk '" + named + "'");
        }
        if (items.stream().allMatch(item -> item.reason() == Reason.OLDER)) {
            throw new AdminException(
                    409,
                    "OlderThanMetadata",
                    "these chunks are older than the metadata, which can't know of them: see docs/operate/recover.md");
        }
        return held.allow(items.getFirst().disk());
    }
}
