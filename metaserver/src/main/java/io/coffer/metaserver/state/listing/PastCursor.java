package io.coffer.metaserver.state.listing;

import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Steps;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The objects, or all versions, that existed at a past moment. */
final class PastCursor implements LineCursor<ObjectVersion> {
    /** A visit takes about as long as stepping over so many deleted rows. */
    static final int STEPS_PER_VISIT = 50;

    private final PastWalk walk;
    private final Steps steps;
    private final Lines lines;
    private final boolean attributes;
    private boolean stopped;

    enum Lines {
        OBJECTS,
        VERSIONS
    }

    /**
     * @param below as in {@link PastWalk}
     * @param resume where an earlier one stopped; null to begin
     */
    PastCursor(VersionCursor.Scans scans, long momentMicros, Lines lines, long below, byte @Nullable [] resume) {
        this.steps = Objects.requireNonNullElseGet(scans.steps(), () -> new Steps(Long.MAX_VALUE));
        this.lines = lines;
        this.attributes = scans.attributes();
        this.walk = new PastWalk(
                scans.reader(),
                resume == null
                        ? scans.range()
                        : scans.range().from(Arrays.copyOfRange(resume, Long.BYTES, resume.length)),
                momentMicros,
                lines == Lines.VERSIONS,
                resume == null ? below : Keys.numberOf(resume),
                steps);
        try {
            findLine();
        } catch (RuntimeException e) {
            walk.close();
            throw e;
        }
    }

    private void findLine() {
        while (!stopped && walk.valid() && !isLine(walk.version())) {
            walk.next();
            stopped = !steps.take(STEPS_PER_VISIT) && walk.valid();
        }
    }

    private boolean isLine(@Nullable StoredVersion version) {
        return version != null && (lines == Lines.VERSIONS || !version.deleteMarker());
    }

    @Override
    public boolean valid() {
        return !stopped && walk.valid();
    }

    @Override
    public byte @Nullable [] stoppedAt() {
        return stopped
                ? ByteBuffer.allocate(Long.BYTES + key().length)
                        .putLong(walk.below())
                        .put(key())
                        .array()
                : null;
    }

    @Override
    public byte[] key() {
        return walk.key();
    }

    @Override
    public ObjectVersion line() {
        StoredVersion version = Objects.requireNonNull(walk.version()).withContent(Content.EMPTY);
        return (attributes ? version : version.summary()).toObjectVersion(Keys.text(key(), 0), walk.isAtNewest());
    }

    @Override
    public void next() {
        walk.next();
        findLine();
    }

    @Override
    public void skipTo(byte[] target) {
        walk.skipTo(target);
        findLine();
    }

    @Override
    public void close() {
        walk.close();
    }
}
