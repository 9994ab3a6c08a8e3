package io.coffer.metaserver.command;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.cluster.ClusterCommand.RaiseClusterVersion;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.wire.MetadataCodec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * From which version of the cluster on each command, and each field of commands and rows, may be used: the one place that says it. What isn't named here
 * is of version 1. Leaders refuse commands that their group's version doesn't allow, so that no member of an earlier release ever meets them; rules
 * that store a later field ask for the version themselves. See {@code docs/formats/cluster-version.md}.
 */
public final class InUseFrom {
    static final Map<Class<?>, Integer> COMMANDS = Map.of(RaiseClusterVersion.class, 2, RaiseGroupVersion.class, 2);

    /** By the fields' full names in protobuf, such as {@code coffer.metadata.PutObject.key}. */
    static final Map<String, Integer> FIELDS = Map.of(
            "coffer.metadata.VersionLock.released",
            VersionLock.RELEASED_SINCE,
            "coffer.metadata.rows.UploadRow.replaces_object",
            Upload.REPLACES_OBJECT_SINCE);

    /** By the values of enumerations. */
    static final Map<EnumValueDescriptor, Integer> VALUES = Arrays.stream(ChecksumAlgorithm.values())
            .collect(Collectors.toUnmodifiableMap(
                    algorithm -> StoredChecksum.algorithmToMessage(algorithm).getValueDescriptor(),
                    StoredChecksum::storableSince));

    private InUseFrom() {}

    /** The version that a command needs, with all that it says. */
    public static int of(Command<?> command) {
        int own = COMMANDS.getOrDefault(command.getClass(), KnownVersions.FIRST);
        return Math.max(own, of(MetadataCodec.encode(command), FIELDS));
    }

    /** The highest version that any field of a message needs. */
    static int of(Message message, Map<String, Integer> fields) {
        int needed = KnownVersions.FIRST;
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            needed = Math.max(needed, fields.getOrDefault(field.getKey().getFullName(), KnownVersions.FIRST));
            List<?> values = field.getValue() instanceof List<?> list ? list : List.of(field.getValue());
            for (Object value : values) {
                if (value instanceof Message inner) {
                    needed = Math.max(needed, of(inner, fields));
                } else if (value instanceof EnumValueDescriptor constant) {
                    needed = Math.max(needed, VALUES.getOrDefault(constant, KnownVersions.FIRST));
                }
            }
        }
        return needed;
    }
}
