package io.coffer.metaserver.store;

/**
 * The format row, which is the first row of a group's store.
 *
 * @param version the cluster version that the group has reached; programs that do not know it leave the store alone
 */
public record GroupFormat(int version, GroupKind kind) {
    static final Table.Codec<GroupFormat> CODEC = new Table.Codec<>() {
        @Override
        public byte[] encode(GroupFormat value) {
            return new byte[] {(byte) value.version, value.kind.mark()};
        }

        @Override
        public GroupFormat decode(byte[] bytes) {
            return new GroupFormat(Byte.toUnsignedInt(bytes[0]), GroupKind.of(bytes[1]));
        }
    };

    public GroupFormat withVersion(int raised) {
        return new GroupFormat(raised, kind);
    }
}
