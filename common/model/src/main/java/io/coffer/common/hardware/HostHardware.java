package io.coffer.common.hardware;

import java.io.IOException;

/** The hardware of a dataserver's host. Thread-safe. */
public interface HostHardware {
    /** A host of which nothing is known. */
    HostHardware NONE = new HostHardware() {
        @Override
        public HardwareReport report() {
            return HardwareReport.NONE;
        }

        @Override
        public void setLocateLed(String serial, boolean on) throws IOException {
            throw new IOException("the dataserver is still starting");
        }
    };

    /** Returns the latest report without waiting. */
    HardwareReport report();

    /** Turns the locate LED of the drive with this serial number on or off, within seconds. */
    void setLocateLed(String serial, boolean on) throws IOException;
}
