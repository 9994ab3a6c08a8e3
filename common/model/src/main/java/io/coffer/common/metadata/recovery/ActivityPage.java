package io.coffer.common.metadata.recovery;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** @param nextMinute the start of the next page; 0 after the last */
public record ActivityPage(List<BucketActivity> minutes, long nextMinute) implements Reply {
    public ActivityPage {
        minutes = List.copyOf(minutes);
    }
}
