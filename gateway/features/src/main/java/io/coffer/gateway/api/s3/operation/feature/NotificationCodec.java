package io.coffer.gateway.api.s3.operation.feature;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.bucket.ConfigurationCodec;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.xml.NotificationConfiguration;
import io.coffer.gateway.feature.event.Notifications;
import java.nio.ByteBuffer;
import java.util.UUID;

/** The rules for the events of a bucket. Every bucket has this configuration, and an empty one switches its events off. */
record NotificationCodec(Notifications notifications) implements ConfigurationCodec<NotificationConfiguration> {
    private static final String SKIP_VALIDATION = "x-amz-skip-destination-validation";

    @Override
    public NotificationConfiguration parse(ByteBuffer document, Request request) throws RequestException {
        return new NotificationConfiguration(NotificationConfiguration.parse(document).rules().stream()
                .map(rule -> rule.id().isEmpty() ? rule.withId(UUID.randomUUID().toString()) : rule)
                .toList());
    }

    @Override
    public NotificationConfiguration find(Bucket bucket) throws RequestException {
        return notifications.of(bucket);
    }

    @Override
    public void put(Bucket bucket, NotificationConfiguration asked, Request request) throws RequestException {
        notifications.put(
                bucket, asked, request, !Boolean.parseBoolean(request.headers().first(SKIP_VALIDATION)));
    }

    @Override
    public ByteBuffer toXml(NotificationConfiguration found) {
        return found.toXml();
    }
}
