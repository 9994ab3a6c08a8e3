package io.coffer.common.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CloseStackTest {
    private final CloseStack stack = new CloseStack();
    private final List<String> closed = new ArrayList<>();

    private void open(String name) {
        stack.add(() -> closed.add(name));
    }

    private void openFailing(Exception failure) {
        stack.add(() -> {
            throw failure;
        });
    }

    @Test
    void resourcesAreClosedInReverseOrderDespiteAnyFailure() {
        open("first");
        openFailing(new IllegalStateException());
        open("last");
        stack.close();
        assertThat(closed).containsExactly("last", "first");
    }

    @Test
    void theFirstFailureIsThrownAfterAllAreClosed() {
        IOException first = new IOException("first");
        IOException second = new IOException("second");
        open("lock");
        openFailing(second);
        openFailing(first);
        assertThatThrownBy(stack::closeOrThrow).isSameAs(first).hasSuppressedException(second);
        assertThat(closed).containsExactly("lock");
    }

    @Test
    void anUncheckedExceptionLeavesTheEarlierResourcesOpen() {
        open("cache");
        openFailing(new IllegalStateException());
        assertThatThrownBy(stack::closeOrThrow).isInstanceOf(IllegalStateException.class);
        assertThat(closed).isEmpty();
    }

    @Test
    void aFailureToCloseDoesNotHideTheFailureToOpen() {
        IOException opening = new IOException("opening");
        IOException closing = new IOException("closing");
        openFailing(closing);
        stack.closeAfter(opening);
        assertThat(opening).hasSuppressedException(closing);
    }
}
