package io.coffer.gateway.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.GroupId;
import io.coffer.common.job.JobException;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GroupRoundsTest {
    private final List<String> pages = new ArrayList<>();
    private final GroupRounds rounds =
            new GroupRounds(() -> List.of(new GroupId(1), new GroupId(2), new GroupId(3)), this::begin);
    private Refusal ofFirstGroup = Refusal.NO_SPACE;

    private void begin(GroupId group) throws RefusedException {
        if (group.value() == 1) {
            throw new RefusedException(ofFirstGroup);
        }
        pages.add(group.value() + "a");
        rounds.then(() -> pages.add(group.value() + "b"));
    }

    private void round() throws Exception {
        Step.Progress progress;
        do {
            progress = rounds.run();
        } while (progress == Step.Progress.MORE);
    }

    @Test
    void thePauseIsShortWhileMoreWorkIsExpectedAndThenGrows() throws Exception {
        ofFirstGroup = Refusal.WRONG_PARTITION;
        round();
        Duration idle = rounds.pause();

        rounds.run();
        rounds.expectMore();
        round();
        assertThat(rounds.pause()).isLessThan(idle);

        Duration busy = rounds.pause();
        round();
        assertThat(rounds.pause()).isEqualTo(busy.multipliedBy(2));
        for (int i = 0; i < 4; i++) {
            round();
        }
        assertThat(rounds.pause()).isEqualTo(idle);
    }

    @Test
    void aFailureHoldsUpNoOtherGroupAndASplitIsNoFailure() throws Exception {
        assertThatThrownBy(this::round).isInstanceOf(JobException.class).hasMessage("NO_SPACE");
        assertThat(pages).containsExactly("2a", "3a", "2b", "3b");

        ofFirstGroup = Refusal.WRONG_PARTITION;
        round();
        assertThat(pages).hasSize(8);
    }
}
