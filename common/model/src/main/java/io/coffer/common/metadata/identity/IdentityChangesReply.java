package io.coffer.common.metadata.identity;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/**
 * The {@link Subjects} that changed up to a revision. If the list is not {@code complete}, anything may have changed.
 */
public record IdentityChangesReply(long revision, boolean complete, List<String> subjects) implements Reply {
    public IdentityChangesReply {
        subjects = List.copyOf(subjects);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getIdentityChangesBuilder()
                .setRevision(revision)
                .setComplete(complete)
                .addAllSubjects(subjects);
    }

    public static IdentityChangesReply fromMessage(ReplyMessages.IdentityChangesReply m) {
        return new IdentityChangesReply(m.getRevision(), m.getComplete(), m.getSubjectsList());
    }
}
