package io.coffer.gateway.feature.replication.adopt;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.common.metadata.replica.TrialReport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The definition of a bucket's subscription while it adopts another store. It is stored as JSON.
 *
 * @param versioned whether the old bucket has or had versioning
 * @param askedMillis the time from which an operator wants a new pass
 * @param notesWrites whether each write-back was noted before it began; false in an adoption from before cluster version 7
 * @param trial the findings at the start; null if there were none, and in an adoption from before cluster version 7
 */
public record Adoption(
        String remote,
        String bucket,
        boolean versioned,
        Stage stage,
        long startedMillis,
        long askedMillis,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean notesWrites,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable TrialReport trial) {
    /** The consumer after the first stage. The metadata take no more versions of the old store once it has replaced the first. */
    static final String ENDING_CONSUMER = SourceEntry.CONSUMER + "-end";

    public enum Stage {
        ADOPTING,
        /** The last absent bytes are copied, and the old store's later tags and locks are taken. */
        FINISHING,
        /** The versions with absent bytes are removed. */
        ABORTING
    }

    public RemoteBucket source() {
        return new RemoteBucket(remote, bucket);
    }

    static boolean isConsumer(String consumer) {
        return consumer.equals(SourceEntry.CONSUMER) || consumer.equals(ENDING_CONSUMER);
    }

    static Optional<Adoption> in(List<Subscription> subscriptions) {
        return subscriptions.stream()
                .filter(one -> isConsumer(one.consumer()))
                .findFirst()
                .map(one -> decode(one.definition(), Adoption.class));
    }

    Adoption with(Stage next, long nextAskedMillis) {
        return new Adoption(remote, bucket, versioned, next, startedMillis, nextAskedMillis, notesWrites, trial);
    }

    Subscription subscription() {
        return new Subscription(
                stage == Stage.ADOPTING ? SourceEntry.CONSUMER : ENDING_CONSUMER, encode(this), true, 0);
    }

    static ByteBuffer encode(Record value) {
        return ByteBuffer.wrap(JsonMapper.shared().writeValueAsBytes(value));
    }

    static <T extends Record> T decode(ByteBuffer stored, Class<T> type) {
        return JsonMapper.shared()
                .readValue(StandardCharsets.UTF_8.decode(stored.duplicate()).toString(), type);
    }
}
