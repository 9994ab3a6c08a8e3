package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.BucketGroupCommand;

/**
 * Sets a group's total of grants. A recall then takes all its room away. A late or repeated command never adds room.
 */
public record SetAllowance(long quota, Quantity granted, boolean recall)
        implements BucketGroupCommand<AllowancesReply> {}
