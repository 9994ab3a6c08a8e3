package io.coffer.common.metadata.identity;

import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccessKey;
import java.util.List;

/** Keys, the last uses of those that were used, and where the next page begins; {@code next} is empty on the last one. */
public record KeysReply(List<AccessKey> keys, List<KeyUse> uses, String next) implements Reply {
    public KeysReply {
        keys = List.copyOf(keys);
        uses = List.copyOf(uses);
    }
}
