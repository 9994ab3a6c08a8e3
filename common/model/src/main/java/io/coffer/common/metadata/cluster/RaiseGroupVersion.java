package io.coffer.common.metadata.cluster;

import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;

/** Raises a bucket group to a version that the cluster has; a lower one than the group's changes nothing. */
public record RaiseGroupVersion(int version) implements BucketGroupCommand<Reply.Done> {}
