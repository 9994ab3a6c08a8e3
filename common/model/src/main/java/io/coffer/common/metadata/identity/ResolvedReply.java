package io.coffer.common.metadata.identity;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that decides what a caller may do, from one state of the system group.
 *
 * @param revision the revision of the identity change log in that state
 * @param key null if none was asked for
 * @param tenantEnabled true also for an account without a tenant
 */
public record ResolvedReply(
        long revision, @Nullable AccessKey key, Account account, boolean tenantEnabled, List<Entity> entities)
        implements Reply {
    public ResolvedReply {
        entities = List.copyOf(entities);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        ReplyMessages.ResolvedReply.Builder m = envelope.getResolvedBuilder();
        m.setRevision(revision);
        if (key != null) {
            m.setKey(key.toMessage());
        }
        m.setAccount(account.toMessage());
        m.setTenantEnabled(tenantEnabled);
        m.addAllEntities(Messages.map(entities, Entity::toMessage));
    }

    public static ResolvedReply fromMessage(ReplyMessages.ResolvedReply m) {
        return new ResolvedReply(
                m.getRevision(),
                m.hasKey() ? AccessKey.fromMessage(m.getKey()) : null,
                Account.fromMessage(m.getAccount()),
                m.getTenantEnabled(),
                Messages.map(m.getEntitiesList(), Entity::fromMessage));
    }
}
