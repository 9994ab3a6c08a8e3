package io.coffer.deploy.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/** The check of a setting that names an HTTP or HTTPS server. */
final class HttpAddress {
    private HttpAddress() {}

    static void require(String key, String address, String example) {
        try {
            URI uri = new URI(address);
            if (uri.getHost() != null && List.of("http", "https").contains(String.valueOf(uri.getScheme()))) {
                return;
            }
        } catch (URISyntaxException e) {
            // The exception below reports this case too.
        }
        throw new IllegalArgumentException(key + " must be an address such as " + example);
    }
}
