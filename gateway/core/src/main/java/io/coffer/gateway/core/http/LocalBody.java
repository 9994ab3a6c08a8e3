package io.coffer.gateway.core.http;

/** A request's body that comes from this process, so that there is no client to wait for or to cut off. */
public interface LocalBody extends RequestBody, BodyTransfer {
    @Override
    default Headers trailers() {
        return Headers.EMPTY;
    }

    @Override
    default boolean isComplete() {
        return true;
    }

    @Override
    default boolean isSlow() {
        return false;
    }

    @Override
    default void cut() {}
}
