package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.BackupOwner;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.job.BackupOrder;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.ReadOnlyException;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.SharedThreads;
import io.coffer.common.time.WallClock;
import io.coffer.gateway.core.outbound.Trust;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;

/**
 * A backup location, as an operator names it.
 *
 * @param location an absolute path, or {@code s3://BUCKET/PREFIX}
 * @param key the encryption key, in Base64; empty if nothing is encrypted
 * @param access to a bucket; {@link Access#NONE} for a directory
 */
public record BackupPlace(String location, String key, Access access) {
    /**
     * How a bucket is reached.
     *
     * @param sessionToken the token of temporary keys; empty for permanent ones
     * @param authorities certificates in PEM; may be empty
     */
    public record Access(
            String endpoint,
            String region,
            String accessKey,
            String secretKey,
            String sessionToken,
            String authorities) {
        public static final Access NONE = new Access("", "", "", "", "", "");

        @Override
        public String toString() {
            return "Access[" + endpoint + "]";
        }
    }

    static BackupPlace of(BackupOrder order) {
        return new BackupPlace(
                order.location(),
                order.key(),
                new Access(
                        order.endpoint(),
                        order.region(),
                        order.accessKey(),
                        order.secretKey(),
                        order.sessionToken(),
                        order.authorities()));
    }

    /** The decoded encryption key. */
    public BackupKey backupKey() throws BackupException {
        try {
            return key.isEmpty()
                    ? BackupKey.NONE
                    : BackupKey.ofFile(Base64.getDecoder().decode(key));
        } catch (IllegalArgumentException e) {
            throw new BackupException("the key is not in Base64");
        }
    }

    /**
     * Refuses a location inside a directory of the store. Its backups would be lost with the store, and the store does not start beside
     * foreign files.
     */
    void requireOutside(List<String> directories) throws IOException {
        if (S3Location.isS3(location)) {
            return;
        }
        String path = DirectoryNames.canonical(location) + "/";
        for (String directory : directories) {
            if (path.startsWith(DirectoryNames.canonical(directory) + "/")) {
                throw new BackupException(location + " is in a directory of the store, " + directory
                        + ": use another backup location, best on another disk");
            }
        }
    }

    /** Says why a backup has failed, with the remedy if the server may not write to the directory. */
    String explain(IOException failure) {
        String problem = "the backup to " + location + " failed: " + failure.getMessage();
        boolean refused = ReadOnlyException.isBehind(failure) || problem.contains("permission denied");
        if (!refused || S3Location.isS3(location)) {
            return problem;
        }
        return problem
                + ". On a host from 'coffer setup', run the backup command as root there, without --admin."
                + " Otherwise, create the directory on the server's host, and make the server's user (coffer in the packages) its owner."
                + " Under systemd, also run 'systemctl edit UNIT', add 'ReadWritePaths=-" + location
                + "' below '[Service]' (or 'ProtectSystem=full' if it is on a drive of its own, whose failure would otherwise prevent a start), and restart the service";
    }

    /** Opens the location. The caller closes it. */
    public BackupTarget open() throws IOException {
        return S3Location.isS3(location) ? bucket() : directory();
    }

    /** Opens the backups of any cluster, because the key entitles its holder to mark and delete them. */
    public BackupRepository toChange(BackupTarget target) throws IOException {
        BackupOwner owner = BackupRepository.openToRead(target, backupKey()).owner();
        return BackupRepository.open(target, backupKey(), owner, WallClock.SYSTEM);
    }

    private BackupTarget bucket() throws BackupException {
        URI endpoint;
        try {
            endpoint = URI.create(access.endpoint());
        } catch (IllegalArgumentException e) {
            throw new BackupException("'" + access.endpoint() + "' isn't an endpoint such as https://s3.example.com");
        }
        Trust trust = trust(access.authorities());
        return new S3Target(
                S3Location.parse(location, endpoint, access.region(), access.accessKey(), access.secretKey(), trust)
                        .withSessionToken(access.sessionToken()));
    }

    /** The authorities of the Java runtime stay trusted, because AWS_CA_BUNDLE may have been set for another endpoint. */
    private static Trust trust(String pem) throws BackupException {
        try {
            return pem.isEmpty() ? Trust.SYSTEM : Trust.ofPemAndSystem(pem.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException | IOException e) {
            throw new BackupException("the certificate authorities of the endpoint can't be read: " + e.getMessage());
        }
    }

    private BackupTarget directory() throws IOException {
        File directory = new File(location);
        if (!directory.isAbsolute()) {
            throw new BackupException("'" + location + "' is no absolute path");
        }
        if (SharedThreads.avoid(() -> directory.exists() && !directory.isDirectory())) {
            throw new BackupException(location + " is a file: give a directory");
        }
        String path = DirectoryNames.canonical(location).substring(1);
        if (path.isEmpty()) {
            throw new BackupException("backups want a directory of their own");
        }
        return new DirectoryTarget(RealFileSystem.at("/").subdirectory(path));
    }

    @Override
    public String toString() {
        return location;
    }
}
