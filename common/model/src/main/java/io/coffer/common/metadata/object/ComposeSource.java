package io.coffer.common.metadata.object;

import io.coffer.proto.metadata.CommandMessages;

/**
 * One source object of a compose.
 *
 * @param etag the ETag that the source must have, without quotes; empty for any
 */
public record ComposeSource(String key, VersionSelector version, String etag) {
    public CommandMessages.ComposeSource toMessage() {
        return CommandMessages.ComposeSource.newBuilder()
                .setKey(key)
                .setVersion(version.toMessage())
                .setEtag(etag)
                .build();
    }

    public static ComposeSource fromMessage(CommandMessages.ComposeSource m) {
        return new ComposeSource(m.getKey(), VersionSelector.fromMessage(m.getVersion()), m.getEtag());
    }
}
