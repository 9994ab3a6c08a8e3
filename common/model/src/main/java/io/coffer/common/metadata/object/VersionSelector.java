package io.coffer.common.metadata.object;

import io.coffer.common.id.VersionId;
import io.coffer.proto.metadata.ValueMessages;

/** Selects one version of a key. */
public sealed interface VersionSelector {
    VersionSelector LATEST = new Latest();
    VersionSelector NULL = new Null();

    /** Selects the newest version, even if it is a delete marker. */
    record Latest() implements VersionSelector {}

    /** The null version. */
    record Null() implements VersionSelector {}

    /** The version of this id. */
    record Exact(VersionId version) implements VersionSelector {}

    /** The version that has kept this id from another store. It needs version 6 of the cluster. */
    record Foreign(String id) implements VersionSelector {}

    default ValueMessages.VersionSelector toMessage() {
        ValueMessages.VersionSelector.Builder m = ValueMessages.VersionSelector.newBuilder();
        return switch (this) {
            case Latest() -> m.setLatest(true).build();
            case Foreign(String id) -> m.setForeign(id).build();
            case Null() -> m.setNullVersion(true).build();
            case Exact(VersionId version) -> m.setExact(version.sequence()).build();
        };
    }

    static VersionSelector fromMessage(ValueMessages.VersionSelector m) {
        return switch (m.getSelectorCase()) {
            case LATEST -> VersionSelector.LATEST;
            case NULL_VERSION -> VersionSelector.NULL;
            case EXACT -> new Exact(new VersionId(m.getExact()));
            case FOREIGN -> new Foreign(m.getForeign());
            case SELECTOR_NOT_SET -> throw new IllegalArgumentException("an empty version selector");
        };
    }
}
