package io.coffer.common.metadata.tier;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.proto.metadata.TierMessages;
import org.jspecify.annotations.Nullable;

/**
 * Another class for a version.
 *
 * @param from the id of the class that the version must still have; 0 for none
 * @param name the name of the new class; empty for STANDARD
 */
public record ClassChange(String key, VersionId version, long from, ClassMark to, String name) {

    /** @param to null for STANDARD */
    public static ClassChange of(ObjectVersion version, @Nullable StorageClass to) {
        return new ClassChange(
                version.key(),
                version.version(),
                ClassMark.of(version.attributes()).id(),
                to == null ? ClassMark.NONE : to.mark(),
                to == null ? "" : to.name());
    }

    TierMessages.ClassChange toMessage() {
        return TierMessages.ClassChange.newBuilder()
                .setKey(key)
                .setVersion(version.sequence())
                .setFrom(from)
                .setTo(to.id())
                .setArchive(to.archive())
                .setName(name)
                .build();
    }

    static ClassChange fromMessage(TierMessages.ClassChange m) {
        return new ClassChange(
                m.getKey(),
                new VersionId(m.getVersion()),
                m.getFrom(),
                new ClassMark(m.getTo(), m.getArchive()),
                m.getName());
    }
}
