package io.coffer.deploy.share;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.time.Ticker;
import io.coffer.deploy.mount.Export;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.Folders;
import io.coffer.gateway.core.outbound.S3Clients;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.policy.IpRange;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.client.config.SdkAdvancedClientOption;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import tools.jackson.databind.json.JsonMapper;

/**
 * The file of one share: docs/internals/formats/share.md. Whatever goes into the configuration of Samba or Ganesha is restricted here to characters
 * that mean nothing there.
 *
 * @param prefix the shared folder, without a slash at its end; empty for the whole bucket
 * @param caFile a PEM file with the authority of the endpoint; empty for the authorities of the Java runtime
 * @param exportId the share's number in NFS handles
 * @param domain the realm whose users may use the share, each with its own rights; empty if all clients act with the key
 */
public record ShareConfig(
        String endpoint,
        String region,
        String caFile,
        String bucket,
        String prefix,
        String accessKey,
        String secretKey,
        boolean readOnly,
        List<String> smbUsers,
        List<String> nfsClients,
        int exportId,
        Optional<String> domain) {
    public static final int MAX_EXPORT_ID = 65_535;

    private static final String SUFFIX = ".yaml";
    private static final Pattern NAME = Pattern.compile("(?!(global|globals|homes|printers)$)[a-z0-9][a-z0-9_-]{0,31}");
    private static final Pattern ENDPOINT =
            Pattern.compile("https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?/?");
    private static final Pattern USER = Pattern.compile("[A-Za-z_][A-Za-z0-9_.-]{0,31}");

    /** Ganesha takes these for everybody, and might read a leading zero in another way than Java. */
    private static final Pattern UNSAFE_CLIENT =
            Pattern.compile("[0.:]+(/.*)?|.*/0+|(.*[./])?0\\d+([./].*)?|.*:.*\\..*");

    public ShareConfig {
        checkArgument(
                ENDPOINT.matcher(endpoint).matches(), "the endpoint must be https://HOST[:PORT] or http://HOST[:PORT]");
        checkArgument(
                !bucket.isEmpty() && !bucket.contains("/"),
                "give the bucket's name without a slash, and a folder as the prefix");
        checkArgument(
                !region.isBlank() && !accessKey.isBlank() && !secretKey.isBlank(),
                "the region, the access key and the secret key must not be empty");
        checkArgument(
                prefix.isEmpty() || Stream.of(prefix.split("/", -1)).noneMatch(List.of("", ".", "..")::contains),
                "the prefix must be a path such as team/scans");
        checkArgument(exportId >= 1 && exportId <= MAX_EXPORT_ID, "export-id must be between 1 and " + MAX_EXPORT_ID);
        boolean actsWithKey = !smbUsers.isEmpty() || !nfsClients.isEmpty();
        checkArgument(
                actsWithKey || domain.isPresent(),
                "a share needs at least one SMB user or NFS client, or domain users");
        checkArgument(
                !actsWithKey || domain.isEmpty(),
                "a share for domain users has no other SMB users or NFS clients: add a second share for those");
        for (String user : smbUsers) {
            checkArgument(
                    USER.matcher(user).matches(), "an SMB user has up to 32 letters, digits and _.-, not '%s'", user);
        }
        for (String client : nfsClients) {
            checkArgument(
                    IpRange.parse(client).filter(IpRange::isNarrow).isPresent()
                            && !UNSAFE_CLIENT.matcher(client).matches(),
                    "an NFS client is an address or a network such as 192.0.2.0/24, but never everybody, so not '%s'",
                    client);
        }
        smbUsers = List.copyOf(smbUsers);
        nfsClients = List.copyOf(nfsClients);
    }

    public static Path file(Path directory, String name) {
        checkArgument(
                NAME.matcher(name).matches(),
                "the name of a share has up to 32 lower-case letters, digits, _ and -, and is not global, homes or printers, so not '%s'",
                name);
        return directory.resolve(name + SUFFIX);
    }

    /** The shares of a directory, by their names. */
    public static Map<String, ShareConfig> loadAll(Path directory) throws IOException, ConfigException {
        Map<String, ShareConfig> shares = new TreeMap<>();
        if (Files.notExists(directory)) {
            return shares;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (String file : files.map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> name.endsWith(SUFFIX))
                    .toList()) {
                String name = file.substring(0, file.length() - SUFFIX.length());
                shares.put(
                        name,
                        ConfigLoader.load(
                                ShareConfig.class,
                                ConfigSource.ofFile(file(directory, name).toString(), Map.of(), Set.of())));
            }
        }
        checkArgument(
                shares.values().stream().map(ShareConfig::exportId).distinct().count() == shares.size(),
                "two shares in %s have the same export-id",
                directory);
        return shares;
    }

    public ShareConfig withCaFile(String file) {
        return new ShareConfig(
                endpoint,
                region,
                file,
                bucket,
                prefix,
                accessKey,
                secretKey,
                readOnly,
                smbUsers,
                nfsClients,
                exportId,
                domain);
    }

    /** The content of the share's file. */
    public String yaml() throws ConfigException {
        Object[] values = {
            endpoint, region, caFile, bucket, prefix, accessKey, secretKey, readOnly, smbUsers, nfsClients, exportId
        };
        String yaml = """
                # A share, with its secret key. Restart coffer-share after a change. See docs/use/shares.md.
                endpoint: %s
                region: %s
                ca-file: %s
                bucket: %s
                prefix: %s
                access-key: %s
                secret-key: %s
                read-only: %s
                smb-users: %s
                nfs-clients: %s
                export-id: %s
                """.formatted(
                Stream.of(values).map(JsonMapper.shared()::writeValueAsString).toArray());
        yaml += domain.map(realm -> "domain: " + JsonMapper.shared().writeValueAsString(realm) + "\n")
                .orElse("");
        // A file that cannot be read would stop all shares.
        checkArgument(
                equals(ConfigLoader.load(ShareConfig.class, new ConfigSource("the share", yaml, Map.of(), Set.of()))),
                "a value has characters that a YAML file cannot keep");
        return yaml;
    }

    /** Makes a client, which the caller closes. */
    public Export export(String name) throws IOException {
        S3ClientBuilder builder = S3Clients.builder(
                S3Clients.unguardedConnections(Trust.ofFile(caFile)).build(),
                URI.create(endpoint),
                region,
                AwsBasicCredentials.create(accessKey, secretKey));
        S3Client s3 = builder.forcePathStyle(true)
                .overrideConfiguration(builder.overrideConfiguration().toBuilder()
                        .putAdvancedOption(SdkAdvancedClientOption.USER_AGENT_PREFIX, "coffer-share/" + name)
                        .build())
                .build();
        return new Export(
                name,
                exportId + " " + bucket + "/" + prefix,
                new Folders(s3, bucket),
                prefix,
                readOnly,
                Export.EVERYBODY);
    }

    /** The domain that the host has joined, if it is the share's. */
    Domain requireDomain(String name, Optional<Domain> joined) throws IOException {
        return joined.filter(own -> domain.equals(Optional.of(own.realm())))
                .orElseThrow(() -> new IOException("this host is no member of " + domain.orElse("a domain")
                        + ", whose users the share " + name + " serves: run 'coffer share join'"));
    }

    /** The view of each user id of the domain. */
    IntFunction<Optional<Export>> views(String name, Domain joined, Ticker ticker) throws IOException {
        Export plain = export(name);
        UserSessions sessions = new UserSessions(name, this, ticker);
        return user -> joined.sidOf(user)
                .map(sid -> new Export(
                        name,
                        plain.identity() + " " + sid,
                        new Folders(sessions.clientOf(sid, plain.folders().s3()), bucket),
                        prefix,
                        readOnly,
                        user));
    }

    /** Tries the key's permissions, without leaving an object or an event behind. */
    public void probe(String name, Optional<Domain> joined) throws IOException {
        if (domain.isPresent()) {
            try (UserSessions sessions = new UserSessions(name, this, Ticker.SYSTEM)) {
                sessions.probe(requireDomain(name, joined));
            }
            return;
        }
        Folders folders = export(name).folders();
        String key = (prefix.isEmpty() ? "" : prefix + "/") + ".coffer-share-check";
        String step = "list";
        try (S3Client s3 = folders.s3()) {
            folders.isFolder(prefix);
            if (!readOnly) {
                step = "write to";
                String id = FileException.translate(() -> s3.createMultipartUpload(
                                create -> create.bucket(bucket).key(key)))
                        .uploadId();
                step = "abort an upload in";
                FileException.translate(() -> s3.abortMultipartUpload(
                        abort -> abort.bucket(bucket).key(key).uploadId(id)));
            }
        } catch (FileException e) {
            throw new IOException("the key cannot " + step + " " + this + ": " + e.getMessage(), e);
        }
    }

    /** The address of the shared folder. The secret stays hidden. */
    @Override
    public String toString() {
        return endpoint.replaceFirst("/$", "") + "/" + bucket + "/" + prefix;
    }
}
