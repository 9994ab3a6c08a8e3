package io.coffer.common.metadata.split;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.proto.metadata.QueryMessages;

/** Returns the status of the split that creates a child group. */
public record GetSplitStatus(GroupId child) implements SystemGroupQuery<SplitStatus> {
    @Override
    public void writeTo(QueryMessages.Query.Builder envelope) {
        envelope.getGetSplitStatusBuilder().setGroup(child.value());
    }
}
