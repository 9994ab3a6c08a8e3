package io.coffer.common.hardware;

import io.coffer.proto.rpc.HardwareMessages;

/** The condition of a drive or sensor. It informs the operator, and never changes the state of a disk. */
public enum Condition {
    UNKNOWN,
    GOOD,
    WARNING,
    FAILING;

    public boolean needsAttention() {
        return this == WARNING || this == FAILING;
    }

    /** Its number in messages and metrics. */
    public int toNumber() {
        return toMessage().getNumber();
    }

    HardwareMessages.Condition toMessage() {
        return HardwareMessages.Condition.valueOf("CONDITION_" + name());
    }

    static Condition fromMessage(HardwareMessages.Condition m) {
        return switch (m) {
            case CONDITION_GOOD -> GOOD;
            case CONDITION_WARNING -> WARNING;
            case CONDITION_FAILING -> FAILING;
            case CONDITION_UNKNOWN, UNRECOGNIZED -> UNKNOWN;
        };
    }
}
