package io.coffer.deploy.role;

import io.coffer.common.io.GivenFile;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.text.SecretText;
import io.coffer.deploy.config.EncryptionConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.config.VaultConfig;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.kms.RootKey;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.kms.VaultRootKey;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the configured encryption keys from the environment, from files or from Vault. */
public final class EncryptionRoots {
    private static final Logger LOG = LoggerFactory.getLogger(EncryptionRoots.class);
    private static final int MAX_FILE_BYTES = 16 << 10;

    private EncryptionRoots() {}

    /** The keys that the operator has configured. The first one wraps. */
    public static List<RootKey> given(EncryptionConfig config, SecureRandom random) throws StartException {
        List<RootKey> keys = new ArrayList<>();
        if (!config.rootKey().isEmpty()) {
            keys.add(local("encryption.root-key", config.rootKey(), random));
        }
        if (!config.rootKeyFile().isEmpty()) {
            keys.add(local(config.rootKeyFile(), read(config.rootKeyFile()), random));
        }
        if (!config.vault().address().isEmpty()) {
            keys.add(vault(config.vault()));
        }
        if (keys.isEmpty() && !config.previousRootKeyFiles().isEmpty()) {
            throw new StartException(
                    "encryption.previous-root-key-files names files, and nothing names the encryption key");
        }
        for (String file : config.previousRootKeyFiles()) {
            keys.add(local(file, read(file), random));
        }
        return keys;
    }

    /**
     * The encryption keys of a gateway. The cluster key is the built-in one: it wraps until the operator configures another, and still unwraps afterwards.
     *
     * @param builtIn the origin if none is configured
     */
    public static RootKeys of(EncryptionConfig config, LiveClusterKey own, RootKeys.Origin builtIn, SecureRandom random)
            throws StartException {
        List<RootKey> keys = given(config, random);
        return new RootKeys(keys, own, keys.isEmpty() ? builtIn : RootKeys.Origin.OPERATOR, random);
    }

    /** Warns of files with secrets that other users can read. */
    static void warnOfReadableFiles(EncryptionConfig config) {
        List<String> files = new ArrayList<>(config.previousRootKeyFiles());
        files.add(config.rootKeyFile());
        files.add(config.vault().tokenFile());
        for (String file : files) {
            try {
                if (!file.isEmpty() && directory(file).isReadableByAll(new File(file).getName())) {
                    LOG.warn("every user of this machine can read the secret in {}: restrict it with chmod o-r", file);
                }
            } catch (IOException e) {
                LOG.warn("can't tell who may read {}: {}", file, e.getMessage());
            }
        }
    }

    public static RootKey local(String where, String base64, SecureRandom random) throws StartException {
        String cause;
        try {
            byte[] key = Base64.getDecoder().decode(SecretText.strip(base64));
            if (key.length == ClusterKey.BYTES) {
                return new LocalRootKey(ClusterKey.of(key), random);
            }
            cause = key.length == 0 ? "it is empty" : "it has " + key.length + " bytes";
        } catch (IllegalArgumentException _) {
            cause = "it is not one word in base64";
        }
        throw new StartException(where + " isn't an encryption key, because " + cause + ". A key has "
                + ClusterKey.BYTES + " bytes in base64 (openssl rand -base64 32 makes one)");
    }

    private static RootKey vault(VaultConfig config) throws StartException {
        if (!config.tokenFile().isEmpty()) {
            read(config.tokenFile());
        }
        return new VaultRootKey(
                new VaultRootKey.Settings(
                        URI.create(withoutSlash(config.address())),
                        config.mount(),
                        config.key(),
                        config.namespace(),
                        config.timeout()),
                () -> config.tokenFile().isEmpty() ? config.token() : token(config.tokenFile()));
    }

    private static String withoutSlash(String address) {
        return address.endsWith("/") ? address.substring(0, address.length() - 1) : address;
    }

    /** Reads a secret from a file that must exist at the start. */
    private static String read(String file) throws StartException {
        try {
            return content(file);
        } catch (IOException e) {
            throw new StartException("can't read " + file + ": " + e.getMessage(), e);
        }
    }

    private static String token(String file) throws IOException {
        try {
            return content(file);
        } catch (IOException e) {
            throw new IOException("can't read Vault's token from " + file, e);
        }
    }

    public static String content(String file) throws IOException {
        return GivenFile.text(file, MAX_FILE_BYTES);
    }

    private static RealFileSystem directory(String file) {
        return RealFileSystem.at(String.valueOf(new File(file).getAbsoluteFile().getParent()));
    }
}
