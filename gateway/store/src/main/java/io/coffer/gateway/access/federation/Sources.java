package io.coffer.gateway.access.federation;

import io.coffer.common.text.SavedText;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.core.outbound.Trust;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The settings together with the files that they name. Authorities are read once; the directory's password is read for each use. Immutable. */
public final class Sources {
    /** No directory, no configured provider and no client certificates. */
    public static final Sources NONE = new Sources(new FederationSettings(), _ -> new byte[0], Map.of(), List.of());

    private final FederationSettings settings;
    private final SmallFiles files;
    private final Map<String, Trust> trustByFile;
    private final List<X509Certificate> clientAuthorities;

    /** Reads a text file as UTF-8 without a byte order mark. */
    @FunctionalInterface
    public interface SmallFiles {
        byte[] read(String path) throws IOException;
    }

    private Sources(
            FederationSettings settings,
            SmallFiles files,
            Map<String, Trust> trustByFile,
            List<X509Certificate> clientAuthorities) {
        this.settings = settings;
        this.files = files;
        this.trustByFile = Map.copyOf(trustByFile);
        this.clientAuthorities = clientAuthorities;
    }

    /** Reads all files, so that a wrong name is noticed at the start. No server is asked. */
    public static Sources load(FederationSettings settings, SmallFiles files) throws IOException {
        Map<String, Trust> trusts = new HashMap<>();
        for (ProviderSettings provider : settings.openid()) {
            trusts.put(provider.caFile(), Trust.ofFile(provider.caFile()));
        }
        for (String file :
                List.of(settings.ldap().caFile(), settings.keystone().caFile(), settings.accountProvidersCaFile())) {
            trusts.put(file, Trust.ofFile(file));
        }
        String clients = settings.certificates().caFile();
        Sources sources =
                new Sources(settings, files, trusts, clients.isEmpty() ? List.of() : certificates(clients, files));
        sources.bindPassword();
        sources.keystonePassword();
        for (ProviderSettings provider : settings.openid()) {
            if (!provider.console().clientSecretFile().isEmpty()) {
                sources.secretIn(provider.console().clientSecretFile());
            }
        }
        return sources;
    }

    private static List<X509Certificate> certificates(String file, SmallFiles files) throws IOException {
        try {
            List<X509Certificate> found =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(files.read(file)))
                            .stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (found.isEmpty()) {
                throw new IOException(file + " holds no certificate");
            }
            return found;
        } catch (CertificateException e) {
            throw new IOException(file + " holds no certificates in PEM", e);
        }
    }

    /** The authorities whose certificates clients may log in with; none if that is not offered. */
    public List<X509Certificate> clientAuthorities() {
        return clientAuthorities;
    }

    FederationSettings settings() {
        return settings;
    }

    /** @param caFile one that the settings name */
    Trust trust(String ca, String caFile) {
        return ca.isEmpty() ? trustByFile.getOrDefault(caFile, Trust.SYSTEM) : Trust.ofGiven(ca);
    }

    String bindPassword() throws IOException {
        String file = settings.ldap().bindPasswordFile();
        return file.isEmpty() ? settings.ldap().bindPassword() : secretIn(file);
    }

    String keystonePassword() throws IOException {
        String file = settings.keystone().passwordFile();
        return file.isEmpty() ? settings.keystone().password() : secretIn(file);
    }

    /** Spaces stay, for {@link SecretText#candidates}. */
    String secretIn(String file) throws IOException {
        String password = SavedText.decode(ByteBuffer.wrap(files.read(file))).replaceFirst("[\\r\\n]+\\z", "");
        if (SecretText.strip(password).isEmpty()) {
            throw new IOException(file + " holds no password");
        }
        return password;
    }
}
