package io.coffer.deploy.config;

import io.coffer.common.config.HostPort;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebClient;
import io.coffer.gateway.feature.alert.MailDestination;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Messages about alarms. Give all gateways the same settings.
 *
 * @param name the name of the store in alarm messages. See docs/operate/alerts.md
 * @param criticalAfter how long a critical alarm must last before it is announced
 * @param warningAfter how long a warning must last before it is announced
 */
public record AlarmsConfig(String name, Duration criticalAfter, Duration warningAfter, Email email, Webhook webhook) {
    public AlarmsConfig() {
        this("Coffer", Duration.ofMinutes(1), Duration.ofMinutes(15), new Email(), new Webhook());
    }

    public AlarmsConfig {
        if (!name.matches("\\P{C}{1,60}")) {
            throw new IllegalArgumentException("name must be one line of 1 to 60 characters");
        }
    }

    /**
     * A mail server and the recipients.
     *
     * @param server the host and port of an SMTP server, such as {@code mail.example.org:587}
     * @param security {@code starttls}, {@code tls} for a port such as 465, or {@code none}
     * @param from the sender's address
     * @param to the recipients' addresses
     * @param user the name for the login; empty for no login
     * @param password the password for the login. Keep it out of the configuration file
     * @param passwordFile a file with the password, instead of {@code password}. It is read for each message
     * @param caFile a PEM file of trusted CAs; empty for those of the Java runtime
     * @param ca the trusted CAs as text in PEM, instead of {@code ca-file}
     */
    public record Email(
            Optional<HostPort> server,
            MailDestination.Security security,
            String from,
            List<String> to,
            String user,
            String password,
            String passwordFile,
            String caFile,
            String ca) {
        public Email() {
            this(Optional.empty(), MailDestination.Security.STARTTLS, "", List.of(), "", "", "", "", "");
        }

        public Email {
            password = SecretText.strip(password);
            Trust.checkSection(ca, caFile);
            to = List.copyOf(to);
            if (server.isEmpty() != to.isEmpty() || server.isEmpty() != from.isEmpty()) {
                throw new IllegalArgumentException("server, from and to go together");
            }
            if (server.isPresent()) {
                requireAddress("from", from);
                to.forEach(address -> requireAddress("to", address));
            }
            int passwords = (password.isEmpty() ? 0 : 1) + (passwordFile.isEmpty() ? 0 : 1);
            if (passwords != (user.isEmpty() ? 0 : 1)) {
                throw new IllegalArgumentException("a login needs user, and one of password and password-file");
            }
            if (!user.isEmpty() && security == MailDestination.Security.NONE) {
                throw new IllegalArgumentException("security must be starttls or tls for a login");
            }
        }

        private static void requireAddress(String key, String address) {
            if (!MailDestination.isAddress(address)) {
                throw new IllegalArgumentException(
                        key + ": '" + address + "' is not one address in ASCII, such as storage@example.org");
            }
        }

        @Override
        public String toString() {
            return "Email[hidden]";
        }
    }

    /**
     * A web server to which alarms are posted.
     *
     * @param url the URL to which alarms are posted. See docs/reference/alarms.md#a-webhook
     * @param token the token for the {@code Authorization} header. Keep it out of the configuration file
     * @param tokenFile a file with the token, instead of {@code token}. It is read for each message
     * @param caFile a PEM file of trusted CAs; empty for those of the Java runtime
     * @param ca the trusted CAs as text in PEM, instead of {@code ca-file}
     */
    public record Webhook(String url, String token, String tokenFile, String caFile, String ca) {
        public Webhook() {
            this("", "", "", "", "");
        }

        public Webhook {
            token = SecretText.strip(token);
            Trust.checkSection(ca, caFile);
            if (!url.isEmpty() && !canAsk(url)) {
                throw new IllegalArgumentException("url must be like https://chat.example.org/hooks/1, without a user");
            }
            if (!token.isEmpty() && !tokenFile.isEmpty()) {
                throw new IllegalArgumentException("give token or token-file, not both");
            }
        }

        private static boolean canAsk(String url) {
            try {
                return WebClient.canAsk(new URI(url));
            } catch (URISyntaxException e) {
                return false;
            }
        }

        /** Hides all values, because the token is a secret and the address may contain one. */
        @Override
        public String toString() {
            return "Webhook[hidden]";
        }
    }
}
