package io.coffer.deploy.single;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.DefaultPolicy;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * Chooses the protection scheme of a single-node deployment for buckets without a policy. A configured scheme takes precedence. Otherwise the number of
 * directories decides, but an existing store never switches between replication and erasure coding by itself: an erasure code is recorded as its
 * {@link DefaultPolicy}.
 */
final class StoreProtection {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private final NamedValue<String, RequestException> defaultPolicy;
    private final Optional<String> noted;
    private final ProtectionScheme scheme;

    /**
     * @param configured empty if the configuration names none
     * @param directories the number of directories in the default class
     * @param drives the result of {@link #drives}
     * @param hasClasses whether any directory is in another class
     * @throws StartException if the store can't have the configured scheme
     */
    StoreProtection(
            MetadataClient client,
            String configured,
            int directories,
            List<String> drives,
            boolean hasClasses,
            boolean isNew)
            throws StartException, RequestException {
        MetadataService metadata =
                new MetadataService(client, WallClock.SYSTEM::now, ThreadLocalRandom::current, TIMEOUT);
        this.defaultPolicy = NamedValue.ofText(metadata, ValueNames.DEFAULT_POLICY);
        this.noted = Optional.of(defaultPolicy.read().value()).filter(text -> !text.isEmpty());
        int counted = ProtectionScheme.countedDisks(directories, drives);
        if (isNew) {
            this.scheme = ofNewStore(configured, configured.isEmpty() ? counted : directories, hasClasses);
        } else if (configured.isEmpty()) {
            this.scheme = noted.map(ProtectionScheme::parse)
                    .filter(ProtectionScheme.ErasureCoded.class::isInstance)
                    .orElse(ProtectionScheme.automaticCopies(counted));
        } else {
            this.scheme = ProtectionScheme.parse(configured);
            // A store that already uses this erasure code may have lost directories, and still starts.
            if (scheme instanceof ProtectionScheme.ErasureCoded && !isNoted()) {
                requireDirectories(scheme, directories, hasClasses);
            }
        }
    }

    /** The drive that placement assumes for each of these paths in the default class. The map decides for the disks that it knows. */
    static List<String> drives(List<String> paths, ClusterMap map, List<DiskStatus> open) {
        Map<String, String> byPath = new HashMap<>();
        map.disks().values().stream()
                .filter(disk -> disk.diskClass().isDefault() && paths.contains(disk.path()))
                .forEach(disk -> byPath.put(disk.path(), disk.drive()));
        open.stream()
                .filter(disk -> disk.diskClass().isDefault() && !map.disks().containsKey(disk.disk()))
                .forEach(disk -> byPath.put(disk.path(), disk.drive()));
        return List.copyOf(byPath.values());
    }

    /** @throws StartException if there are too few directories for the configured scheme */
    static ProtectionScheme ofNewStore(String configured, int directories, boolean hasClasses) throws StartException {
        ProtectionScheme scheme =
                configured.isEmpty() ? ProtectionScheme.automatic(directories) : ProtectionScheme.parse(configured);
        requireDirectories(scheme, directories, hasClasses);
        return scheme;
    }

    private static void requireDirectories(ProtectionScheme scheme, int directories, boolean hasClasses)
            throws StartException {
        if (scheme.width() > directories) {
            throw new StartException("storage.protection is " + scheme + ", which takes " + scheme.width()
                    + " directories on different disks; there " + (directories == 1 ? "is 1" : "are " + directories)
                    + (hasClasses ? " in the class default" : ""));
        }
    }

    ProtectionScheme scheme() {
        return scheme;
    }

    /** Records the scheme for the next start. Call it once the store has volumes of that scheme. */
    void note() throws RefusedException, RequestException {
        if (!isNoted() && (noted.isPresent() || scheme instanceof ProtectionScheme.ErasureCoded)) {
            defaultPolicy.update(_ -> scheme.toString());
        }
    }

    /**
     * The line that describes the store's protection to an operator. Older volumes, or those of other policies, may
     * tolerate fewer failures than the scheme.
     */
    static String describe(
            ProtectionScheme scheme, int directories, Collection<Volume> volumes, List<DiskStatus> disks) {
        List<String> devices = disks.stream()
                .map(disk -> disk.backing().device())
                .filter(device -> !device.isEmpty())
                .toList();
        if (Set.copyOf(devices).size() < devices.size()) {
            return "protection: %s on %d directories; those that share a drive or a file system fail together"
                    .formatted(scheme, directories);
        }
        String bears = switch (scheme.losses()) {
            case 0 -> "the loss of a disk loses data";
            case 1 -> "it survives the loss of any one disk";
            default -> "it survives the loss of any " + scheme.losses() + " disks";
        };
        String weaker = volumes.stream()
                .map(Volume::scheme)
                .filter(other -> other.losses() < scheme.losses())
                .map(ProtectionScheme::toString)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return "protection: %s on %d %s; %s%s"
                .formatted(
                        scheme,
                        directories,
                        directories == 1 ? "directory" : "directories",
                        bears,
                        weaker.isEmpty() ? "" : ", except in the volumes of " + weaker);
    }

    private boolean isNoted() {
        return noted.isPresent() && ProtectionScheme.parse(noted.get()).equals(scheme);
    }
}
