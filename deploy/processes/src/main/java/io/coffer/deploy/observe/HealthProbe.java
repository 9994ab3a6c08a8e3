package io.coffer.deploy.observe;

import io.coffer.deploy.client.AnyCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;

/**
 * The health check of the image. It takes the admin addresses of all roles from the server's {@link StatusFile}, so it needs no configuration, and asks
 * each for {@code /readyz}. It runs twice a minute, and therefore loads none of the libraries.
 */
public final class HealthProbe {
    private static final Pattern ADMIN = Pattern.compile("admin on ([^\\s;]+)");
    private static final int TIMEOUT_MILLIS = 5000;

    private HealthProbe() {}

    public static void main(String[] arguments) {
        Optional<String> obstacle = obstacle(Path.of(System.getenv().getOrDefault(StatusFile.VARIABLE, "")));
        System.out.println(obstacle.orElse("ready"));
        System.exit(obstacle.isPresent() ? 1 : 0);
    }

    /** The reason why the server cannot serve; empty if it can. */
    static Optional<String> obstacle(Path statusFile) {
        String status;
        try {
            status = Files.readString(statusFile).strip();
        } catch (NoSuchFileException e) {
            return Optional.of("no server has written its status to " + statusFile);
        } catch (IOException e) {
            return Optional.of("cannot read the file that " + StatusFile.VARIABLE + " names: " + e);
        }
        List<String> addresses =
                ADMIN.matcher(status).results().map(match -> match.group(1)).toList();
        if (!status.startsWith("ready: ") || addresses.isEmpty()) {
            return Optional.of(status);
        }
        return addresses.stream()
                .flatMap(address -> ask(address + "/readyz").stream())
                .findFirst();
    }

    private static Optional<String> ask(String url) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            if (connection instanceof HttpsURLConnection secure) {
                acceptAnyCertificate(secure);
            }
            int code = connection.getResponseCode();
            if (code == HttpURLConnection.HTTP_OK) {
                return Optional.empty();
            }
            try (InputStream body = connection.getErrorStream()) {
                String reason = body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
                return Optional.of((url + " answers " + code + " " + reason).strip());
            }
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of(url + " does not answer: " + e);
        }
    }

    /** The server is in the same container, whose address no certificate names, and the request carries no secret. */
    private static void acceptAnyCertificate(HttpsURLConnection connection) throws GeneralSecurityException {
        connection.setSSLSocketFactory(AnyCertificate.sockets());
        connection.setHostnameVerifier((_, _) -> true);
    }
}
