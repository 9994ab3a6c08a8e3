package io.coffer.deploy.role;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * The files in {@code keys/} have no checksums, so each is verified against the data that it must open or match.
 *
 * @param secrets a sample of the access keys in the metadata, with those of the root account
 */
public record KeyChecks(List<AccessKey> secrets) {
    /** The files of a self-made certificate, which are only of use together. */
    public static final List<String> TLS_FILES = List.of(TlsIdentity.KEY_FILE, TlsIdentity.CERTIFICATE_FILE);

    private static final int SAMPLE = 100;

    /** Answers queries of the system group. */
    public interface Metadata {
        <R extends Reply> R ask(SystemGroupQuery<R> query) throws RefusedException, IOException;
    }

    public static KeyChecks ofRunning(MetadataClient metadata) throws IOException {
        return of(running(metadata));
    }

    /** The pair that the root account was last given at a start; empty if there is none, or the key does not open it. */
    public static Optional<RootCredentials> currentRoot(MetadataClient metadata, ClusterKey key) throws IOException {
        try {
            return ofRoot(running(metadata)).stream()
                    .filter(own -> own.isRootKey() && own.user().isEmpty() && !own.isLimited())
                    .flatMap(own -> open(own, key.sealer(new SecureRandom())).stream()
                            .map(secret -> new RootCredentials(
                                    own.accessKey(), new String(secret, StandardCharsets.UTF_8), false)))
                    .findFirst();
        } catch (RefusedException e) {
            throw new IOException("can't read the access keys: " + e.getMessage(), e);
        }
    }

    private static List<AccessKey> ofRoot(Metadata metadata) throws RefusedException, IOException {
        for (Account account : metadata.ask(new AccountQuery.ListAccounts()).accounts()) {
            if (account.root()) {
                return metadata.ask(new AccountQuery.ListAccessKeys(account.id()))
                        .keys();
            }
        }
        return List.of();
    }

    private static Metadata running(MetadataClient metadata) {
        return new Metadata() {
            @Override
            public <R extends Reply> R ask(SystemGroupQuery<R> query) throws IOException {
                try {
                    return metadata.query(GroupId.SYSTEM, query).join();
                } catch (CompletionException e) {
                    throw new IOException("can't read the metadata: " + e.getMessage(), e);
                }
            }
        };
    }

    public static KeyChecks of(Metadata metadata) throws IOException {
        try {
            List<AccessKey> secrets = new ArrayList<>(metadata.ask(new IdentityQuery.ListKeys(null, null, "", SAMPLE))
                    .keys());
            secrets.addAll(ofRoot(metadata));
            return new KeyChecks(secrets.stream().distinct().toList());
        } catch (RefusedException e) {
            throw new IOException("can't read the access keys: " + e.getMessage(), e);
        }
    }

    /** Whether the content of a file is the cluster's key. Metadata without secrets accept any key. */
    public boolean isClusterKey(byte[] content) {
        return ClusterKey.parse(content)
                .filter(key -> secrets.isEmpty() || countOpened(key) > 0)
                .isPresent();
    }

    public long countOpened(ClusterKey key) {
        Sealer sealer = key.sealer(new SecureRandom());
        return secrets.stream()
                .filter(secret -> open(secret, sealer).isPresent())
                .count();
    }

    /** Whether the metadata have this pair. An intact file fails the test after a start with a pair from the environment. */
    public boolean isCurrent(RootCredentials pair, ClusterKey key) {
        byte[] expected = pair.secretKey().getBytes(StandardCharsets.UTF_8);
        return secrets.stream()
                .filter(secret -> secret.accessKey().equals(pair.accessKey()))
                .flatMap(secret -> open(secret, key.sealer(new SecureRandom())).stream())
                .anyMatch(opened -> MessageDigest.isEqual(opened, expected));
    }

    private static Optional<byte[]> open(AccessKey secret, Sealer sealer) {
        try {
            return Optional.of(sealer.open(secret.accessKey(), secret.sealedSecret()));
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    /** @param files contents by their names */
    public static boolean hasIntactCertificate(Map<String, byte[]> files) {
        byte[] certificate = files.get(TlsIdentity.CERTIFICATE_FILE);
        byte[] key = files.get(TlsIdentity.KEY_FILE);
        return certificate != null && key != null && TlsIdentity.isIntact(certificate, key);
    }
}
