package io.coffer.metaserver.state.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.ClusterMapReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentNames;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.cluster.MarksReply;
import io.coffer.common.metadata.cluster.TokensReply;
import io.coffer.metaserver.store.GroupFormat;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Answers the queries about the cluster. Thread-safe. */
public final class ClusterQueries {
    /** Each name costs the reading of its value, which may be large. */
    private static final int NAMES_PER_PAGE = 100;

    private final Supplier<Map<NodeId, KnownVersions>> nodeVersions;

    private final CommittedMap map;

    /** @param nodeVersions supplies the cluster versions that each node supports */
    public ClusterQueries(Supplier<Map<NodeId, KnownVersions>> nodeVersions, CommittedMap map) {
        this.map = map;
        this.nodeVersions = nodeVersions;
    }

    public Reply answer(Reader reader, ClusterQuery<?> query) throws RefusedException {
        return switch (query) {
            case ClusterQuery.GetClusterMap q ->
                new ClusterMapReply(
                        q.revisionOnly()
                                ? ClusterMap.of(MapChanges.revision(reader), List.of(), List.of(), List.of())
                                : map.asOf(reader));
            case ClusterQuery.GetMemberMarks q -> marks(reader, q);
            case ClusterQuery.ListTokens() -> new TokensReply(reader.all(ClusterRows.TOKENS, Keys.letter('t')));
            case ClusterQuery.GetDocument q -> document(reader, q);
            case ClusterQuery.ListDocuments q -> names(reader, q);
            case ClusterQuery.GetClusterId() -> clusterId(reader);
        };
    }

    private Reply clusterId(Reader reader) {
        GroupFormat format = reader.get(Tables.FORMAT, Tables.FORMAT_ROW);
        return new ClusterIdReply(
                reader.get(ClusterRows.CLUSTER_ID, ClusterRows.CLUSTER_ID_ROW),
                format == null ? KnownVersions.FIRST : format.version(),
                nodeVersions.get());
    }

    private static Reply marks(Reader reader, ClusterQuery.GetMemberMarks q) throws RefusedException {
        Volume volume = reader.get(ClusterRows.VOLUMES, ClusterRows.volume(q.volume()));
        if (volume == null) {
            throw new RefusedException(Refusal.NO_SUCH_VOLUME);
        }
        Long marks = reader.get(ClusterRows.MEMBER_MARKS, ClusterRows.memberMarks(q.volume(), q.index()));
        return new MarksReply(marks == null ? 0 : marks, volume, setbacks(reader, volume));
    }

    private static List<Long> setbacks(Reader reader, Volume volume) {
        GroupFormat format = reader.get(Tables.FORMAT, Tables.FORMAT_ROW);
        if (format == null || format.version() < KnownVersions.RELEASE_0_3) {
            return List.of();
        }
        List<Long> setbacks = new ArrayList<>();
        for (int index = 0; index < volume.members().size(); index++) {
            Long count = reader.get(ClusterRows.SLOT_SETBACKS, ClusterRows.slotSetbacks(volume.id(), index));
            setbacks.add(count == null ? 0 : count);
        }
        return List.copyOf(setbacks);
    }

    private static Reply names(Reader reader, ClusterQuery.ListDocuments q) {
        byte[] prefix = ClusterRows.document(q.prefix());
        byte[] from = q.after().isEmpty() ? prefix : ClusterRows.document(q.after() + '\0');
        List<String> names = new ArrayList<>();
        try (Rows<DocumentReply> rows = reader.scan(ClusterRows.DOCUMENTS, from, Keys.successor(prefix))) {
            for (int read = 1; rows.valid(); rows.next(), read++) {
                DocumentReply document = rows.value();
                if (document.value().hasRemaining()) {
                    names.add(document.name());
                }
                if (read == NAMES_PER_PAGE) {
                    return new DocumentNames(names, document.name());
                }
            }
        }
        return new DocumentNames(names, "");
    }

    private static Reply document(Reader reader, ClusterQuery.GetDocument q) throws RefusedException {
        DocumentReply document = reader.get(ClusterRows.DOCUMENTS, ClusterRows.document(q.name()));
        if (document == null) {
            throw new RefusedException(Refusal.NO_SUCH_DOCUMENT, q.name());
        }
        return document;
    }
}
