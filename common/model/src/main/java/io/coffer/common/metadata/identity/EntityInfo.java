package io.coffer.common.metadata.identity;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.proto.metadata.IdentityMessages;
import java.util.Locale;
import java.util.Map;

/**
 * The attributes common to all entities.
 *
 * @param id the prefix of its kind and 32 hex digits in capitals; it never changes and is never given again
 * @param name unique among its kind in the account, without regard to case
 * @param path begins and ends with a slash
 * @param revision rises with every change; 0 for an entity that is not stored yet
 */
public record EntityInfo(
        String id,
        AccountId account,
        String name,
        String path,
        String description,
        Map<String, String> tags,
        long createdMillis,
        long changedMillis,
        long revision) {
    public EntityInfo {
        tags = Sorted.map(tags);
    }

    public EntityInfo withName(String now) {
        return new EntityInfo(id, account, now, path, description, tags, createdMillis, changedMillis, revision);
    }

    public EntityInfo withPath(String now) {
        return new EntityInfo(id, account, name, now, description, tags, createdMillis, changedMillis, revision);
    }

    public EntityInfo withDescription(String now) {
        return new EntityInfo(id, account, name, path, now, tags, createdMillis, changedMillis, revision);
    }

    public EntityInfo withTags(Map<String, String> now) {
        return new EntityInfo(id, account, name, path, description, now, createdMillis, changedMillis, revision);
    }

    public EntityInfo withChangedMillis(long now) {
        return new EntityInfo(id, account, name, path, description, tags, createdMillis, now, revision);
    }

    public EntityInfo withRevision(long now) {
        return new EntityInfo(id, account, name, path, description, tags, createdMillis, changedMillis, now);
    }

    /** The form in which names are compared. */
    public static String fold(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    IdentityMessages.EntityInfo toMessage() {
        return IdentityMessages.EntityInfo.newBuilder()
                .setId(id)
                .setAccount(IdCodec.encode(account))
                .setName(name)
                .setPath(path)
                .setDescription(description)
                .addAllTags(Sorted.toMessages(tags))
                .setCreatedMillis(createdMillis)
                .setChangedMillis(changedMillis)
                .setRevision(revision)
                .build();
    }

    static EntityInfo fromMessage(IdentityMessages.EntityInfo m) {
        return new EntityInfo(
                m.getId(),
                IdCodec.account(m.getAccount()),
                m.getName(),
                m.getPath(),
                m.getDescription(),
                Sorted.fromMessages(m.getTagsList()),
                m.getCreatedMillis(),
                m.getChangedMillis(),
                m.getRevision());
    }
}
