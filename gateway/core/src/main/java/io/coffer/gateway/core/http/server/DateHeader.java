package io.coffer.gateway.core.http.server;

import io.coffer.gateway.core.header.HttpDate;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;

/** Caches the Date header line, which is formatted once per second. Thread-safe. */
final class DateHeader {

    @SuppressWarnings("ArrayRecordComponent") // compared by nobody
    private record Line(long second, byte[] bytes) {}

    private final InstantSource clock;
    private volatile Line current = new Line(Long.MIN_VALUE, new byte[0]);

    DateHeader(InstantSource clock) {
        this.clock = clock;
    }

    /** {@code Date: …} and CRLF. Not to be changed. */
    byte[] line() {
        long second = Math.floorDiv(clock.millis(), 1000L);
        Line line = current;
        if (line.second() != second) {
            String text = "Date: " + HttpDate.format(second) + "\r\n";
            line = new Line(second, text.getBytes(StandardCharsets.US_ASCII));
            current = line;
        }
        return line.bytes();
    }
}
