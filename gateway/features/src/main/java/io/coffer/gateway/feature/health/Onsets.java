package io.coffer.gateway.feature.health;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The beginnings of the causes, which the gateways share through a named value. The first to store a time decides it. A gateway removes only the
 * causes that it has seen end, because gateways may see different ones. Thread-safe, except for {@link #store}.
 */
final class Onsets {
    private static final Logger LOG = LoggerFactory.getLogger(Onsets.class);
    private static final int MAX_STORED = 200;

    /** By this time after its start a gateway sees all causes, and removes once those that have ended while none ran. */
    private static final Duration SETTLED = Duration.ofMinutes(2);

    private final NamedValue<Map<String, Long>, RequestException> stored;
    private final long startedMillis;

    /** The causes of the last survey, the most urgent first. Guarded by this, like the next field. */
    private Map<String, Long> active = Map.of();

    private final Set<String> ended = new HashSet<>();
    private boolean swept;

    Onsets(MetadataService metadata, long nowMillis) {
        this.stored = new NamedValue<>(metadata, ValueNames.ALARM_ONSETS, Map.of(), Onsets::decode, Onsets::encode);
        this.startedMillis = nowMillis;
    }

    /** The known beginnings, by the ids of the causes. */
    Map<String, Long> read() throws RequestException {
        Map<String, Long> shared = stored.read().value();
        synchronized (this) {
            Map<String, Long> known = new HashMap<>(active);
            shared.forEach((id, millis) -> {
                if (!ended.contains(id)) {
                    known.put(id, millis);
                }
            });
            return known;
        }
    }

    /** Notes the result of a complete survey. */
    synchronized void note(List<Cause> causes) {
        Map<String, Long> now = new LinkedHashMap<>();
        causes.stream()
                .filter(cause -> cause.sinceMillis() != 0)
                .forEach(cause -> now.put(cause.id(), cause.sinceMillis()));
        active.keySet().stream().filter(id -> !now.containsKey(id)).forEach(ended::add);
        active = now;
    }

    /** Only the job calls this, so that no request waits for a write. A healthy store makes no call. */
    void store(long nowMillis) {
        boolean sweeps = !swept && nowMillis - startedMillis >= SETTLED.toMillis();
        Map<String, Long> own;
        Set<String> gone;
        synchronized (this) {
            own = active;
            gone = Set.copyOf(ended);
        }
        if (own.isEmpty() && gone.isEmpty() && !sweeps) {
            return;
        }
        try {
            stored.update(before -> {
                Map<String, Long> next = new HashMap<>(before);
                next.keySet().removeIf(id -> gone.contains(id) || (sweeps && !own.containsKey(id)));
                own.forEach((id, millis) -> {
                    if (next.size() < MAX_STORED) {
                        next.putIfAbsent(id, millis);
                    }
                });
                return Map.copyOf(next);
            });
            swept |= sweeps;
            synchronized (this) {
                ended.removeAll(gone);
            }
        } catch (RequestException | RefusedException e) {
            LOG.debug("cannot store the start times of the alarms now", e);
        }
    }

    private static ByteBuffer encode(Map<String, Long> onsets) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(onsets)
                .forEach((id, millis) ->
                        text.append(millis).append('\t').append(id).append('\n'));
        return StandardCharsets.UTF_8.encode(text.toString());
    }

    private static Map<String, Long> decode(ByteBuffer bytes) {
        Map<String, Long> onsets = new HashMap<>();
        StandardCharsets.UTF_8
                .decode(bytes)
                .toString()
                .lines()
                .map(line -> line.split("\t", -1))
                .forEach(fields -> onsets.put(fields[1], Long.parseLong(fields[0])));
        return Map.copyOf(onsets);
    }
}
