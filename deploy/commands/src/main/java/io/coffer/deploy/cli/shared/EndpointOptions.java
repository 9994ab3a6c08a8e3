package io.coffer.deploy.cli.shared;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupKey;
import io.coffer.common.io.GivenFile;
import io.coffer.common.text.SecretText;
import io.coffer.deploy.backup.BackupPlace;
import io.coffer.deploy.backup.S3Location;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that lead to a backup location in another store. */
public class EndpointOptions {
    private static final int MAX_KEY_BYTES = 4096;

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");
    private static final String DEFAULT_REGION = "us-east-1";

    /** Matches URL-like locations, which would otherwise be taken for directory names. */
    private static final Pattern ADDRESS = Pattern.compile("(?i)s3:.*|[a-z][a-z0-9+.-]*://.*");

    @Spec(Spec.Target.MIXEE)
    CommandSpec command;

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description =
                    "The S3 endpoint of s3://BUCKET/PREFIX. Default: AWS_ENDPOINT_URL. The keys are in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, with AWS_SESSION_TOKEN if they are temporary; the region is in AWS_REGION or AWS_DEFAULT_REGION")
    private @Nullable String endpoint;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "A PEM file with the CA of the endpoint's certificate. Default: AWS_CA_BUNDLE")
    private @Nullable String caFile;

    /**
     * The backup location that an operator names: a path is one on this host.
     *
     * @param keyFile null for backups that are not encrypted
     * @param environment has the variables of AWS
     */
    public BackupPlace at(String location, @Nullable File keyFile, Map<String, String> environment) throws IOException {
        boolean bucket = S3Location.isS3(location);
        if (!bucket && ADDRESS.matcher(location).matches()) {
            throw new ParameterException(
                    command.commandLine(), "'" + location + "' is neither a directory nor s3://BUCKET/PREFIX");
        }
        return new BackupPlace(
                bucket ? location : new File(location).getAbsolutePath(),
                keyFile == null ? "" : read(keyFile),
                bucket ? access(environment) : BackupPlace.Access.NONE);
    }

    public BackupPlace.Access access(Map<String, String> environment) throws IOException {
        String where = endpoint == null ? environment.getOrDefault("AWS_ENDPOINT_URL", "") : endpoint;
        String accessKey = SecretText.strip(environment.getOrDefault("AWS_ACCESS_KEY_ID", ""));
        String secretKey = SecretText.strip(environment.getOrDefault("AWS_SECRET_ACCESS_KEY", ""));
        if (where.isEmpty() || accessKey.isEmpty() || secretKey.isEmpty()) {
            throw new ParameterException(
                    command.commandLine(),
                    "A bucket wants --endpoint, and its keys in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
        }
        String region = Stream.of("AWS_REGION", "AWS_DEFAULT_REGION")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse(DEFAULT_REGION);
        String bundle = caFile == null ? environment.getOrDefault("AWS_CA_BUNDLE", "") : caFile;
        return new BackupPlace.Access(
                where,
                region,
                accessKey,
                secretKey,
                SecretText.strip(environment.getOrDefault("AWS_SESSION_TOKEN", "")),
                bundle.isEmpty() || !where.startsWith("https:") ? "" : authorities(new File(bundle)));
    }

    /** The certificates in a PEM file, without any private key. They travel as text, since the server that writes may be on another host. */
    private static String authorities(File file) throws IOException {
        String found = CERTIFICATE
                .matcher(new String(GivenFile.pem(file.getPath()), StandardCharsets.UTF_8))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
        if (found.isEmpty()) {
            throw new BackupException(file + " holds no certificate in PEM");
        }
        return found;
    }

    private static String read(File file) throws IOException {
        byte[] content = GivenFile.read(file.getPath(), MAX_KEY_BYTES);
        if (BackupKey.isEmpty(content)) {
            // An empty key stands for backups that are not encrypted.
            throw new BackupException("the key file " + file + " is empty: write a passphrase into it");
        }
        return Base64.getEncoder().encodeToString(content);
    }
}
