package io.coffer.deploy.cli.bench;

import java.util.Map;

/** The outcome of {@code coffer bench}, for programs and for people. */
interface Report {
    Map<String, Object> toMap();

    String toText();

    default boolean failed() {
        return false;
    }
}
