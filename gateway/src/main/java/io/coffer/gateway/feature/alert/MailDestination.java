package io.coffer.gateway.feature.alert;

import io.coffer.common.config.HostPort;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.outbound.OutboundGuard;
import io.coffer.gateway.core.outbound.Trust;
import jakarta.mail.Address;
import jakarta.mail.Authenticator;
import jakarta.mail.MessagingException;
import jakarta.mail.PasswordAuthentication;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends each message as a plain-text e-mail, on a connection of its own. */
public final class MailDestination extends Destination {
    private static final Logger LOG = LoggerFactory.getLogger(MailDestination.class);

    /** After this time, a recipient whom the server still defers misses the message, so that the next ones can follow. */
    private static final Duration LONGEST_DEFERRAL = Duration.ofHours(1);

    private final Server server;
    private final String from;
    private final List<String> to;
    private final OutboundGuard guard;
    private volatile @Nullable Deferral deferral;

    /** A message that some recipients have, and the recipients for whom the server has asked for a later attempt. */
    private record Deferral(Message message, List<Address> recipients) {
        boolean isRepeatedBy(Message other) {
            return ids(message.began()).equals(ids(other.began()))
                    && ids(message.ended()).equals(ids(other.ended()));
        }

        private static List<String> ids(List<Notice> notices) {
            return notices.stream().map(Notice::id).sorted().toList();
        }
    }

    /** The protection of the connection. It never falls back to a weaker one. */
    public enum Security {
        STARTTLS,
        TLS,
        NONE
    }

    /** @param user empty for no login */
    public record Server(HostPort address, Security security, Trust trust, String user, Credential password) {}

    public MailDestination(Server server, String from, List<String> to, OutboundGuard guard) {
        this.server = server;
        this.from = from;
        this.to = List.copyOf(to);
        this.guard = guard;
    }

    /** Whether the text is one address in ASCII, with or without a display name. */
    public static boolean isAddress(String text) {
        try {
            InternetAddress address = new InternetAddress(text, true);
            return !address.isGroup() && text.chars().allMatch(c -> c >= ' ' && c <= '~');
        } catch (AddressException e) {
            return false;
        }
    }

    @Override
    public String name() {
        return "email";
    }

    @Override
    String address() {
        return String.join(", ", to);
    }

    @Override
    void send(Message message) throws IOException {
        String password = server.password().get();
        Session session = Session.getInstance(properties(), new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
                return new PasswordAuthentication(server.user(), password);
            }
        });
        Deferral earlier = Optional.ofNullable(deferral)
                .filter(one -> one.isRepeatedBy(message))
                .orElse(null);
        try {
            MimeMessage mail = mail(session, message);
            deliver(
                    session,
                    mail,
                    earlier == null
                            ? mail.getAllRecipients()
                            : earlier.recipients().toArray(Address[]::new));
        } catch (MessagingException e) {
            // Only the text is passed on, because a server may repeat the login in its answer.
            Exception next = e.getNextException();
            String reason = String.valueOf(e.getMessage()).strip()
                    + (next == null
                            ? ""
                            : ": " + String.valueOf(next.getMessage()).strip());
            reason = password.isEmpty() ? reason : reason.replace(password, Redaction.HIDDEN);
            if (e instanceof SendFailedException partly
                    && (earlier != null
                            || !listOf(partly.getValidSentAddresses()).isEmpty())
                    && !message.isEmpty()) {
                Message first = earlier == null ? message : earlier.message();
                List<Address> deferred = listOf(partly.getValidUnsentAddresses());
                if (!deferred.isEmpty() && message.millis() - first.millis() < LONGEST_DEFERRAL.toMillis()) {
                    deferral = new Deferral(first, deferred);
                    throw new IOException(server.address() + " defers some recipients: " + reason);
                }
                // A wrong address must not hold up the messages for the others.
                LOG.warn("{} has refused some recipients of an alarm: {}", server.address(), reason);
            } else {
                throw new IOException(server.address() + ": " + reason);
            }
        }
        if (!message.isEmpty()) {
            deferral = null;
        }
    }

    private static List<Address> listOf(Address @Nullable [] addresses) {
        return addresses == null ? List.of() : List.of(addresses);
    }

    private Properties properties() {
        Properties properties = new Properties();
        String timeout = Long.toString(TIMEOUT.toMillis());
        properties.put("mail.from", from);
        properties.put("mail.smtp.host", server.address().host());
        properties.put("mail.smtp.port", Integer.toString(server.address().port()));
        properties.put("mail.smtp.connectiontimeout", timeout);
        properties.put("mail.smtp.timeout", timeout);
        properties.put("mail.smtp.auth", Boolean.toString(!server.user().isEmpty()));
        properties.put("mail.smtp.sendpartial", "true");
        properties.put("mail.smtp.quitwait", "false");
        properties.put("mail.smtp.socketFactory", guard.sockets(TIMEOUT));
        properties.put("mail.smtp.socketFactory.fallback", "false");
        if (server.security() == Security.STARTTLS) {
            properties.put("mail.smtp.starttls.enable", "true");
            properties.put("mail.smtp.starttls.required", "true");
            properties.put("mail.smtp.ssl.socketFactory", server.trust().sockets());
            properties.put("mail.smtp.ssl.checkserveridentity", "true");
        }
        return properties;
    }

    private MimeMessage mail(Session session, Message message) throws MessagingException {
        MimeMessage mail = new MimeMessage(session);
        mail.setFrom(new InternetAddress(from));
        for (String recipient : to) {
            mail.addRecipient(MimeMessage.RecipientType.TO, new InternetAddress(recipient));
        }
        mail.setHeader("Auto-Submitted", "auto-generated");
        mail.setSubject(message.title(), StandardCharsets.UTF_8.name());
        mail.setText(message.text(), StandardCharsets.UTF_8.name());
        mail.saveChanges();
        return mail;
    }

    private void deliver(Session session, MimeMessage mail, Address[] recipients)
            throws MessagingException, IOException {
        String host = server.address().host();
        try (SMTPTransport transport = (SMTPTransport) session.getTransport("smtp")) {
            if (server.security() != Security.TLS) {
                transport.connect();
                transport.sendMessage(mail, recipients);
                return;
            }
            // The library would open a TLS connection without the guard's sockets.
            try (Socket socket =
                    server.trust().secure(guard.connect(host, server.address().port(), TIMEOUT), host)) {
                transport.connect(socket);
                transport.sendMessage(mail, recipients);
                transport.close();
            }
        }
    }
}
