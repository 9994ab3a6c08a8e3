package io.coffer.deploy.config;

import io.coffer.common.config.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates the variables and arguments of containers and scripts that were written for MinIO into the settings of {@code coffer server}. */
public final class MinioConventions {
    private static final Logger LOG = LoggerFactory.getLogger(MinioConventions.class);
    private static final String ORIGINS = "MINIO_API_CORS_ALLOW_ORIGIN";

    /** The variables that configure an encryption key or a key service in MinIO. */
    private static final List<String> KEY_VARIABLES = List.of(
            "MINIO_KMS_SECRET_KEY",
            "MINIO_KMS_MASTER_KEY",
            "MINIO_SSE_MASTER_KEY",
            "MINIO_KMS_KES_ENDPOINT",
            "MINIO_KMS_SERVER",
            "MINIO_KMS_VAULT_ENDPOINT",
            "MINIO_SSE_VAULT_ENDPOINT");

    private static final String ALL_INTERFACES = "0.0.0.0";
    private static final String OWN_ADDRESS = "COFFER_S3_ADDRESS";

    /** Matches a range such as {@code /data{1...4}}, which MinIO expands itself because no shell does. */
    private static final Pattern RANGE = Pattern.compile("(.*?)\\{([0-9]{1,4})\\.\\.\\.([0-9]{1,4})\\}(.*)");

    private MinioConventions() {}

    /**
     * Whether MinIO's conventions apply: the root key pair is in MinIO's variables, and the environment sets no S3
     * address. They do not apply to a store with a pair of its own, which was not created to replace MinIO, and keeps
     * its address.
     */
    public static boolean isIn(Map<String, String> environment, List<String> directories) {
        return RootCredentials.areOfMinio(environment)
                && !environment.containsKey(OWN_ADDRESS)
                && directories.stream().noneMatch(RootCredentials::areKeptIn);
    }

    /**
     * The environment with MinIO's CORS variable copied to Coffer's, unless that is set too. MinIO accepts any text
     * there, so an invalid origin is ignored and does not stop the start.
     */
    public static Map<String, String> translated(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        List<String> origins = new ArrayList<>();
        for (String item : environment.getOrDefault(ORIGINS, "").split(",", -1)) {
            if (S3Config.isOrigin(item.strip())) {
                origins.add(item);
            } else if (!item.isBlank()) {
                LOG.warn(
                        "{} has '{}', which is ignored: it is not an origin such as https://app.example.com",
                        ORIGINS,
                        item);
            }
        }
        if (!origins.isEmpty()) {
            all.putIfAbsent("COFFER_S3_CORS_ORIGINS", String.join(",", origins));
        }
        return all;
    }

    /** Warns that MinIO's keys are not used. The start goes on, because every object is encrypted anyway. */
    public static void warnOfUnusedKeys(Map<String, String> environment, EncryptionConfig encryption) {
        unusedKeys(environment, encryption).ifPresent(warning -> LOG.warn("{}", warning));
    }

    static Optional<String> unusedKeys(Map<String, String> environment, EncryptionConfig encryption) {
        List<String> given = KEY_VARIABLES.stream()
                .filter(name -> SecretVariable.isIn(environment, name))
                .toList();
        return given.isEmpty() || encryption.hasKey()
                ? Optional.empty()
                : Optional.of(
                        "Coffer ignores MinIO's keys (%s), and encrypts with its built-in key. To keep the key outside the store, set COFFER_ENCRYPTION_ROOT_KEY_FILE to a file made with 'openssl rand -base64 32'"
                                .formatted(String.join(", ", given)));
    }

    /** The same port on all interfaces, because MinIO listens on all of them. */
    public static HostPort everywhere(HostPort address) {
        return new HostPort(ALL_INTERFACES, address.port());
    }

    /** {@code HOST:PORT}; without a host, all interfaces. */
    public static HostPort address(String text) {
        return HostPort.parse(text.startsWith(":") ? ALL_INTERFACES + text : text);
    }

    /** The directories that the arguments name, with ranges expanded. */
    public static List<String> directories(List<String> arguments) {
        List<String> all = new ArrayList<>();
        for (String argument : arguments) {
            Matcher range = RANGE.matcher(argument);
            if (!range.matches()) {
                all.add(argument);
                continue;
            }
            int width = range.group(2).startsWith("0") ? range.group(2).length() : 1;
            for (int i = Integer.parseInt(range.group(2)); i <= Integer.parseInt(range.group(3)); i++) {
                String number = Integer.toString(i);
                String padded = "0".repeat(Math.max(0, width - number.length())) + number;
                all.addAll(directories(List.of(range.group(1) + padded + range.group(4))));
            }
        }
        return all;
    }
}
