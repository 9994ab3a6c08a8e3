package io.coffer.deploy.role;

import io.coffer.common.io.GivenFile;
import io.coffer.deploy.config.ListenConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.config.TlsConfig;
import io.coffer.gateway.access.federation.FederationSettings;
import io.coffer.gateway.access.federation.Sources;
import java.io.IOException;

/** Reads the files that the section {@code federation} names. */
public final class FederationFiles {

    private FederationFiles() {}

    public static Sources load(FederationSettings settings, TlsConfig tls, ListenConfig listen) throws StartException {
        if (!settings.certificates().caFile().isEmpty()
                && !tls.enabled()
                && listen.https().isEmpty()) {
            throw new StartException("federation.certificates needs tls.enabled or s3.listen.https");
        }
        try {
            return Sources.load(settings, GivenFile::pem);
        } catch (IOException e) {
            throw new StartException("can't use a file of the section federation: " + e.getMessage(), e);
        }
    }
}
