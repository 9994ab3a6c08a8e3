package io.coffer.metaserver.restore;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.SiteTerm;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.VolumeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Infers the schemes of the volumes that were made after the backup. A chunk names only its code or its replication, so a scheme for each site
 * shows in the slots that were found and the sites that they are in. One thread at a time notes chunks, and afterwards several may ask.
 */
final class LaterVolumes {
    private final ClusterMap backup;
    private final List<VolumeKind> perSiteKinds;
    private final NavigableSet<String> sites = new TreeSet<>();
    private final Map<VolumeId, Found> found = new HashMap<>();
    private final Map<VolumeId, ProtectionScheme> schemes = new ConcurrentHashMap<>();

    /** @param sites by slot */
    private record Found(ProtectionScheme layout, NavigableMap<Integer, String> sites) {}

    LaterVolumes(ClusterMap backup) {
        this.backup = backup;
        this.perSiteKinds = Stream.concat(
                        backup.policies().values().stream().flatMap(policy -> policy.kinds().stream()),
                        backup.volumes().values().stream().map(VolumeKind::of))
                .filter(kind -> kind.scheme() instanceof PerSiteScheme)
                .distinct()
                .toList();
        backup.disks().values().forEach(disk -> sites.add(backup.site(disk.node())));
    }

    /** Notes a chunk that the backup does not know. */
    void note(Node node, ChunkDescriptor chunk) {
        String site = FailureDomains.name(FailureDomain.SITE, node);
        sites.add(site);
        found.computeIfAbsent(chunk.address().volume(), _ -> new Found(chunk.scheme(), new TreeMap<>()))
                .sites()
                .put(chunk.address().index(), site);
    }

    /** The scheme of a volume that the backup has, or of which a chunk was noted. */
    ProtectionScheme scheme(VolumeId id) {
        Volume known = backup.volumes().get(id);
        return known != null
                ? known.scheme()
                : schemes.computeIfAbsent(
                        id,
                        _ -> perSite(id, any -> false)
                                .map(VolumeKind::scheme)
                                .orElseGet(() -> chunksOf(id).layout()));
    }

    /** @param like gives the placement rule, unless the volume has a scheme for each site */
    VolumeKind kind(VolumeId id, VolumeKind like) {
        return perSite(id, kind -> kind.sites().equals(like.sites()))
                .orElseGet(() -> like.with(chunksOf(id).layout()));
    }

    private Found chunksOf(VolumeId id) {
        return Objects.requireNonNull(found.get(id));
    }

    /** @param isLikely the kinds that are accepted even if only their first site was found, which looks like a volume with a single scheme */
    private Optional<VolumeKind> perSite(VolumeId id, Predicate<VolumeKind> isLikely) {
        Found chunks = chunksOf(id);
        return perSiteKinds.stream()
                .filter(kind -> matches(kind, chunks))
                .filter(isLikely.or(kind -> kind.partOf(chunks.sites().lastKey()) > 0))
                .findFirst()
                .or(() -> repeatedLayout(chunks));
    }

    private static boolean matches(VolumeKind kind, Found chunks) {
        return kind.scheme() instanceof PerSiteScheme scheme
                && scheme.layout().equals(chunks.layout())
                && chunks.sites().lastKey() < scheme.width()
                && chunks.sites().entrySet().stream()
                        .allMatch(slot -> scheme.terms()
                                .get(scheme.termOf(slot.getKey()))
                                .site()
                                .equals(slot.getValue()));
    }

    /** For a policy that is newer than the backup: a term for each repetition of the layout, if the layout alone would leave needed slots out. */
    private Optional<VolumeKind> repeatedLayout(Found chunks) {
        ProtectionScheme layout = chunks.layout();
        int needed = layout.readQuorum() == 1
                ? chunks.sites().firstKey()
                : chunks.sites().lastKey();
        if (needed < layout.width()) {
            return Optional.empty();
        }
        int terms = needed / layout.width() + 1;
        // Invented names keep the data readable until the bucket is converted.
        List<String> names = siteNames(chunks, terms)
                .orElseGet(() -> IntStream.range(0, terms)
                        .mapToObj("unknown-%02d"::formatted)
                        .toList());
        PerSiteScheme scheme = new PerSiteScheme(
                names.stream().map(site -> new SiteTerm(site, layout, false)).toList());
        return Optional.of(new VolumeKind(scheme, null, scheme.sites(), DiskClass.DEFAULT));
    }

    /** Terms are in the order of their sites, so a term without chunks gets the next name. Empty if no names are in this order. */
    private Optional<List<String>> siteNames(Found chunks, int terms) {
        int width = chunks.layout().width();
        List<String> names = new ArrayList<>();
        for (int term = 0; term < terms; term++) {
            String before = names.isEmpty() ? "" : names.getLast();
            String site = chunks.sites().subMap(term * width, (term + 1) * width).values().stream()
                    .findFirst()
                    .orElse(sites.higher(before));
            if (site == null || site.compareTo(before) <= 0) {
                return Optional.empty();
            }
            names.add(site);
        }
        return Optional.of(names);
    }
}
