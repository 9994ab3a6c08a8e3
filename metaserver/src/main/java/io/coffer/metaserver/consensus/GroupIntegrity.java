package io.coffer.metaserver.consensus;

import io.coffer.common.id.GroupId;
import io.coffer.common.io.DamagedFileException;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.exceptions.ChecksumException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the files of this server's member of a group are damaged. Everything that reads them reports here, and whoever hands them on verifies them
 * here first. Damage does not stop the member, because it may be the only one: its owner replaces it where there is an intact one. Thread-safe.
 */
final class GroupIntegrity implements StateCheck {
    private static final Logger LOG = LoggerFactory.getLogger(GroupIntegrity.class);

    private final GroupId group;
    private final Runnable damaged;
    private final AtomicReference<@Nullable DamagedFileException> damage = new AtomicReference<>();
    private volatile @Nullable StateCheck check;

    /** @param damaged called when a member that was intact is found damaged */
    GroupIntegrity(GroupId group, Runnable damaged) {
        this.group = group;
        this.damaged = damaged;
    }

    /** The state was opened, and tells how its files are verified. */
    void opened(ReplicatedState state) {
        check = state.check();
    }

    /** The same checks for files that are not this member's, or whose damage is in doubt. They report nothing. */
    StateCheck check() {
        return Objects.requireNonNull(check, "the state was never opened");
    }

    @Override
    public void verifyFile(String path) throws IOException {
        try {
            check().verifyFile(path);
        } catch (DamagedFileException e) {
            report(e);
            throw e;
        }
    }

    @Override
    public void verifyStructure(String directory) throws IOException {
        try {
            check().verifyStructure(directory);
        } catch (DamagedFileException e) {
            report(e);
            throw e;
        }
    }

    /** Verifies the structure of one of the member's checkpoints. One that is not the newest any more may lack files because it is being deleted. */
    void verifyStructure(Checkpoints checkpoints, LogPosition at) throws IOException {
        try {
            check().verifyStructure(checkpoints.realPath(at));
        } catch (DamagedFileException e) {
            if (checkpoints.newest().equals(Optional.of(at))) {
                report(e);
            }
            throw e;
        }
    }

    /** Takes note of a failure if damage has caused it. */
    void report(Throwable failure) {
        Optional<DamagedFileException> found =
                DamagedFileException.behind(failure).or(() -> ofLog(failure));
        if (found.isPresent() && damage.getAndSet(found.get()) == null) {
            LOG.error(
                    "group {} has damaged metadata on this server: {}",
                    group.value(),
                    found.get().getMessage());
            damaged.run();
        }
    }

    private static Optional<DamagedFileException> ofLog(Throwable failure) {
        for (Throwable e = failure; e != null; e = e.getCause()) {
            if (e instanceof ChecksumException) {
                return Optional.of(new DamagedFileException("the log", String.valueOf(e.getMessage()), e));
            }
        }
        return Optional.empty();
    }

    /** The last damage that was found. */
    Optional<DamagedFileException> damage() {
        return Optional.ofNullable(damage.get());
    }

    /** All files were read since this damage was found, and were intact: the damaged one has been deleted. A later report stays. */
    void clear(DamagedFileException before) {
        if (damage.compareAndSet(before, null)) {
            LOG.info("group {} has no damaged metadata on this server any more", group.value());
        }
    }
}
