package io.coffer.gateway.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class UploadPlacesTest {
    private final UploadPlaces places = new UploadPlaces(3);

    private FakeTransfer enter(String account, boolean slow, long bytes) {
        FakeTransfer upload = new FakeTransfer();
        upload.slow = slow;
        upload.bytes = bytes;
        assertThat(places.tryEnter(upload, account)).isTrue();
        return upload;
    }

    @Test
    void theAccountWithMostPlacesLosesTheUploadThatHasSentLeast() {
        List<FakeTransfer> slow = List.of(enter("ben", true, 1), enter("ann", true, 900), enter("ann", true, 50));
        assertThat(slow).noneMatch(upload -> upload.wasCut);
        enter("eve", false, 0);
        assertThat(slow).map(upload -> upload.wasCut).containsExactly(false, false, true);
    }

    @Test
    void anAccountNeverCutsOneThatHasFewerPlaces() {
        FakeTransfer slow = enter("ben", true, 1);
        enter("ann", false, 0);
        enter("ann", false, 0);
        assertThat(places.tryEnter(new FakeTransfer(), "ann")).isFalse();
        assertThat(slow.wasCut).isFalse();
    }

    @Test
    void aPlaceThatWasTakenAwayIsNotGivenBackTwice() {
        FakeTransfer slow = enter("ann", true, 1);
        enter("ann", false, 0);
        enter("ann", false, 0);
        FakeTransfer successor = enter("ann", false, 0);
        places.leave(slow);
        assertThat(places.tryEnter(new FakeTransfer(), "ben")).isFalse();
        places.leave(successor);
        assertThat(places.tryEnter(new FakeTransfer(), "ben")).isTrue();
    }
}
