package io.coffer.metaserver.state.cluster;

import io.coffer.common.id.ClusterId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterCommand.InitializeCluster;
import io.coffer.common.metadata.cluster.ClusterCommand.SetDocument;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Transaction;

/** Applies the commands for the cluster's id, version, join tokens and named values. */
public final class ClusterRules {
    private ClusterRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, ClusterCommand<?> command) throws RefusedException {
        return switch (command) {
            case ClusterCommand.InitializeCluster c -> initialize(tx, c);
            case ClusterCommand.RaiseClusterVersion c -> ClusterVersionRules.raise(tx, c.version());
            case ClusterCommand.CreateToken c -> TokenRules.create(tx, stamp, c);
            case ClusterCommand.ExchangeToken c -> TokenRules.exchange(tx, stamp, c);
            case ClusterCommand.RedeemToken c -> TokenRules.redeem(tx, stamp, c);
            case ClusterCommand.DeleteToken c -> TokenRules.delete(tx, c);
            case ClusterCommand.SetDocument c -> setDocument(tx, c);
        };
    }

    static Reply initialize(Transaction tx, InitializeCluster c) throws RefusedException {
        ClusterId existing = tx.get(ClusterRows.CLUSTER_ID, ClusterRows.CLUSTER_ID_ROW);
        if (existing == null) {
            tx.put(ClusterRows.CLUSTER_ID, ClusterRows.CLUSTER_ID_ROW, c.cluster());
        } else if (!existing.equals(c.cluster())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the cluster has another name already");
        }
        return Reply.DONE;
    }

    static Reply setDocument(Transaction tx, SetDocument c) throws RefusedException {
        if (c.name().isEmpty() || c.value().remaining() > StateLimits.MAX_DOCUMENT_BYTES) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a value needs a name, and has bounds");
        }
        DocumentReply existing = tx.get(ClusterRows.DOCUMENTS, ClusterRows.document(c.name()));
        long revision = existing == null ? 0 : existing.revision();
        if (revision != c.expectedRevision()) {
            throw new RefusedException(Refusal.STALE_EPOCH, Long.toString(revision));
        }
        DocumentReply document = new DocumentReply(c.name(), revision + 1, c.value());
        tx.put(ClusterRows.DOCUMENTS, ClusterRows.document(c.name()), document);
        return document;
    }
}
