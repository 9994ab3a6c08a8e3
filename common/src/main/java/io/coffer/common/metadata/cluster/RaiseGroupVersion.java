package io.coffer.common.metadata.cluster;

import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.CommandMessages;

/** Raises a bucket group to a version that the cluster has; a lower one than the group's changes nothing. */
public record RaiseGroupVersion(int version) implements BucketGroupCommand<Reply.Done> {
    @Override
    public void writeTo(CommandMessages.Command.Builder envelope) {
        envelope.setRaiseGroupVersion(
                CommandMessages.RaiseGroupVersion.newBuilder().setVersion(version));
    }

    public static RaiseGroupVersion fromMessage(CommandMessages.RaiseGroupVersion m) {
        return new RaiseGroupVersion(m.getVersion());
    }
}
