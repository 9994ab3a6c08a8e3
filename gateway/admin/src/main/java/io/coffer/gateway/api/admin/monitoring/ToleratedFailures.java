package io.coffer.gateway.api.admin.monitoring;

import io.coffer.gateway.api.admin.language.Language;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.feature.health.Verdict;
import java.util.List;

/** The fault tolerance at one level, in the admin API. */
public record ToleratedFailures(
        @Meaning(
                "disk, system disk, host, rack or site. In a cluster, disk stands for the data drives, and system disk for the disks of the metaservers.")
        String domain,

        @Meaning("The domains that work.") int present,

        @Meaning("How many more of them may fail now while everything stays readable.")
        int failures,

        @Meaning("Whether the volumes would tolerate more failures than the metadata do.")
        boolean limitedByMetadata,

        @Meaning("Says why fewer may fail than the protection schemes suggest; otherwise empty.")
        String reason) {
    public static List<ToleratedFailures> of(Verdict verdict, Language language) {
        return verdict.tolerance().stream()
                .map(one -> new ToleratedFailures(
                        one.domain(),
                        one.present(),
                        one.failures(),
                        one.limitedByMetadata(),
                        language.sentences(one.reason())))
                .toList();
    }
}
