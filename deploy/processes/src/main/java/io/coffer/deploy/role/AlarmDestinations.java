package io.coffer.deploy.role;

import io.coffer.common.io.GivenFile;
import io.coffer.deploy.config.AlarmsConfig;
import io.coffer.deploy.config.OutboundConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.gateway.core.outbound.OutboundGuard;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.alert.Destination;
import io.coffer.gateway.feature.alert.MailDestination;
import io.coffer.gateway.feature.alert.WebhookDestination;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Makes the configured destinations of alarm messages. */
final class AlarmDestinations {
    private static final int MAX_SECRET_BYTES = 16 << 10;

    private AlarmDestinations() {}

    /** @throws StartException if a file that the configuration names cannot be read */
    static AlarmDelivery.Settings of(AlarmsConfig config, OutboundConfig outbound) throws StartException {
        OutboundGuard guard = outbound.guards().configured();
        List<Destination> destinations = new ArrayList<>();
        try {
            AlarmsConfig.Email email = config.email();
            if (email.server().isPresent()) {
                MailDestination.Server server = new MailDestination.Server(
                        email.server().get(),
                        email.security(),
                        Trust.ofSection(email.ca(), email.caFile()),
                        email.user(),
                        credential(email.password(), email.passwordFile()));
                destinations.add(new MailDestination(server, email.from(), email.to(), guard));
            }
            AlarmsConfig.Webhook webhook = config.webhook();
            if (!webhook.url().isEmpty()) {
                destinations.add(new WebhookDestination(
                        URI.create(webhook.url()),
                        credential(webhook.token(), webhook.tokenFile()),
                        guard,
                        Trust.ofSection(webhook.ca(), webhook.caFile())));
            }
        } catch (IOException e) {
            throw new StartException("can't use the destinations of alarms: " + e.getMessage(), e);
        }
        return new AlarmDelivery.Settings(config.name(), config.criticalAfter(), config.warningAfter(), destinations);
    }

    private static Destination.Credential credential(String value, String file) throws IOException {
        if (file.isEmpty()) {
            return () -> value;
        }
        Destination.Credential saved = () -> GivenFile.text(file, MAX_SECRET_BYTES);
        saved.get();
        return saved;
    }
}
