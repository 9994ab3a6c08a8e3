package io.coffer.common.metadata.account;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** A list of access keys. */
public record AccessKeysReply(List<AccessKey> keys) implements Reply {
    public AccessKeysReply {
        keys = List.copyOf(keys);
    }
}
