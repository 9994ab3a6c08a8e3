package io.coffer.common.id;

/** A Raft group: {@link #SYSTEM} holds accounts, names and the cluster map; every other is a bucket group. */
public record GroupId(int value) implements Comparable<GroupId> {
    public static final GroupId SYSTEM = new GroupId(0);

    /** The only bucket group of a single-node deployment. */
    public static final GroupId ONLY_BUCKETS = new GroupId(1);

    /** Forks get their ids from here on, above those of the groups with which a cluster can be founded. */
    public static final int FIRST_FORKED = 100;

    public GroupId {
        if (value < 0) {
            throw new IllegalArgumentException("group id must not be negative: " + value);
        }
    }

    public boolean isSystem() {
        return value == 0;
    }

    public boolean isForked() {
        return value >= FIRST_FORKED;
    }

    @Override
    public int compareTo(GroupId other) {
        return Integer.compare(value, other.value);
    }
}
