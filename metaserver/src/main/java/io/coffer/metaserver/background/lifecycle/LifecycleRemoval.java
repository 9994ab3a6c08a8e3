package io.coffer.metaserver.background.lifecycle;

import io.coffer.common.metadata.object.DeleteTarget;

/** Something that rules let go, with the condition under which they do. */
record LifecycleRemoval(Kind kind, DeleteTarget target) {
    enum Kind {
        /** The newest version of a key. */
        OBJECT,
        /** One that isn't. */
        VERSION,
        /** One that a rollback has abandoned with an alarm. It does not count as a loss again. */
        ANNOUNCED,
        /** A delete marker that is all there is of a key. */
        MARKER,
        /** A delete marker that goes after all older versions of its key. */
        COVER
    }

    /** Whether it deletes the newest version for good, which makes an older one current if there still is one. */
    boolean uncoversOlder() {
        return kind == Kind.COVER || (kind == Kind.OBJECT && target.version() != null);
    }
}
