package io.coffer.common.metadata.cluster;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** All join tokens. */
public record TokensReply(List<JoinToken> tokens) implements Reply {
    public TokensReply {
        tokens = List.copyOf(tokens);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getTokensBuilder().addAllTokens(Messages.map(tokens, JoinToken::toMessage));
    }

    public static TokensReply fromMessage(ReplyMessages.TokensReply m) {
        return new TokensReply(Messages.map(m.getTokensList(), JoinToken::fromMessage));
    }
}
