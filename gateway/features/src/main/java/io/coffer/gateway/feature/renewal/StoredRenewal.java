package io.coffer.gateway.feature.renewal;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;

/** Reads the last renewal, and starts one that is prepared. Thread-safe. */
public final class StoredRenewal {
    private final NamedValue<Optional<Renewal>, RequestException> value;
    private final InstantSource clock;

    public StoredRenewal(MetadataService metadata, InstantSource clock) {
        this.value = Renewal.stored(metadata);
        this.clock = clock;
    }

    public Optional<Renewal> last() throws RequestException {
        return value.read().value();
    }

    /** Starts this renewal unless it has started already. Returns false if it is not the last one. */
    public boolean confirm(UUID id) throws RefusedException, RequestException {
        return value.update(current -> current.map(last -> last.id().equals(id) && last.step() == RenewalStep.PREPARED
                        ? last.advanced(clock.millis())
                        : last))
                .value()
                .filter(last -> last.id().equals(id))
                .isPresent();
    }
}
