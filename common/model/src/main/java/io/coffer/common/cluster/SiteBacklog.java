package io.coffer.common.cluster;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The writes that an asynchronous site has yet to receive.
 *
 * @param volumes the volumes whose members in the site may lack recent extents
 * @param sinceMillis the site has all extents that were begun earlier, apart from members that need repair; 0 if it has caught up
 */
public record SiteBacklog(String site, int volumes, long sinceMillis) {
    /** Covers every site that is asynchronous in some volume, in ascending order. */
    public static List<SiteBacklog> of(ClusterMap map) {
        Map<String, SiteBacklog> sites = new TreeMap<>();
        for (Volume volume : map.volumes().values()) {
            if (volume.scheme() instanceof PerSiteScheme scheme) {
                for (int term = 0; term < scheme.terms().size(); term++) {
                    if (scheme.terms().get(term).async()) {
                        SiteBacklog backlog = of(volume, scheme, term);
                        sites.merge(backlog.site, backlog, SiteBacklog::plus);
                    }
                }
            }
        }
        return List.copyOf(sites.values());
    }

    private static SiteBacklog of(Volume volume, PerSiteScheme scheme, int term) {
        long since = IntStream.range(0, scheme.width())
                .filter(slot -> scheme.termOf(slot) == term)
                .mapToLong(slot -> volume.members().get(slot).behindSinceMillis())
                .filter(millis -> millis > Member.BEHIND_AT_ANY_AGE)
                .min()
                .orElse(0);
        return new SiteBacklog(scheme.terms().get(term).site(), since == 0 ? 0 : 1, since);
    }

    private SiteBacklog plus(SiteBacklog other) {
        long since = volumes == 0
                ? other.sinceMillis
                : other.volumes == 0 ? sinceMillis : Math.min(sinceMillis, other.sinceMillis);
        return new SiteBacklog(site, volumes + other.volumes, since);
    }

    /** The age of the oldest extent that the site may lack; 0 if it has caught up. */
    public long seconds(long nowMillis) {
        return volumes == 0 ? 0 : Math.max(0, (nowMillis - sinceMillis) / 1000);
    }
}
