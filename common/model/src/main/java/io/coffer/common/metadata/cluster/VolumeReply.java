package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.Volume;
import io.coffer.common.metadata.Reply;

/** A volume after it was created or changed. */
public record VolumeReply(Volume volume) implements Reply {}
