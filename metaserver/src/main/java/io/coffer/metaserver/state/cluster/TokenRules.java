package io.coffer.metaserver.state.cluster;

import io.coffer.common.cluster.Node;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.ClusterCommand.CreateToken;
import io.coffer.common.metadata.cluster.ClusterCommand.DeleteToken;
import io.coffer.common.metadata.cluster.ClusterCommand.ExchangeToken;
import io.coffer.common.metadata.cluster.ClusterCommand.RedeemToken;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.metadata.cluster.TokensReply;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

/** Applies the commands for join tokens. Invariant: at most one node has used a token. Expired tokens are deleted when a new one is created. */
final class TokenRules {
    private static final int HASH_BYTES = 32;
    private static final ByteBuffer NO_KEY = ByteBuffer.allocate(0);

    /** A host that gave up its join holds a metaserver's place no longer than this. */
    private static final Duration EXCHANGED_LIFE = Duration.ofHours(1);

    private TokenRules() {}

    static Reply create(Transaction tx, Stamp stamp, CreateToken c) throws RefusedException {
        if (c.id().isEmpty() || c.secretHash().remaining() != HASH_BYTES || c.expiresMillis() <= stamp.dateMillis()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a token");
        }
        add(
                tx,
                stamp,
                new JoinToken(c.id(), c.role(), c.secretHash(), c.expiresMillis(), null, NO_KEY, c.forHosts(), ""));
        return Reply.DONE;
    }

    private static void add(Transaction tx, Stamp stamp, JoinToken added) throws RefusedException {
        List<JoinToken> tokens = all(tx);
        int left = tokens.size();
        for (JoinToken token : tokens) {
            if (token.expiresMillis() <= stamp.dateMillis()) {
                tx.delete(ClusterRows.TOKENS, ClusterRows.token(token.id()));
                left--;
            }
        }
        if (left >= StateLimits.MAX_TOKENS || tx.get(ClusterRows.TOKENS, ClusterRows.token(added.id())) != null) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "too many tokens, or one of that id");
        }
        tx.put(ClusterRows.TOKENS, ClusterRows.token(added.id()), added);
    }

    static Reply exchange(Transaction tx, Stamp stamp, ExchangeToken c) throws RefusedException {
        JoinToken parent = tx.get(ClusterRows.TOKENS, ClusterRows.token(c.parent()));
        if (parent == null
                || !parent.forHosts()
                || parent.expiresMillis() <= stamp.dateMillis()
                || !parent.hasSecret(c.parentSecretHash())) {
            throw new RefusedException(Refusal.INVALID_TOKEN);
        }
        if (c.id().isEmpty() || c.secretHash().remaining() != HASH_BYTES) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a token");
        }
        JoinToken former = tx.get(ClusterRows.TOKENS, ClusterRows.token(c.id()));
        if (former != null && !former.parent().isEmpty()) {
            tx.delete(ClusterRows.TOKENS, ClusterRows.token(c.id()));
        }
        boolean metaserver = c.metaserverIfNeeded()
                && JoinToken.needsMetaserver(
                        tx.all(ClusterRows.NODES, Keys.letter('n')),
                        all(tx),
                        c.id(),
                        node -> tx.get(ClusterRows.REMOVED_NODES, ClusterRows.removedNode(node)) != null,
                        stamp.dateMillis());
        JoinToken token = new JoinToken(
                c.id(),
                metaserver ? Node.Role.METASERVER : c.role(),
                c.secretHash(),
                Math.min(parent.expiresMillis(), stamp.dateMillis() + EXCHANGED_LIFE.toMillis()),
                null,
                NO_KEY,
                false,
                parent.id());
        add(tx, stamp, token);
        return new TokensReply(List.of(token));
    }

    static Reply redeem(Transaction tx, Stamp stamp, RedeemToken c) throws RefusedException {
        JoinToken token = tx.get(ClusterRows.TOKENS, ClusterRows.token(c.id()));
        if (token == null
                || token.expiresMillis() <= stamp.dateMillis()
                || token.role() != c.role()
                || token.forHosts()
                || !token.hasSecret(c.secretHash())
                || c.keyHash().remaining() != HASH_BYTES) {
            throw new RefusedException(Refusal.INVALID_TOKEN);
        }
        NodeRules.refuseRemoved(tx, c.node());
        if (token.node() == null) {
            tx.put(ClusterRows.TOKENS, ClusterRows.token(c.id()), token.redeemedBy(c.node(), c.keyHash()));
        } else if (!token.node().equals(c.node()) || !token.keyHash().equals(c.keyHash())) {
            throw new RefusedException(Refusal.INVALID_TOKEN);
        }
        return Reply.DONE;
    }

    static Reply delete(Transaction tx, DeleteToken c) {
        tx.delete(ClusterRows.TOKENS, ClusterRows.token(c.id()));
        for (JoinToken token : all(tx)) {
            if (!token.parent().isEmpty() && token.parent().equals(c.id()) && token.node() == null) {
                tx.delete(ClusterRows.TOKENS, ClusterRows.token(token.id()));
            }
        }
        return Reply.DONE;
    }

    private static List<JoinToken> all(Transaction tx) {
        return tx.all(ClusterRows.TOKENS, Keys.letter('t'));
    }
}
