package io.coffer.common.backup;

/**
 * A file of a backup.
 *
 * @param path relative, with {@code /}
 * @param sha256 in hexadecimal
 */
public record BackupEntry(String path, long length, String sha256) {}
