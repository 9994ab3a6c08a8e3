package io.coffer.deploy.single;

import io.coffer.common.id.GroupId;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.migration.MigrationNotice;
import io.coffer.deploy.migration.MigrationPlan;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.background.group.GroupMigration;
import io.coffer.metaserver.background.step.Calls;
import java.io.File;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Keeps an older single-node store from starting, and migrates it while it is stopped. */
public final class StoreMigration {
    private StoreMigration() {}

    /** The refusal to start a store that needs a migration. Repeating the start does not help. */
    public static final class DueException extends StartException {
        private DueException(MigrationPlan plan, List<String> paths) {
            super(MigrationNotice.withCommand(plan.from(), paths));
        }
    }

    /** Refuses an older store before any of its files changes. */
    static void requireDone(StoreDirectories directories, List<String> paths) throws DueException {
        Optional<MigrationPlan> plan = stored(directories).filter(MigrationPlan::isDue);
        if (plan.isPresent()) {
            throw new DueException(plan.get(), paths);
        }
    }

    /** Refuses an older store whose version is known only once its metadata are open, as in a copy that consists of logs. */
    static void requireDone(MetaServer meta, List<String> paths) throws DueException {
        MigrationPlan plan = plan(meta);
        if (plan.isDue()) {
            throw new DueException(plan, paths);
        }
    }

    /** The migration plan for the version in the store's files; empty for a new store, and if no file shows a version. Changes nothing. */
    public static Optional<MigrationPlan> stored(List<String> paths) throws StartException {
        return stored(StoreDirectories.at(paths));
    }

    /** The highest version counts, because a directory that was in use earlier may have an outdated state. */
    private static Optional<MigrationPlan> stored(StoreDirectories directories) {
        return directories.holders().stream()
                .flatMap(metadata -> MetaServerIdentity.storedVersion(metadata).stream())
                .max(Integer::compare)
                .map(MigrationPlan::new);
    }

    private static MigrationPlan plan(MetaServer meta) {
        return new MigrationPlan(meta.status().getFirst().version());
    }

    /**
     * Migrates the store if it needs that, and returns whether it did.
     *
     * @param olderMetadata whether the operator accepts metadata that may be an old copy
     */
    public static <E extends Exception> boolean run(
            ServerConfig config, boolean olderMetadata, MigrationPlan.Consent<E> consent)
            throws E, StartException, IOException, InterruptedException, MetadataUnavailableException,
                    RefusedException {
        StoreDirectories directories = existing(config.directories());
        requireAllCopies(directories, config.directories());
        directories.requireQuorum(olderMetadata);
        MetadataMarks.check(directories, olderMetadata);
        Optional<MigrationPlan> agreed = stored(directories).filter(MigrationPlan::isDue);
        if (agreed.isPresent()) {
            consent.require(agreed.get());
        }
        try (MetaServer meta = StoreMetadata.open(
                config.recovery(),
                directories,
                directories.identity(UUID::randomUUID),
                olderMetadata,
                Optional.empty())) {
            MigrationPlan plan = plan(meta);
            if (!plan.isDue()) {
                return agreed.isPresent();
            }
            if (agreed.isEmpty()) {
                consent.require(plan);
            }
            List<GroupId> bucketGroups = meta.status().stream()
                    .map(MetaServer.GroupStatus::group)
                    .filter(group -> !group.isSystem())
                    .toList();
            GroupMigration.runOnSingleNode(
                    new Calls(meta.client(), WallClock.SYSTEM, new SecureRandom()), bucketGroups);
            return true;
        } catch (AlreadyLockedException e) {
            throw new StartException(e.getMessage() + ": stop the server first", e);
        }
    }

    private static StoreDirectories existing(List<String> paths) throws StartException, InterruptedException {
        StoreDirectories directories;
        try {
            directories = StoreDirectories.without(AbsentDirectory.among(paths, List.of()), paths);
        } catch (StoreDirectory.OtherFilesException e) {
            throw noStoreIn(e.path());
        }
        if (directories.isNew()) {
            throw noStoreIn(String.join(", ", paths));
        }
        return directories;
    }

    private static StartException noStoreIn(String paths) {
        return new StartException(
                "there is no store in " + paths
                        + ": name the directories that 'coffer server' gets, or that of a metaserver. The log of this release shows the whole command");
    }

    /** Copies of the metadata that are opened one without the other diverge, and the server then refuses to start with both. */
    private static void requireAllCopies(StoreDirectories directories, List<String> paths)
            throws StartException, IOException {
        List<String> missing = directories.all().stream()
                .map(StoreDirectory::path)
                .filter(path -> !new File(path).exists())
                .toList();
        int copies = directories.metadata().recordedCopies();
        if (paths.stream().filter(path -> !missing.contains(path)).distinct().count() < copies) {
            throw new StartException("the store has its metadata in " + copies + " directories"
                    + (missing.isEmpty() ? "" : ", and there is no directory " + String.join(" or ", missing))
                    + ": name all its directories in one command, with an empty one for each lost disk");
        }
    }
}
