package io.coffer.common.job;

import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.value.SystemGroupCalls;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The named values of a system group, in memory. */
@SuppressWarnings("unchecked") // the type parameter of a call is the type of its reply
final class StoredValues implements SystemGroupCalls<MetadataUnavailableException> {
    private final Map<String, DocumentReply> values = new HashMap<>();
    int writes;
    boolean unavailable;

    @Override
    public <R extends Reply> R query(SystemGroupQuery<R> query) throws RefusedException, MetadataUnavailableException {
        if (unavailable) {
            throw new MetadataUnavailableException("no leader", null);
        }
        ClusterQuery.GetDocument get = (ClusterQuery.GetDocument) query;
        if (!values.containsKey(get.name())) {
            throw new RefusedException(Refusal.NO_SUCH_DOCUMENT);
        }
        return (R) values.get(get.name());
    }

    @Override
    public <R extends Reply> R submit(SystemGroupCommand<R> command) {
        ClusterCommand.SetDocument set = (ClusterCommand.SetDocument) command;
        DocumentReply stored = new DocumentReply(set.name(), set.expectedRevision() + 1, set.value());
        values.put(set.name(), stored);
        writes++;
        return (R) stored;
    }

    @Override
    public MetadataUnavailableException failure(RefusedException refused) {
        return new MetadataUnavailableException("refused", refused);
    }

    Map<String, String> texts() {
        return values.values().stream()
                .collect(Collectors.toMap(
                        DocumentReply::name,
                        value -> StandardCharsets.UTF_8
                                .decode(value.value().duplicate())
                                .toString()));
    }
}
