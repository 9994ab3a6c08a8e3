package io.coffer.common.metadata.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.proto.metadata.ValueMessages;
import java.util.List;

/**
 * The precondition of a write, evaluated inside the state machine so that it has exactly one winner.
 *
 * @param ifMatch ETags without quotes ({@code *} for any), of which the current version must have one; empty for no condition.
 *     A missing object is refused with {@link Refusal#NO_SUCH_KEY}.
 * @param ifNoneMatch ETags without quotes ({@code *} for any), none of which the current version may have
 * @param ifVersion the sequence of the version that must be current, and whose tags and ACL a PUT must keep; 0 for no condition. It needs cluster version 6
 */
public record WriteCondition(List<String> ifMatch, List<String> ifNoneMatch, long ifVersion) {
    public static final WriteCondition NONE = new WriteCondition(List.of(), List.of());

    public WriteCondition {
        ifMatch = List.copyOf(ifMatch);
        ifNoneMatch = List.copyOf(ifNoneMatch);
    }

    public WriteCondition(List<String> ifMatch, List<String> ifNoneMatch) {
        this(ifMatch, ifNoneMatch, 0);
    }

    public ValueMessages.WriteCondition toMessage() {
        return this.equals(WriteCondition.NONE)
                ? ValueMessages.WriteCondition.getDefaultInstance()
                : ValueMessages.WriteCondition.newBuilder()
                        .addAllIfMatch(ifMatch)
                        .addAllIfNoneMatch(ifNoneMatch)
                        .setIfVersion(ifVersion)
                        .build();
    }

    public static WriteCondition fromMessage(ValueMessages.WriteCondition m) {
        return m.getIfMatchCount() == 0 && m.getIfNoneMatchCount() == 0 && m.getIfVersion() == 0
                ? WriteCondition.NONE
                : new WriteCondition(m.getIfMatchList(), m.getIfNoneMatchList(), m.getIfVersion());
    }
}
