package io.coffer.gateway.feature.verify;

import io.coffer.common.cluster.Node;
import io.coffer.common.io.Buffers;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import tools.jackson.databind.json.JsonMapper;

/** Starts, runs and reports the cluster's one background verification. Its whole state is in named values, so any gateway can continue any share. Thread-safe. */
public final class Verifications {
    private static final Duration LOOKS = Duration.ofSeconds(10);

    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final Verifier verifier;
    private final NamedValue<Optional<Verification>, RequestException> current;
    private volatile Job.Amount checked = Job.Amount.UNKNOWN;

    public enum State {
        RUNNING,
        DONE,
        CANCELLED
    }

    /**
     * The sum of all shares.
     *
     * @param truncated whether the lists lack some findings; the counts are complete
     */
    public record Status(
            Verification run,
            State state,
            Duration late,
            Map<Report.Count, Long> counts,
            List<Report.Affected> objects,
            List<Report.DiskFinding> disks,
            boolean truncated) {}

    Verifications(MetadataService metadata, ClusterMapCache maps, Verifier verifier) {
        this.metadata = metadata;
        this.maps = maps;
        this.verifier = verifier;
        this.current = value(ValueNames.VERIFICATION, Verification.class);
    }

    /** Starts a verification with a share for each gateway that is up. Returns false if another one is running. */
    public boolean start(Cursor start, int parallel, Duration within) throws RequestException, RefusedException {
        long revision = current.read().revision();
        if (status().filter(last -> last.state() == State.RUNNING).isPresent()) {
            return false;
        }
        long gateways = maps.refresh().nodes().values().stream()
                .filter(node -> node.role() == Node.Role.GATEWAY && node.state() == Node.State.UP)
                .count();
        long now = metadata.idClock().millis();
        return current.replace(
                revision,
                Optional.of(new Verification(
                        start,
                        Math.clamp(gateways, 1, Verification.MAX_SHARES),
                        parallel,
                        now,
                        now + within.toMillis(),
                        false)));
    }

    /** The results so far stay until the next start. */
    public void cancel() throws RequestException, RefusedException {
        current.update(run -> run.map(Verification::cancel));
    }

    public Optional<Status> status() throws RequestException {
        Verification run = current.read().value().orElse(null);
        if (run == null) {
            return Optional.empty();
        }
        List<VerificationProgress> shares = new ArrayList<>();
        Map<Report.Count, Long> counts = new EnumMap<>(Report.Count.class);
        for (int share = 0; share < run.shares(); share++) {
            shares.add(stateOf(run, share(share).read().value()));
            shares.getLast().counts().forEach((count, more) -> counts.merge(count, more, Long::sum));
        }
        State state = shares.stream().allMatch(VerificationProgress::finished)
                ? State.DONE
                : run.cancelled() ? State.CANCELLED : State.RUNNING;
        return Optional.of(new Status(
                run,
                state,
                Duration.ofMillis(
                        state == State.RUNNING ? Math.max(0, metadata.idClock().millis() - run.dueMillis()) : 0),
                counts,
                shares.stream()
                        .flatMap(share -> share.objects().stream())
                        .sorted(VerificationProgress.WORST_FIRST)
                        .toList(),
                shares.stream().flatMap(share -> share.disks().stream()).toList(),
                shares.stream().anyMatch(VerificationProgress::truncated)));
    }

    /** One gateway reports the lateness for all. */
    public Job job(WorkAssignment.Source mine) {
        return Job.of(JobKind.VERIFICATION, () -> step(mine.get()), Duration.ZERO, LOOKS)
                .watching(Changes.Kind.SETTINGS)
                .firstAfter(LOOKS)
                .reporting(() -> checked)
                .late(() -> mine.get().test(0) ? status().map(Status::late).orElse(Duration.ZERO) : Duration.ZERO);
    }

    /** Takes each of this gateway's shares one page further. */
    Step.Progress step(LongPredicate mine) throws RequestException, RefusedException {
        Optional<Verification> run = current.read().value().filter(found -> !found.cancelled());
        boolean more = false;
        long bytes = 0;
        for (int share = 0; run.isPresent() && share < run.get().shares(); share++) {
            if (mine.test(share)) {
                VerificationProgress state = advance(run.get(), share);
                more |= !state.finished();
                bytes += state.counts().getOrDefault(Report.Count.OBJECT_BYTES, 0L);
            }
        }
        checked = new Job.Amount(more ? bytes : 0, 0);
        return more ? Step.Progress.MORE : Step.Progress.DONE;
    }

    /** The page is dropped if another gateway has stored the share meanwhile, or if the verification was cancelled or replaced. */
    private VerificationProgress advance(Verification run, int share) throws RequestException, RefusedException {
        NamedValue.Stored<Optional<VerificationProgress>> stored = share(share).read();
        VerificationProgress before = stateOf(run, stored.value());
        if (before.finished()) {
            return before;
        }
        VerificationProgress after = verifier.advance(run, share, before);
        // An interrupt makes the disks look silent, which is no finding.
        boolean counts = !Thread.currentThread().isInterrupted()
                && current.read().value().equals(Optional.of(run));
        return counts && share(share).replace(stored.revision(), Optional.of(after)) ? after : before;
    }

    private static VerificationProgress stateOf(Verification run, Optional<VerificationProgress> stored) {
        return stored.filter(state -> state.run() == run.start().run())
                .orElseGet(() -> VerificationProgress.first(run));
    }

    private NamedValue<Optional<VerificationProgress>, RequestException> share(int share) {
        return value(ValueNames.VERIFICATION_SHARE + share, VerificationProgress.class);
    }

    private <T> NamedValue<Optional<T>, RequestException> value(String name, Class<T> type) {
        return new NamedValue<>(
                metadata,
                name,
                Optional.empty(),
                bytes -> decode(name, bytes, type),
                value -> ByteBuffer.wrap(JsonMapper.shared().writeValueAsBytes(value.orElseThrow())));
    }

    private static <T> Optional<T> decode(String name, ByteBuffer stored, Class<T> type) {
        byte[] json = Buffers.bytes(stored);
        try {
            return Optional.ofNullable(JsonReader.value(json, type));
        } catch (JsonException e) {
            throw new IllegalStateException("the named value " + name + " is malformed", e);
        }
    }
}
