package io.coffer.gateway.feature.event.sender;

import java.security.GeneralSecurityException;
import java.util.UUID;
import org.eclipse.paho.client.mqttv3.MqttAsyncClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.client.mqttv3.MqttException;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes to a topic by MQTT 3.1.1, and waits for the broker's acknowledgement. */
final class MqttSender implements EventSender {
    private static final Logger LOG = LoggerFactory.getLogger(MqttSender.class);
    private static final int PORT = 1883;
    private static final int TLS_PORT = 8883;
    private static final int AT_LEAST_ONCE = 1;

    /** Far more than a gateway has under way, because the library frees a place only some time after the acknowledgement. */
    private static final int MAX_IN_FLIGHT = 10_000;

    private final String topic;
    private final MqttAsyncClient client;

    MqttSender(TargetUrl url, TargetSecrets secrets) throws MqttException, GeneralSecurityException {
        topic = url.path();
        String[] servers = url.serversWithPorts(url.secure() ? TLS_PORT : PORT).stream()
                .map(server -> (url.secure() ? "ssl://" : "tcp://") + server)
                .toArray(String[]::new);
        MqttConnectOptions options = new MqttConnectOptions();
        options.setServerURIs(servers);
        options.setMqttVersion(MqttConnectOptions.MQTT_VERSION_3_1_1);
        options.setConnectionTimeout((int) TIMEOUT.toSeconds());
        options.setMaxInflight(MAX_IN_FLIGHT);
        if (!secrets.user().isEmpty()) {
            options.setUserName(secrets.user());
            options.setPassword(secrets.password().toCharArray());
        }
        if (url.secure()) {
            options.setSocketFactory(secrets.trust().checkingNames().getSocketFactory());
        }
        client = new MqttAsyncClient(
                servers[0],
                "coffer" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits()),
                new MemoryPersistence());
        try {
            client.connect(options).waitForCompletion(TIMEOUT.toMillis());
        } catch (MqttException e) {
            close();
            throw e;
        }
    }

    @Override
    public void send(EventMessage message) throws MqttException {
        client.publish(topic, message.body(), AT_LEAST_ONCE, false).waitForCompletion(TIMEOUT.toMillis());
    }

    @Override
    public void close() {
        try {
            client.disconnectForcibly(0, 1, false);
            client.close(true);
        } catch (MqttException e) {
            LOG.debug("the client was not closed", e);
        }
    }
}
