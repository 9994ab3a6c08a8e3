package io.coffer.gateway.feature.health.window;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The stored {@link Incident}s. Customers can cause them, so both their number and that of their alarms are bounded. Thread-safe; blocks. */
public final class Incidents {
    /** This limit and the next apply to each of the two kinds. */
    private static final int MAX_STORED = 200;

    private static final int MAX_NAMED = 20;

    private static final Comparator<Incident> GRAVEST_FIRST = Comparator.comparing(
                    (Incident one) -> one.acknowledgedMicros() != 0)
            .thenComparingLong(one ->
                    one.losses() == null ? one.raisedMillis() : -one.losses().bytes())
            .thenComparingLong(Incident::bucket);

    private final MetadataService metadata;
    private final BucketService buckets;
    private final InstantSource clock;
    private final NamedValue<List<Incident>, RequestException> stored;

    /** Whether the last read has found any. */
    private volatile boolean exist;

    /** @param dueMillis the time of day at which a shortening is expected to apply, or the window lets the first of the lost objects go */
    public record Named(Incident incident, WindowsReply.BucketWindow window, long dueMillis, Response response) {
        public Bucket bucket() {
            return window.bucket();
        }
    }

    /**
     * All remembered losses of a bucket.
     *
     * @param moments those before its attacks, in microseconds
     * @param otherSenders the actors of further losses since the moment to return to, except for keys that no longer work
     */
    public record Attacked(Named named, List<Long> moments, List<String> otherSenders) {}

    /** The incidents that raise alarms. */
    public record Survey(List<Named> named, List<Incident> others) {}

    Incidents(MetadataService metadata, BucketService buckets, InstantSource clock) {
        this.buckets = buckets;
        this.metadata = metadata;
        this.clock = clock;
        this.stored = new NamedValue<>(
                metadata,
                ValueNames.WINDOW_INCIDENTS,
                List.of(),
                bytes -> List.of(JsonMapper.shared()
                        .readValue(StandardCharsets.UTF_8.decode(bytes).toString(), Incident[].class)),
                all -> ByteBuffer.wrap(JsonMapper.shared().writeValueAsBytes(all)));
    }

    boolean mayExist() {
        return exist;
    }

    List<Incident> all() throws RequestException {
        List<Incident> all = stored.read().value();
        exist = !all.isEmpty();
        return all;
    }

    /** Those whose alarms have not ended, the gravest first. */
    private List<Incident> active(List<Incident> all) {
        return all.stream().filter(one -> one.endMillis() > clock.millis()).toList();
    }

    public List<Incident> activeIn(BucketId bucket) throws RequestException {
        return active(all()).stream()
                .filter(one -> one.bucket() == bucket.value())
                .toList();
    }

    /**
     * One entry for each bucket whose losses have an alarm or are still remembered.
     *
     * @param chosenMicros the operator's choice of the moment to return to; null for the one before the losses
     */
    public List<Attacked> lossesByBucket(@Nullable Long chosenMicros) throws RefusedException, RequestException {
        List<Attacked> attacked = new ArrayList<>();
        for (List<Incident> incidents : remembered(all()).values()) {
            Named named = name(joined(incidents, chosenMicros), incidents, chosenMicros)
                    .orElse(null);
            if (named != null) {
                Incident.Losses losses = Objects.requireNonNull(named.incident().losses());
                BucketRepair repair = repair(named.window());
                List<String> others =
                        repair.otherSenders(Objects.requireNonNullElse(chosenMicros, losses.beforeMicros()), losses);
                attacked.add(new Attacked(named, repair.moments(incidents), withoutEndedKeys(others)));
            }
        }
        return attacked;
    }

    private List<String> withoutEndedKeys(List<String> actors) throws RefusedException, RequestException {
        List<String> left = new ArrayList<>();
        for (String actor : actors) {
            if (!BucketActivity.isKey(actor) || Response.isEnabled(metadata, actor)) {
                left.add(actor);
            }
        }
        return left;
    }

    /** The losses of each bucket, in the order of time. */
    private Map<Long, List<Incident>> remembered(List<Incident> all) {
        return all.stream()
                .filter(one -> one.losses() != null && one.expiryMillis() > clock.millis())
                .sorted(Comparator.comparingLong(Incident::beforeMicros))
                .collect(Collectors.groupingBy(Incident::bucket, LinkedHashMap::new, Collectors.toList()));
    }

    /** The earliest open incident of a bucket, or else its latest, with the losses of all others that its rollback would undo or that are open. */
    private static Incident joined(List<Incident> inOrder, @Nullable Long chosenMicros) {
        Incident main = inOrder.stream()
                .filter(one -> one.acknowledgedMicros() == 0)
                .findFirst()
                .orElse(inOrder.getLast());
        long moment = chosenMicros == null ? main.beforeMicros() : chosenMicros;
        return inOrder.stream()
                .filter(one -> !one.equals(main) && (one.acknowledgedMicros() == 0 || one.beforeMicros() >= moment))
                .reduce(main, Incident::including);
    }

    public Survey survey() throws RefusedException, RequestException {
        List<Named> named = new ArrayList<>();
        List<Incident> others = new ArrayList<>();
        List<Incident> all = all();
        Map<Long, List<Incident>> losses = remembered(all);
        for (List<Incident> kind : byKind(active(all))) {
            int limit = named.size() + MAX_NAMED;
            for (Incident incident : kind) {
                if (named.size() < limit) {
                    name(incident, losses.getOrDefault(incident.bucket(), List.of()), null)
                            .ifPresent(named::add);
                } else {
                    others.add(incident);
                }
            }
        }
        return new Survey(named, others);
    }

    /** Empty if the bucket is gone with its history, or the shortening no longer waits. */
    private Optional<Named> name(Incident incident, List<Incident> ofBucket, @Nullable Long chosenMicros)
            throws RefusedException, RequestException {
        try {
            WindowsReply reply = metadata.query(new WindowQuery.GetWindow(new BucketId(incident.bucket())));
            WindowsReply.BucketWindow window = reply.windows().getFirst();
            WindowState.Shortening shortening = incident.shortening();
            return shortening == null || shortening.equals(window.state().shortening())
                    ? Optional.of(new Named(
                            incident,
                            window,
                            incident.losses() != null ? releaseMillis(incident.losses(), reply) : dueMillis(reply),
                            response(incident, ofBucket, window, chosenMicros)))
                    : Optional.empty();
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_BUCKET) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Response response(
            Incident incident, List<Incident> ofBucket, WindowsReply.BucketWindow window, @Nullable Long chosenMicros)
            throws RefusedException, RequestException {
        Incident.Losses losses = incident.losses();
        if (losses == null) {
            return Response.NONE;
        }
        BucketRepair repair = repair(window);
        return Response.read(
                metadata,
                buckets,
                losses,
                window,
                chosenMicros == null ? repair.state(incident, ofBucket) : repair.stateAt(chosenMicros, incident));
    }

    private BucketRepair repair(WindowsReply.BucketWindow window) {
        return new BucketRepair(
                new RecoveryWindows(metadata, buckets),
                window.bucket(),
                window.state().rollback());
    }

    private static long dueMillis(WindowsReply reply) {
        WindowState.Shortening waiting = reply.windows().getFirst().state().shortening();
        return waiting == null ? Long.MAX_VALUE : reply.timeOfDay(waiting.dueMillis());
    }

    private static long releaseMillis(Incident.Losses losses, WindowsReply reply) {
        WindowsReply.BucketWindow window = reply.windows().getFirst();
        WindowState.Shortening waiting = window.state().shortening();
        long lost = TimeUnit.MICROSECONDS.toMillis(losses.beforeMicros());
        return Math.min(
                lost + window.bucket().window().lengthMillis(),
                Math.max(dueMillis(reply), lost + (waiting == null ? 0 : waiting.lengthMillis())));
    }

    /** Removes the losses of buckets that are gone with their history, which nobody can acknowledge. */
    void forgetErased(Set<BucketId> withWindows) throws RefusedException, RequestException {
        List<Incident> erased = new ArrayList<>();
        for (Incident one : exist ? all() : List.<Incident>of()) {
            if (one.losses() != null
                    && !withWindows.contains(new BucketId(one.bucket()))
                    && name(one, List.of(), null).isEmpty()) {
                erased.add(one);
            }
        }
        if (!erased.isEmpty()) {
            change(all -> all.removeAll(erased));
        }
    }

    /** Acknowledges the incidents of a bucket and its losses up to a moment, and returns those incidents. */
    public List<Incident> acknowledge(BucketId bucket, long micros) throws RefusedException, RequestException {
        return change(all -> all.replaceAll(one -> one.bucket() == bucket.value() && one.acknowledgedMicros() == 0
                        ? one.acknowledgedAt(micros)
                        : one))
                .stream()
                .filter(one -> one.bucket() == bucket.value())
                .toList();
    }

    /** Losses that go on after an acknowledgement raise their alarm again. */
    void add(BucketId bucket, Incident.Losses found) throws RefusedException, RequestException {
        change(all -> {
            for (int i = 0; i < all.size(); i++) {
                Incident known = all.get(i);
                if (known.bucket() == bucket.value()
                        && known.losses() != null
                        && known.losses().overlaps(found)) {
                    boolean again = known.acknowledgedMicros() != 0 && found.lastMicros() > known.acknowledgedMicros();
                    all.set(
                            i,
                            new Incident(
                                    known.bucket(),
                                    again ? clock.millis() : known.raisedMillis(),
                                    again ? 0 : known.acknowledgedMicros(),
                                    known.losses().continuedBy(found, again ? known.acknowledgedMicros() : 0),
                                    null));
                    return;
                }
            }
            all.add(new Incident(bucket.value(), clock.millis(), 0, found, null));
        });
    }

    /** Replaces the shortenings, which are given by the ids of their buckets. Those that find no room wait for a later call. */
    void setShortenings(Map<Long, WindowState.Shortening> waiting) throws RefusedException, RequestException {
        change(all -> {
            Map<Long, WindowState.Shortening> unknown = new TreeMap<>(waiting);
            all.removeIf(one -> one.shortening() != null && !unknown.remove(one.bucket(), one.shortening()));
            unknown.forEach((bucket, shortening) -> all.add(new Incident(bucket, clock.millis(), 0, null, shortening)));
        });
    }

    private List<Incident> change(Consumer<List<Incident>> edit) throws RefusedException, RequestException {
        return stored.update(before -> {
                    List<Incident> all = new ArrayList<>(before);
                    all.removeIf(one -> one.expiryMillis() <= clock.millis());
                    edit.accept(all);
                    return byKind(all).stream()
                            .flatMap(kind ->
                                    FairOrder.of(
                                                    kind.stream()
                                                            .sorted(GRAVEST_FIRST)
                                                            .toList(),
                                                    Incident::customer)
                                            .stream()
                                            .limit(MAX_STORED))
                            .toList();
                })
                .value();
    }

    private static Collection<List<Incident>> byKind(List<Incident> all) {
        return all.stream()
                .collect(Collectors.partitioningBy(one -> one.losses() == null))
                .values();
    }
}
