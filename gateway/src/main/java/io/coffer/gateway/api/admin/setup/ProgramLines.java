package io.coffer.gateway.api.admin.setup;

import io.coffer.gateway.api.admin.identity.KeyPurpose;
import java.util.List;

/** The lines that connect a backup program. Bucket names and generated keys need no quotes in a shell. */
final class ProgramLines {
    static final List<KeyPurpose> PROGRAMS =
            List.of(KeyPurpose.RESTIC, KeyPurpose.VEEAM, KeyPurpose.PROXMOX, KeyPurpose.RCLONE);

    /** Proxmox Backup Server accepts no longer names. */
    private static final int MAX_NAME = 32;

    /** The object that every repository of restic has. */
    static final String RESTIC_CONFIG = "restic/config";

    private ProgramLines() {}

    /** @param hasRepository whether the bucket has {@link #RESTIC_CONFIG} */
    static List<String> of(
            KeyPurpose program,
            String address,
            String region,
            String bucket,
            String accessKey,
            String secretKey,
            boolean hasRepository) {
        String endpoint = address.isEmpty() ? "https://YOUR_S3_HOST" : address;
        // Each bucket has its own key, so it must not replace the program's entry for another bucket.
        String name = "coffer-" + bucket.replaceAll("[.:]", "_");
        return switch (program) {
            case RESTIC ->
                List.of(
                        "export AWS_ACCESS_KEY_ID=" + accessKey,
                        "export AWS_SECRET_ACCESS_KEY=" + secretKey,
                        "export AWS_DEFAULT_REGION=" + quoted(region),
                        "export RESTIC_REPOSITORY=" + quoted("s3:" + endpoint + "/" + bucket + "/restic"),
                        // A repository that was attacked may have a stale lock, or no room for a new one.
                        hasRepository ? "restic snapshots --no-lock" : "restic init");
            // Without no_check_bucket, rclone tries to create the bucket.
            case RCLONE ->
                List.of(
                        "rclone config create %s s3 provider=Other endpoint=%s region=%s no_check_bucket=true access_key_id=%s secret_access_key=%s"
                                .formatted(name, quoted(endpoint), quoted(region), accessKey, secretKey),
                        "rclone lsf " + name + ":" + bucket);
            case PROXMOX -> {
                String id = name.length() <= MAX_NAME ? name : "%.23s-%08x".formatted(name, name.hashCode());
                String[] host = endpoint.replaceFirst("^\\w+://([^/]*).*", "$1").split(":(?=\\d+$)", 2);
                yield List.of(
                        "proxmox-backup-manager s3 endpoint create %s --endpoint %s%s --region %s --path-style true --access-key %s --secret-key %s"
                                .formatted(
                                        id,
                                        quoted(host[0]),
                                        host.length > 1 ? " --port " + host[1] : "",
                                        quoted(region),
                                        accessKey,
                                        secretKey),
                        "proxmox-backup-manager datastore create %1$s /mnt/datastore/%1$s --backend type=s3,client=%1$s,bucket=%2$s"
                                .formatted(id, bucket));
            }
            // These are the names of the fields in Veeam's English wizard.
            default ->
                List.of(
                        "Service point: " + endpoint,
                        "Region:        " + region,
                        "Access key:    " + accessKey,
                        "Secret key:    " + secretKey,
                        "Bucket:        " + bucket);
        };
    }

    private static String quoted(String word) {
        return word.matches("[\\w:./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
