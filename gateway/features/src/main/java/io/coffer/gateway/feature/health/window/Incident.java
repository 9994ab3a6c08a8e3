package io.coffer.gateway.feature.health.window;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.metadata.recovery.WindowState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Unusual losses of a bucket, or the wait for its shorter window. It is stored as JSON: see {@code docs/internals/formats/documents.md}.
 *
 * @param raisedMillis the time of its discovery
 * @param acknowledgedMicros the clock of the bucket's partitions when an operator acknowledged it; 0 until then
 * @param losses null for a shortening, and the other way round
 */
public record Incident(
        long bucket,
        long raisedMillis,
        long acknowledgedMicros,
        @Nullable Losses losses,
        WindowState.@Nullable Shortening shortening) {
    /** Acknowledged losses are remembered for so long, so that they raise no second alarm. */
    static final Duration REMEMBERED = Duration.ofDays(7);

    /** A thief with an operator's key must not end an alarm before its messages have gone out. */
    private static final Duration SHORTEST = Duration.ofMinutes(30);

    /**
     * @param beforeMicros the moment before the first of them
     * @param actors descriptions of the main ones, in the order in which they began
     * @param customer the tenant or the account whose bucket it is; null in an incident from before cluster version 8
     * @param vitalKey one of the objects whose loss alone is unusual; usually null
     * @param resumedMicros the last acknowledgement after which they went on; usually null
     */
    public record Losses(
            long beforeMicros,
            long lastMicros,
            long objects,
            long bytes,
            List<String> actors,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String customer,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String vitalKey,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long resumedMicros) {
        static final String KEY = "the access key ";
        static final String LOGIN = "a login of ";
        static final String LIFECYCLE = "a lifecycle rule";
        static final String ROLLBACK = "a rollback";

        List<String> accessKeys() {
            return actors.stream()
                    .filter(actor -> actor.startsWith(KEY))
                    .map(actor -> actor.substring(KEY.length()).replaceFirst(" .*", ""))
                    .toList();
        }

        public List<String> logins() {
            return actors.stream().filter(actor -> actor.startsWith(LOGIN)).toList();
        }

        public boolean involveLogin() {
            return !logins().isEmpty();
        }

        /** @param actor a key or a login, as the activity of a bucket names it */
        boolean involve(String actor) {
            return accessKeys().contains(actor) || actors.contains(LOGIN + actor);
        }

        boolean beginWithRollback() {
            return !actors.isEmpty() && actors.getFirst().equals(ROLLBACK);
        }

        public boolean involveLifecycle() {
            return actors.contains(LIFECYCLE);
        }

        boolean overlaps(Losses other) {
            return beforeMicros <= other.lastMicros && other.beforeMicros <= lastMicros;
        }

        /**
         * A later look at the same losses may no longer reach back to their beginning.
         *
         * @param acknowledgedMicros the acknowledgement of these before the later ones; 0 for none
         */
        Losses continuedBy(Losses later, long acknowledgedMicros) {
            boolean isNew = acknowledgedMicros != 0;
            return new Losses(
                    Math.min(beforeMicros, later.beforeMicros),
                    Math.max(lastMicros, later.lastMicros),
                    Math.max(objects, later.objects),
                    Math.max(bytes, later.bytes),
                    later.objects > objects ? later.actors : actors,
                    later.customer,
                    isNew || vitalKey == null ? later.vitalKey : vitalKey,
                    isNew && later.customer != null ? Long.valueOf(acknowledgedMicros) : resumedMicros);
        }
    }

    /** The time at which its alarm ends, unless a shortening ends earlier. */
    public long endMillis() {
        return acknowledgedMicros == 0 ? Long.MAX_VALUE : raisedMillis + SHORTEST.toMillis();
    }

    long expiryMillis() {
        return losses == null || acknowledgedMicros == 0
                ? Long.MAX_VALUE
                : Math.max(raisedMillis, TimeUnit.MICROSECONDS.toMillis(losses.lastMicros)) + REMEMBERED.toMillis();
    }

    String customer() {
        return losses == null || losses.customer == null ? "" : losses.customer;
    }

    /** Only for losses. */
    long beforeMicros() {
        return Objects.requireNonNull(losses).beforeMicros;
    }

    /** Adds the losses of another incident. The beginning and the first actor stay. */
    Incident including(Incident other) {
        Losses own = Objects.requireNonNull(losses);
        Losses more = Objects.requireNonNull(other.losses);
        Losses both = new Losses(
                own.beforeMicros,
                Math.max(own.lastMicros, more.lastMicros),
                own.objects + more.objects,
                own.bytes + more.bytes,
                Stream.concat(own.actors.stream(), more.actors.stream())
                        .distinct()
                        .toList(),
                own.customer,
                own.vitalKey,
                own.resumedMicros);
        return new Incident(bucket, raisedMillis, acknowledgedMicros, both, null);
    }

    Incident acknowledgedAt(long micros) {
        return new Incident(bucket, raisedMillis, micros, losses, shortening);
    }
}
