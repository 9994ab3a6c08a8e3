package io.coffer.it;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The admin interface without the command line, for what is asked again and again: a JVM for each question would be most of the load. */
public final class AdminInterface {
    private AdminInterface() {}

    /** The result of {@code coffer admin status}. */
    public static JsonNode status(URI admin) throws IOException {
        return get(admin, "status");
    }

    /** The result of {@code coffer admin health}. */
    public static JsonNode health(URI admin) throws IOException {
        return get(admin, "health");
    }

    /** The items of a {@code list} command, which must fit into one page. */
    static JsonNode list(URI admin, String collection) throws IOException {
        JsonNode page = get(admin, collection);
        if (!page.path("next").asString("").isEmpty()) {
            throw new IllegalStateException("there are more " + collection + " than one page has");
        }
        return page.path("items");
    }

    /** Creates a join token, as {@code coffer admin token create} does. */
    public static String newToken(URI admin, String role) throws IOException {
        try (AdminClient client = client(admin)) {
            return client.post(Map.of("role", role), "tokens").path("token").asString();
        } catch (AdminFailure e) {
            throw new IOException(e);
        }
    }

    private static AdminClient client(URI admin) throws AdminFailure {
        return new AdminClient(
                admin, StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY, Trust.SYSTEM, InstantSource.system());
    }

    private static JsonNode get(URI admin, String path) throws IOException {
        try (AdminClient client = client(admin)) {
            return client.get(path);
        } catch (AdminFailure e) {
            throw new IOException(e);
        }
    }
}
