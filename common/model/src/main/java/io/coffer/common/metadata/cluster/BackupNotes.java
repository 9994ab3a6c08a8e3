package io.coffer.common.metadata.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The record of a cluster's metadata backups: a named value of the system group. The text is described in docs/internals/formats/backup-notes.md.
 *
 * @param history distinguishes the backups of a cluster from those that it made before it was restored. The cluster
 *     keeps its id in a restore, but must not write both series to one location, so each restore creates a new value
 * @param lastMillis the time of the newest complete backup; 0 if there is none
 */
public record BackupNotes(UUID history, long lastMillis) {

    private static final String HEAD = "coffer-backup-notes: 1\nhistory: ";
    private static final String LAST = "\nlast: ";
    private static final Pattern FORM = Pattern.compile(HEAD + "([0-9a-f-]{36})" + LAST + "(\\d{1,18})\n");

    public ByteBuffer encode() {
        return StandardCharsets.US_ASCII.encode(HEAD + history + LAST + lastMillis + "\n");
    }

    /** @throws IllegalArgumentException if the text is of a newer release, or damaged */
    public static BackupNotes decode(ByteBuffer value) {
        Matcher matcher = FORM.matcher(StandardCharsets.US_ASCII.decode(value.duplicate()));
        if (!matcher.matches()) {
            throw new IllegalArgumentException("not notes of backups as this release knows them");
        }
        return new BackupNotes(UUID.fromString(matcher.group(1)), Long.parseLong(matcher.group(2)));
    }
}
