package io.coffer.gateway.store.rewrite;

import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.gateway.store.tier.TierLock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stored bytes, and the runs that lie in them. */
record RunSource(List<FoundRun> runs) {
    /** Groups runs by the bytes that they lie in. Exposed runs share a copy only within one encryption context. */
    static Collection<RunSource> of(List<FoundRun> runs) {
        Map<Map.Entry<ByteBuffer, String>, RunSource> sources = new LinkedHashMap<>();
        runs.forEach(run -> sources.computeIfAbsent(
                        Map.entry(
                                RunReplacement.fingerprint(run.stored()),
                                run.exposed() == null ? "" : run.exposed().context()),
                        any -> new RunSource(new ArrayList<>()))
                .runs()
                .add(run));
        return sources.values();
    }

    DataRun stored() {
        return runs.getFirst().stored();
    }

    /** Whether the copy is the encrypted form of an extent with plaintext. */
    boolean encrypts() {
        return runs.getFirst().plaintext() && stored() instanceof DataRun.ExtentRun;
    }

    /** Null unless the copy gets a new data key. */
    FoundRun.@Nullable Exposed exposed() {
        return runs.getFirst().exposed();
    }

    /** The length of the copy. */
    int length() {
        return (int) (encrypts() ? SealedLayout.sealedLength(stored().length()) : stored().length());
    }

    boolean isLocked() {
        return runs.stream().anyMatch(FoundRun::isLocked);
    }

    /** The lock that a remote copy needs. */
    TierLock lock(long nowMillis) {
        return runs.stream()
                .map(FoundRun::lock)
                .filter(Objects::nonNull)
                .map(lock -> TierLock.of(lock, nowMillis))
                .reduce(TierLock.NONE, TierLock::and);
    }

    /** @param takesLocked whether the successor was found to be safe enough for the locked runs */
    List<RunReplacement> replacements(ExtentSlice successor, boolean takesLocked) {
        ByteBuffer fingerprint = RunReplacement.fingerprint(stored());
        return runs.stream()
                .map(run -> run.exposed() == null
                        ? new RunReplacement(run.position(), fingerprint, successor, takesLocked && run.isLocked())
                        : new RunReplacement(
                                run.position(),
                                fingerprint,
                                successor,
                                takesLocked && run.isLocked(),
                                run.exposed().seal()))
                .toList();
    }
}
