package io.coffer.common.cluster;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.coffer.proto.metadata.ValueMessages;
import java.util.List;
import java.util.Map;

/**
 * Reads from the options in the {@code .proto} files from which cluster version a command, field or constant may be stored. Leaders refuse commands
 * that their group's version doesn't allow, so that no member of an earlier release ever meets them; rules that store a later field ask for the
 * version themselves. See {@code docs/internals/formats/cluster-version.md}.
 */
public final class InUseFrom {
    private InUseFrom() {}

    public static int of(FieldDescriptor field) {
        return Math.max(KnownVersions.FIRST, field.getOptions().getExtension(ValueMessages.sinceVersion));
    }

    public static int of(EnumValueDescriptor constant) {
        return Math.max(KnownVersions.FIRST, constant.getOptions().getExtension(ValueMessages.valueSinceVersion));
    }

    /** The highest version that anything which is set in a message needs. */
    public static int of(Message message) {
        int needed = KnownVersions.FIRST;
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            needed = Math.max(needed, of(field.getKey()));
            List<?> values = field.getValue() instanceof List<?> list ? list : List.of(field.getValue());
            for (Object value : values) {
                if (value instanceof Message inner) {
                    needed = Math.max(needed, of(inner));
                } else if (value instanceof EnumValueDescriptor constant) {
                    needed = Math.max(needed, of(constant));
                }
            }
        }
        return needed;
    }
}
