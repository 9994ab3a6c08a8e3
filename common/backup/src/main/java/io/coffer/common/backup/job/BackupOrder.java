package io.coffer.common.backup.job;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupKey;
import io.coffer.proto.backup.JobMessages;
import java.util.Base64;
import java.util.Optional;

/**
 * Where an operator wants a backup to go, with the secrets that open the location.
 *
 * @param location an absolute path on the host that writes, or {@code s3://BUCKET/PREFIX}
 * @param key the backup's encryption key, in Base64; empty for no encryption
 * @param takeOver whether to continue backups that were made before a restore
 * @param endpoint where the bucket is; empty for a directory, like the region and the key pair
 * @param node the name of the metaserver that must write the backup; empty for any
 * @param sessionToken the token of temporary keys; empty for permanent ones
 * @param authorities certificates in PEM that are trusted for the endpoint beside those of the Java runtime; may be empty
 */
public record BackupOrder(
        String location,
        String key,
        boolean takeOver,
        String endpoint,
        String region,
        String accessKey,
        String secretKey,
        String node,
        String sessionToken,
        String authorities) {
    BackupOrder withoutSecrets() {
        return new BackupOrder(location, "", takeOver, endpoint, region, "", "", node, "", "");
    }

    /** A digest that is equal for all key files with the same passphrase; empty without a usable passphrase. */
    Optional<String> keyDigest() {
        try {
            return Optional.of(BackupKey.ofFile(Base64.getDecoder().decode(key)).digest());
        } catch (BackupException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** See {@link BackupKey#isShort}. False without a usable passphrase. */
    public boolean hasShortPassphrase() {
        try {
            return BackupKey.ofFile(Base64.getDecoder().decode(key)).isShort();
        } catch (BackupException | IllegalArgumentException e) {
            return false;
        }
    }

    public BackupOrder takingOver() {
        return new BackupOrder(
                location, key, true, endpoint, region, accessKey, secretKey, node, sessionToken, authorities);
    }

    JobMessages.Order encode() {
        return JobMessages.Order.newBuilder()
                .setLocation(location)
                .setKey(key)
                .setTakeOver(takeOver)
                .setEndpoint(endpoint)
                .setRegion(region)
                .setAccessKey(accessKey)
                .setSecretKey(secretKey)
                .setNode(node)
                .setSessionToken(sessionToken)
                .setAuthorities(authorities)
                .build();
    }

    static BackupOrder decode(JobMessages.Order m) {
        return new BackupOrder(
                m.getLocation(),
                m.getKey(),
                m.getTakeOver(),
                m.getEndpoint(),
                m.getRegion(),
                m.getAccessKey(),
                m.getSecretKey(),
                m.getNode(),
                m.getSessionToken(),
                m.getAuthorities());
    }

    @Override
    public String toString() {
        return "BackupOrder[" + location + "]";
    }
}
