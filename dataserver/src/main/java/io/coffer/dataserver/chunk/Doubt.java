package io.coffer.dataserver.chunk;

import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import org.jspecify.annotations.Nullable;

/**
 * A disk may lack acknowledged chunks of any age, and the cluster map does not say so yet.
 *
 * @param volume the volume of the chunks; null if they may be in any volume
 * @param reported to be run when the cluster map says so
 */
public record Doubt(DiskId disk, @Nullable VolumeId volume, Runnable reported) {}
