package io.coffer.common.metadata.cluster;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** All join tokens. */
public record TokensReply(List<JoinToken> tokens) implements Reply {
    public TokensReply {
        tokens = List.copyOf(tokens);
    }
}
