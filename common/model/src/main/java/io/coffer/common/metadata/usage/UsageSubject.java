package io.coffer.common.metadata.usage;

import io.coffer.common.codec.IdCodec;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cluster, or a tenant, account or bucket whose usage is recorded. An account is a separate subject in each tenant that it has belonged to.
 *
 * @param path the tenant, the account and the bucket, as far as the subject's depth
 */
public record UsageSubject(List<UsageName> path) {
    public static final UsageSubject CLUSTER = new UsageSubject(List.of());

    public static final int TENANT = 1;
    public static final int ACCOUNT = 2;
    public static final int BUCKET = 3;

    public int depth() {
        return path.size();
    }

    /** Returns {@link UsageName#NONE} beyond the subject's depth. */
    public UsageName at(int depth) {
        return depth <= depth() ? path.get(depth - 1) : UsageName.NONE;
    }

    public UsageSubject child(UsageName name) {
        return new UsageSubject(Stream.concat(path.stream(), Stream.of(name)).toList());
    }

    public UsageSubject ancestor(int depth) {
        return new UsageSubject(path.subList(0, depth));
    }

    /** The id of the subject's account; empty for a tenant and for the cluster. */
    public String accountId() {
        return depth() < ACCOUNT ? "" : IdCodec.account(at(ACCOUNT).id()).value();
    }
}
