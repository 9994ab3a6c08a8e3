package io.coffer.common.metadata.object;

import io.coffer.proto.metadata.CommandMessages;
import java.util.List;

/**
 * A rename's precondition on its source or target.
 *
 * @param ifMatch ETags without quotes ({@code *} for any), of which the object must have one; empty for no condition
 * @param ifNoneMatch ETags without quotes ({@code *} for any), none of which the object may have
 * @param modifiedSinceSeconds since 1970: it must be there and newer; -1 for no condition
 * @param unmodifiedSinceSeconds since 1970: it mustn't be newer; -1 for no condition
 */
public record ObjectCondition(
        List<String> ifMatch, List<String> ifNoneMatch, long modifiedSinceSeconds, long unmodifiedSinceSeconds) {
    public static final ObjectCondition NONE = new ObjectCondition(List.of(), List.of(), -1, -1);

    public ObjectCondition {
        ifMatch = List.copyOf(ifMatch);
        ifNoneMatch = List.copyOf(ifNoneMatch);
    }

    public CommandMessages.ObjectCondition toMessage() {
        CommandMessages.ObjectCondition.Builder m = CommandMessages.ObjectCondition.newBuilder()
                .addAllIfMatch(ifMatch)
                .addAllIfNoneMatch(ifNoneMatch);
        if (modifiedSinceSeconds >= 0) {
            m.setModifiedSinceSeconds(modifiedSinceSeconds);
        }
        if (unmodifiedSinceSeconds >= 0) {
            m.setUnmodifiedSinceSeconds(unmodifiedSinceSeconds);
        }
        return m.build();
    }

    public static ObjectCondition fromMessage(CommandMessages.ObjectCondition m) {
        return new ObjectCondition(
                m.getIfMatchList(),
                m.getIfNoneMatchList(),
                m.hasModifiedSinceSeconds() ? m.getModifiedSinceSeconds() : -1,
                m.hasUnmodifiedSinceSeconds() ? m.getUnmodifiedSinceSeconds() : -1);
    }
}
