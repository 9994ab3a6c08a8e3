package io.coffer.gateway.store.rewrite;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.rewrite.ReencryptionProgress;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.renewal.Renewal;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** The operator's request to encrypt old objects again after a renewal, and its progress. The {@link Encryptor} does the work. Thread-safe. */
public final class Reencryption {
    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final KeyStore keys;

    /** The end of the renewal after which it was last requested; 0 if it never was. */
    private final NamedValue<Long, RequestException> request;

    Reencryption(MetadataService metadata, ClusterMapCache maps, KeyStore keys) {
        this.metadata = metadata;
        this.maps = maps;
        this.keys = keys;
        this.request = new NamedValue<>(
                metadata,
                ValueNames.REENCRYPTION,
                0L,
                ByteBuffer::getLong,
                millis -> ByteBuffer.allocate(Long.BYTES).putLong(0, millis));
    }

    /** Stores the request, and starts the work. It is idempotent, and returns false unless the last renewal of all secrets is finished. */
    public boolean request() throws RequestException {
        long renewed = renewedMillis();
        if (renewed == 0) {
            return false;
        }
        try {
            request.update(_ -> renewed);
            // The job would do this too, but it sleeps until data change.
            for (GroupId group : maps.refresh().bucketGroups()) {
                begin(group, renewed);
            }
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
        return true;
    }

    /** The end of the last renewal of all secrets; 0 if there was none, or if another one is under way. */
    private long renewedMillis() throws RequestException {
        return Renewal.stored(metadata)
                .read()
                .value()
                .filter(last -> !last.isRunning() || last.scope() == Renewal.Scope.AUTHORITY)
                .map(Renewal::secretsRenewedMillis)
                .orElse(0L);
    }

    /** The renewal that the groups should work for; 0 for none. */
    long requested() throws RequestException {
        return request.read().value();
    }

    /** The keys are read after the request, so they show at least its renewal. */
    void begin(GroupId group, long renewalMillis) throws RefusedException, RequestException {
        List<Seal.Wrapper> renewed = keys.keys().stream()
                .filter(key -> key.renewed().from() > 0)
                .map(key -> new Seal.Wrapper(key.id(), key.renewed().from()))
                .toList();
        metadata.submit(group, new PlaintextCommand.BeginReencryption(renewalMillis, renewed));
    }

    /**
     * Asks all bucket groups. A request from before the last renewal does not count.
     *
     * @throws RequestException ServiceUnavailable if a group does not answer
     */
    public ReencryptionProgress progress() throws RequestException {
        long requested = requested();
        if (requested == 0 || requested != renewedMillis()) {
            return ReencryptionProgress.NOT_ASKED;
        }
        List<GroupId> groups = maps.refresh().bucketGroups();
        Map<GroupId, ReencryptionProgress> answers =
                metadata.survey().ask(groups, _ -> new PlaintextQuery.GetReencryptionProgress());
        if (answers.size() < groups.size()) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE).because("a bucket group does not answer");
        }
        ReencryptionProgress notBegun = new ReencryptionProgress(requested, 0, 0, 0, 0, "");
        return groups.stream()
                .map(answers::get)
                .map(answer -> answer.renewalMillis() == requested ? answer : notBegun)
                .reduce(ReencryptionProgress::plus)
                .orElse(notBegun);
    }
}
