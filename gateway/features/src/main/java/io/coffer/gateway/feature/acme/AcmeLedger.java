package io.coffer.gateway.feature.acme;

import io.coffer.common.io.Buffers;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;

/** The {@link AcmeState} as a named value of the cluster. Thread-safe. */
public final class AcmeLedger {
    private final NamedValue<AcmeState, RequestException> value;

    public AcmeLedger(MetadataService metadata) {
        this.value = new NamedValue<>(
                metadata,
                ValueNames.ACME,
                AcmeState.EMPTY,
                AcmeLedger::decode,
                state -> ByteBuffer.wrap(JsonMapper.shared().writeValueAsBytes(state)));
    }

    private static AcmeState decode(ByteBuffer stored) {
        byte[] json = Buffers.bytes(stored);
        try {
            return Objects.requireNonNull(JsonReader.value(json, AcmeState.class));
        } catch (JsonException e) {
            throw new IllegalStateException("the named value " + ValueNames.ACME + " is malformed", e);
        }
    }

    /** The certificates that are wanted, by name. */
    public List<AcmeCertificate> wanted() throws RequestException {
        return read().certificates().stream().filter(one -> !one.retired()).toList();
    }

    /** Makes a certificate due and ends its waiting time. Returns false if the name is not wanted. */
    public boolean renew(String name, long nowMillis) throws RefusedException, RequestException {
        return update(state -> state.change(name, one -> one.retired() ? one : one.dueAt(nowMillis)))
                .find(name)
                .filter(one -> !one.retired())
                .isPresent();
    }

    AcmeState read() throws RequestException {
        return value.read().value();
    }

    AcmeState update(UnaryOperator<AcmeState> change) throws RefusedException, RequestException {
        return value.update(change::apply).value();
    }

    /** @throws RefusedException {@code STALE_EPOCH} if another gateway has taken over */
    AcmeState updateAs(String orderer, UnaryOperator<AcmeState> change) throws RefusedException, RequestException {
        return value.update(state -> {
                    if (!state.orderer().equals(orderer)) {
                        throw new RefusedException(Refusal.STALE_EPOCH, "another gateway orders the certificates");
                    }
                    return change.apply(state);
                })
                .value();
    }
}
