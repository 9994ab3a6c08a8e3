package io.coffer.gateway.api.admin.setup;

import io.coffer.gateway.access.key.KeyPurpose;
import io.coffer.gateway.api.admin.monitoring.ScrapeRoutes;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The lines that connect a backup program. They can be run again. Bucket names and generated keys need no quotes in a shell. */
final class ProgramLines {
    /** Proxmox Backup Server accepts no longer names. */
    private static final int MAX_NAME = 32;

    private static final String UNCONSTRAINED =
            "# This certificate is valid for any website. After 'coffer admin upgrade finish', replace it with the output of 'coffer admin certificate authority'.";

    /**
     * @param authority the cluster's, if clients have to trust it at this address
     * @param roots those that verify it for clients, in PEM; empty until an upgrade is finished
     * @param pinned the certificate at this address, if the authority has issued it and only a switch replaces it
     */
    record Endpoint(
            String address,
            String region,
            @Nullable X509Certificate authority,
            String roots,
            @Nullable X509Certificate pinned) {}

    private ProgramLines() {}

    /** @param hasRepository whether restic has a repository in the bucket */
    static List<String> of(
            KeyPurpose program, Endpoint at, String bucket, String accessKey, String secretKey, boolean hasRepository) {
        List<String> own = connecting(program, at, bucket, accessKey, secretKey, hasRepository);
        X509Certificate authority = at.authority();
        boolean pins = at.pinned() != null && (program == KeyPurpose.PROXMOX || program == KeyPurpose.VEEAM);
        return authority == null || pins
                ? own
                : Stream.concat(trusting(program, authority, at.roots()).stream(), own.stream())
                        .toList();
    }

    /**
     * Proxmox and Veeam have only the trust store of the whole system, which they need unless they can pin. The name of the file
     * depends only on the cluster, so that new roots replace earlier ones.
     */
    private static List<String> trusting(KeyPurpose program, X509Certificate authority, String roots) {
        String pem = roots.isEmpty() ? ScrapeRoutes.pem(authority) : roots;
        String name = "coffer-%08x"
                .formatted((roots.isEmpty()
                                ? pem
                                : authority.getSubjectX500Principal().getName())
                        .hashCode());
        String file = "\"$HOME/." + name + ".pem\"";
        Stream<String> warning = roots.isEmpty() ? Stream.of(UNCONSTRAINED) : Stream.empty();
        return switch (program) {
            // restic reads the first variable only since its version 0.16.
            case RESTIC -> List.of(writing(pem, file), "export RESTIC_CACERT=" + file + " SSL_CERT_FILE=" + file);
            case RCLONE -> List.of(writing(pem, file), "export RCLONE_CA_CERT=" + file);
            case PROXMOX ->
                Stream.concat(
                                warning,
                                Stream.of(
                                        writing(pem, "/usr/local/share/ca-certificates/" + name + ".crt"),
                                        "update-ca-certificates"))
                        .toList();
            default ->
                Stream.concat(
                                warning,
                                ("Trusted root:  save this certificate as " + name
                                                + ".crt, and import it on the backup server\n" + pem)
                                        .lines())
                        .toList();
        };
    }

    private static String writing(String text, String file) {
        return text.lines().map(ProgramLines::quoted).collect(Collectors.joining(" ", "printf '%s\\n' ", " > " + file));
    }

    private static List<String> connecting(
            KeyPurpose program, Endpoint at, String bucket, String accessKey, String secretKey, boolean hasRepository) {
        String endpoint = at.address().isEmpty() ? "https://YOUR_S3_HOST" : at.address();
        String region = at.region();
        X509Certificate pinned = at.pinned();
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
                        hasRepository
                                ? "restic snapshots --no-lock"
                                : "restic cat config --no-lock > /dev/null 2>&1 < /dev/null || restic init || restic snapshots --no-lock");
            // Without no_check_bucket, rclone tries to create the bucket.
            case RCLONE ->
                List.of(
                        "rclone config create %s s3 provider=Other endpoint=%s region=%s no_check_bucket=true access_key_id=%s secret_access_key=%s"
                                .formatted(name, quoted(endpoint), quoted(region), accessKey, secretKey),
                        "rclone lsf " + name + ":" + bucket);
            case PROXMOX -> {
                String id = name.length() <= MAX_NAME ? name : "%.23s-%08x".formatted(name, name.hashCode());
                String[] host = endpoint.replaceFirst("^\\w+://([^/]*).*", "$1").split(":(?=\\d+$)", 2);
                String options = "%s --endpoint %s%s --region %s --path-style true --access-key %s --secret-key %s%s"
                        .formatted(
                                id,
                                quoted(host[0]),
                                host.length > 1 ? " --port " + host[1] : "",
                                quoted(region),
                                accessKey,
                                secretKey,
                                pinned == null ? "" : " --fingerprint " + fingerprint(pinned));
                yield List.of(
                        "proxmox-backup-manager s3 endpoint update %1$s 2> /dev/null || proxmox-backup-manager s3 endpoint create %1$s"
                                .formatted(options),
                        "proxmox-backup-manager datastore show %1$s 2> /dev/null || proxmox-backup-manager datastore create %1$s /mnt/datastore/%1$s --backend type=s3,client=%1$s,bucket=%2$s"
                                .formatted(id, bucket));
            }
            // These are the names of the fields in Veeam's English wizard.
            default ->
                Stream.concat(
                                Stream.of(
                                        "Service point: " + endpoint,
                                        "Region:        " + region,
                                        "Access key:    " + accessKey,
                                        "Secret key:    " + secretKey,
                                        "Bucket:        " + bucket),
                                Stream.ofNullable(pinned)
                                        .map(one -> "Certificate:   accept it in the wizard if its thumbprint is "
                                                + thumbprint(one)))
                        .toList();
        };
    }

    static String fingerprint(X509Certificate certificate) {
        return HexFormat.ofDelimiter(":").formatHex(digest("SHA-256", certificate));
    }

    static String thumbprint(X509Certificate certificate) {
        return HexFormat.of().formatHex(digest("SHA-1", certificate));
    }

    private static byte[] digest(String algorithm, X509Certificate certificate) {
        try {
            return MessageDigest.getInstance(algorithm).digest(certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate that is in use can be encoded", e);
        }
    }

    private static String quoted(String word) {
        return word.matches("[\\w:./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
