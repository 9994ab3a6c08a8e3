package io.coffer.deploy.config;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import org.slf4j.LoggerFactory;

/** The release of this program. It also logs when the cluster is still at the version of an earlier release. */
public final class ProgramVersion {
    private ProgramVersion() {}

    /** The version in the jar's manifest, such as {@code 0.3.0}. */
    public static String text() {
        String version = ProgramVersion.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }

    /** Logs a note if an upgrade is unfinished, as soon as the system group answers. The start does not wait for that. */
    public static void logUnfinishedUpgrade(MetadataClient metadata) {
        var _ = metadata.query(GroupId.SYSTEM, new ClusterQuery.GetClusterId())
                .thenAccept(ProgramVersion::logUnfinishedUpgrade);
    }

    public static void logUnfinishedUpgrade(ClusterIdReply cluster) {
        // A logger in a static field would start the logging framework for coffer --version.
        cluster.unfinishedUpgrade()
                .ifPresent(note ->
                        LoggerFactory.getLogger(ProgramVersion.class).info("this is release {}; {}", text(), note));
    }
}
