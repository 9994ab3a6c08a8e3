package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupReader;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.metaserver.MetadataRestore;
import java.io.File;
import java.io.IOException;
import java.util.Set;
import java.util.UUID;

/** Proves that a backup restores: unpacks it as a restore does, verifies every table by its own checksums, and opens the metadata. */
public final class BackupProof {
    private final BackupTarget target;
    private final String scratch;

    /** @param scratch an existing directory with room for one backup; nothing is left in it */
    public BackupProof(BackupTarget target, String scratch) throws IOException {
        if (!new File(scratch).isDirectory()) {
            throw new IOException("there is no directory " + scratch + " to unpack a backup in");
        }
        this.target = target;
        this.scratch = new File(scratch).getAbsolutePath();
    }

    /**
     * Damage is marked in the backup's place, so that the backup does not count as a good one and later ones do not share it.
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
            RestoreSource source = new RestoreSource(target, backup, line -> {});
            source.copyGroups(restore);
            Set<GroupId> groups = backup.summary().point().appliedIndexes().keySet();
            restore.verify(groups);
            restore.open(groups).close();
        } catch (DamagedException e) {
            // This finds and marks all damaged pieces.
            backup.verify(bytes -> {});
            throw e;
        } catch (DamagedFileException e) {
            String unpacked = restore.files().realPath("").orElseThrow() + "/";
            throw backup.reject(
                    e.path().replace(unpacked, BackupSource.GROUPS),
                    String.valueOf(e.getMessage()).replace(unpacked, BackupSource.GROUPS));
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
