package io.coffer.gateway.api.admin.setup;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The route for the constrained certificate of the cluster's authority, which is the one for the trust stores of systems and browsers. */
public record AuthorityRoutes(MetadataService metadata, BooleanSupplier isCluster) {
    record ConstrainedAuthority(@Meaning("In PEM.") String certificate) {}

    public List<Route> routes() {
        return List.of(Route.route(
                        "GetConstrainedAuthority",
                        "GET constrained-authority",
                        Access.SIGNED,
                        "Returns a certificate of the cluster's authority that permits only the cluster's present names and addresses.")
                .answers(ConstrainedAuthority.class, _ -> show()));
    }

    /** The certificate in PEM; empty until a metaserver has issued it. */
    static String stored(MetadataService metadata) throws RequestException {
        return NamedValue.ofText(metadata, ValueNames.CONSTRAINED_AUTHORITY)
                .read()
                .value();
    }

    private ConstrainedAuthority show() throws AdminException, RequestException {
        if (!isCluster.getAsBoolean()) {
            throw AdminException.invalid("a single node has no authority; give clients its keys/certificate.pem");
        }
        if (!metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            throw new RequestException(RequestError.UPGRADE_UNFINISHED);
        }
        String certificate = stored(metadata);
        if (certificate.isEmpty()) {
            throw new AdminException(
                    409, "NotIssuedYet", "the certificate is issued seconds after the first gateway starts; try again");
        }
        return new ConstrainedAuthority(certificate);
    }
}
