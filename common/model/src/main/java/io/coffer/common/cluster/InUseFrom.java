package io.coffer.common.cluster;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.coffer.proto.metadata.VersionOptions;
import java.util.List;
import java.util.Map;

/**
 * Reads from the options in the {@code .proto} files the first cluster version in which a command, field or constant may be stored. A leader
 * refuses commands that its group's version does not allow, so that a member of an earlier release never receives them. Rules that store a
 * newer field check the version themselves. See {@code docs/internals/formats/cluster-version.md}.
 */
public final class InUseFrom {
    private InUseFrom() {}

    public static int of(FieldDescriptor field) {
        return Math.max(KnownVersions.FIRST, field.getOptions().getExtension(VersionOptions.sinceVersion));
    }

    public static int of(EnumValueDescriptor constant) {
        return Math.max(KnownVersions.FIRST, constant.getOptions().getExtension(VersionOptions.valueSinceVersion));
    }

    /** Returns the highest version that any populated field of a message requires. */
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
