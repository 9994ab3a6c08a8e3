package io.coffer.gateway.feature.replication;

import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metadata.replica.ReplicationRules;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.xml.ReplicationConfiguration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The replication rules of a bucket as the document that clients read and replace, and its revision. */
public final class ReplicationDocuments {
    private ReplicationDocuments() {}

    /** The rules for some destinations, as S3 shows them; null if there are none. */
    public static @Nullable ReplicationConfiguration configurationOf(
            ReplicationRules all, Predicate<RemoteBucket> included) {
        return configurationOf(all.configured().stream()
                .filter(one -> included.test(one.bucket()))
                .toList());
    }

    private static @Nullable ReplicationConfiguration configurationOf(List<ReplicationDestination> destinations) {
        Map<RemoteBucket, List<ReplicationRule>> rules = new LinkedHashMap<>();
        destinations.forEach(destination -> rules.put(destination.bucket(), destination.rules()));
        return rules.isEmpty()
                ? null
                : new ReplicationConfiguration(destinations.getFirst().role(), rules);
    }

    /** The revision of the rules for one destination. */
    public static String revisionOf(ReplicationDestination destination) {
        return revisionOf(configurationOf(List.of(destination)));
    }

    /** The revision of the rules for some destinations. */
    static String revisionOf(ReplicationRules all, Predicate<RemoteBucket> included) {
        return revisionOf(configurationOf(all, included));
    }

    private static String revisionOf(@Nullable ReplicationConfiguration configuration) {
        return Revisions.of(configuration == null ? null : configuration.toXml());
    }
}
