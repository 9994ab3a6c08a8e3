package io.coffer.metaserver;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.metaserver.image.ImageSource;
import io.coffer.metaserver.image.MetadataImages;
import io.coffer.metaserver.rpc.RemoteImages;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Takes images of all groups of a cluster: from this server's own members where it has them, and from other metaservers otherwise. Thread-safe. */
final class ClusterImages {
    private static final int ATTEMPTS = 5;

    private final NodeId self;
    private final ImageSource local;
    private final RemoteMetadataClient remote;

    ClusterImages(NodeId self, ImageSource local, RemoteMetadataClient remote) {
        this.self = self;
        this.local = local;
        this.remote = remote;
    }

    /** The images of one set of groups fit together: a restore finishes or undoes the forks that they show. */
    MetadataImages take() throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            MetadataImages taken = takeOnce();
            if (taken != null) {
                return taken;
            }
        }
        throw new IOException("metadata groups were founded or split meanwhile: try again");
    }

    /** Null if a group was added meanwhile. */
    private @Nullable MetadataImages takeOnce() throws IOException {
        ClusterMap map = map();
        SortedMap<GroupId, List<ImageSource>> sources = new TreeMap<>();
        map.groups().forEach((id, group) -> sources.put(id, sourcesOf(group, map)));
        MetadataImages taken = MetadataImages.take(sources);
        try {
            if (!map().groups().keySet().equals(sources.keySet())) {
                taken.close();
                return null;
            }
            return taken;
        } catch (IOException e) {
            taken.close();
            throw e;
        }
    }

    /** The order is the same every time, because only the files of one member are the same from backup to backup. */
    private List<ImageSource> sourcesOf(MetadataGroup group, ClusterMap map) {
        return map.nodes().values().stream()
                .filter(node -> group.members().contains(node.id()))
                .sorted(Comparator.comparing((Node node) -> !node.id().equals(self))
                        .thenComparing(Node::state)
                        .thenComparing(Node::label))
                .map(node -> node.id().equals(self)
                        ? local
                        : new RemoteImages(() -> remote.channel(node.id()), node.label()))
                .toList();
    }

    /** Asks the leader, because the map that is pushed here may lack a new group. */
    private ClusterMap map() throws IOException {
        try {
            return remote.query(GroupId.SYSTEM, new ClusterQuery.GetClusterMap())
                    .get()
                    .map();
        } catch (ExecutionException e) {
            throw new IOException("the system group doesn't answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the backup was given up");
        }
    }
}
