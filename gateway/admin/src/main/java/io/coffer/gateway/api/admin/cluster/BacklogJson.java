package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.SiteBacklog;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import java.util.List;

/** The backlog of an asynchronous site in the admin interface. */
public record BacklogJson(
        String site,

        @Meaning("Volumes whose members in the site may lack recent writes; 0 if it has caught up.")
        int volumes,

        @Meaning("The site has all data that were written before this time; empty if it has caught up.")
        String since,

        @Meaning("The age of since; 0 if that is empty.") long seconds) {
    static List<BacklogJson> of(ClusterMap map, long nowMillis) {
        return SiteBacklog.of(map).stream()
                .map(backlog -> new BacklogJson(
                        backlog.site(),
                        backlog.volumes(),
                        backlog.volumes() == 0 ? "" : Times.text(backlog.sinceMillis()),
                        backlog.seconds(nowMillis)))
                .toList();
    }
}
