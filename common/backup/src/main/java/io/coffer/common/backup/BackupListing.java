package io.coffer.common.backup;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The backups of a repository.
 *
 * @param backups the newest first
 * @param unreadable the reasons why backups cannot be read, by their ids: the closing record is damaged, or a newer release has written it
 */
public record BackupListing(List<BackupSummary> backups, SortedMap<String, String> unreadable) {
    public BackupListing {
        backups = List.copyOf(backups);
        unreadable = Collections.unmodifiableSortedMap(new TreeMap<>(unreadable));
    }
}
