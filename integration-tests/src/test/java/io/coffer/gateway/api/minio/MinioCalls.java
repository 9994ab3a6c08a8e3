package io.coffer.gateway.api.minio;

import java.time.InstantSource;
import java.util.List;

/** Shows the table of MinIO's admin protocol to the tests of other packages. */
public final class MinioCalls {
    private MinioCalls() {}

    /** The method and path of each call that changes something. */
    @SuppressWarnings("NullAway") // No call is run, so the table needs no services.
    public static List<String> changing() {
        ServerInfo info = new ServerInfo(null, null, null, "", InstantSource.system());
        return Routes.all(new MinioAdmin.Dependencies(null, null, null, null, info, null, null, null, null, null))
                .stream()
                .filter(MinioRoute::changes)
                .map(route -> route.method() + " " + route.path())
                .toList();
    }
}
