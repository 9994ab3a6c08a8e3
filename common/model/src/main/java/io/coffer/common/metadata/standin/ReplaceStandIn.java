package io.coffer.common.metadata.standin;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;

/**
 * Puts a coded extent, which is durable and has the same bytes, in the place of a stand-in. Repeating a replacement that was made changes nothing
 * and is not refused.
 *
 * <p>It is refused with SOURCE_CHANGED if the stand-in no longer waits, and with EXTENT_TOO_OLD as a commit is. After these two refusals nothing
 * will ever refer to the coded extent, so its writer may delete it.
 *
 * @param coded made by {@link ExtentId#successor} of the stand-in
 * @param volume the volume of the coded extent
 */
public record ReplaceStandIn(ExtentId standIn, ExtentId coded, VolumeId volume)
        implements BucketGroupCommand<Reply.Done> {}
