package io.coffer.common.metadata.split;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.proto.metadata.QueryMessages;

/** Asks about the split that makes a group. */
public record GetSplitStatus(GroupId child) implements SystemGroupQuery<SplitStatus> {
    @Override
    public void writeTo(QueryMessages.Query.Builder envelope) {
        envelope.getGetSplitStatusBuilder().setGroup(child.value());
    }
}
