package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.StoredSecrets;

/** Reads and writes the fields that are stored as named values. An empty value stands for none. Thread-safe. */
record NamedFields(MetadataService metadata, StoredSecrets secrets) {
    String read(String name) throws RequestException {
        return secrets.openLayer(
                ItemFields.text(NamedValue.ofBytes(metadata, name).read().value()));
    }

    /** Returns whether the value has changed. */
    boolean write(String name, String value) throws RefusedException, RequestException {
        boolean differs = !read(name).equals(value);
        if (differs) {
            NamedValue.ofBytes(metadata, name).rewrite(_ -> ItemFields.document(secrets.sealLayer(value)));
        }
        return differs;
    }

    /** Writes profile settings, and makes the gateways read them again. */
    void writeLayer(String name, String lines) throws RefusedException, RequestException {
        if (write(name, lines)) {
            NamedValue.ofText(metadata, ValueNames.PROFILES).rewrite(catalog -> catalog);
        }
    }
}
