package io.coffer.gateway.access.request;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import org.jspecify.annotations.Nullable;

/** What is forbidden for a bucket: by itself, by its owner's account or by {@code s3.public-access}. May block. */
public interface PublicBlocks {
    PublicAccessBlock EVERYTHING = new PublicAccessBlock(true, true, true, true);

    PublicAccessBlock of(Bucket bucket) throws RequestException;

    /** What will be forbidden for a bucket that an account with these switches creates. */
    PublicAccessBlock ofNewBucket(AccountId owner, Switches switches) throws RequestException;

    /** The block that a new bucket is given; null for none. */
    static @Nullable PublicAccessBlock atFirst(Switches switches) {
        return switches.get(Switch.PUBLIC_ACCESS) == Choices.PublicAccessMode.ALLOW ? null : EVERYTHING;
    }

    /** Whether everything is forbidden, whatever the bucket and its account say. */
    static boolean isDenied(Switches switches) {
        return switches.get(Switch.PUBLIC_ACCESS) == Choices.PublicAccessMode.DENY;
    }
}
