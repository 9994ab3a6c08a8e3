package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupReader;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.log.LogChain;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.restore.RestoredMetadata;
import io.coffer.metaserver.store.StoreException;
import io.coffer.metaserver.store.StoreFiles;
import java.io.File;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/** Proves that a backup restores: takes all steps of a restore that need no disks, in a scratch directory. */
public final class BackupProof {
    private final BackupTarget target;
    private final String scratch;
    private final Check check;

    /** The checks of the files beside the metadata, which differ between a store of one process and a cluster. */
    @FunctionalInterface
    public interface Check {
        /** @throws DamagedException if a file is damaged or does not fit the metadata */
        void verify(RestoreSource backup, RestoredMetadata states) throws IOException;
    }

    /** @param scratch an existing directory with room for one backup; nothing is left in it */
    public BackupProof(BackupTarget target, String scratch, Check check) throws IOException {
        if (!new File(scratch).isDirectory()) {
            throw new IOException("there is no directory " + scratch + " to unpack a backup in");
        }
        this.target = target;
        this.check = check;
        this.scratch = new File(scratch).getAbsolutePath();
    }

    /**
     * Verifies a backup. Any damage is marked in its location, so that the backup no longer counts as good and later backups do not reuse
     * its pieces.
     *
     * @throws DamagedException if the backup does not restore
     */
    public void verify(BackupReader backup) throws IOException {
        RealFileSystem parent = RealFileSystem.at(scratch);
        String name = "coffer-verify-" + UUID.randomUUID();
        // The unpacked files are not encrypted, so they must not outlive an interrupted command.
        Thread cleanUp = Thread.ofPlatform().unstarted(() -> deleteAtExit(parent, name));
        Runtime.getRuntime().addShutdownHook(cleanUp);
        try {
            // RocksDB writes files there that every user could read.
            parent.createPrivateDirectory(name);
            restoreInto(parent.subdirectory(name), backup);
        } finally {
            parent.deleteRecursively(name);
            Runtime.getRuntime().removeShutdownHook(cleanUp);
        }
    }

    private void restoreInto(FileSystem directory, BackupReader backup) throws IOException {
        MetadataRestore restore = MetadataRestore.begin(directory);
        try {
            RestoreSource source = new RestoreSource(target, backup, LogChain.none(backup.summary()), line -> {});
            try (RestoredMetadata states = source.unpack(restore)) {
                check.verify(source, states);
                source.renew(states, Optional.empty());
            }
        } catch (DamagedException e) {
            // This finds and marks all damaged pieces. If there are none, the backup was made of damaged files.
            backup.verify(bytes -> {});
            throw backup.reject(String.valueOf(e.getMessage()));
        } catch (IOException | StoreException e) {
            Optional<DamagedFileException> damage = DamagedFileException.behind(e);
            if (damage.isEmpty()) {
                throw new IOException(
                        "the backup " + backup.summary().id() + " can't be verified: " + e.getMessage(), e);
            }
            String path = damage.get().path();
            String problem = String.valueOf(damage.get().getMessage());
            // RocksDB also blames the manifest for a missing table, and an intact backup may share that manifest. So
            // only a table is marked as damaged.
            throw StoreFiles.holdsRows(path) ? backup.reject(path, problem) : backup.reject(problem);
        }
    }

    private static void deleteAtExit(FileSystem parent, String name) {
        try {
            parent.deleteRecursively(name);
        } catch (IOException e) {
            System.err.println("coffer: delete " + parent.realPath(name).orElse(name) + ": " + e.getMessage());
        }
    }
}
