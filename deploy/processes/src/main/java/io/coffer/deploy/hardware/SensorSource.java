package io.coffer.deploy.hardware;

import io.coffer.common.hardware.Sensor;
import java.io.IOException;
import java.util.List;

/** A way to read the sensors of the host's management controller within a bounded time. */
@FunctionalInterface
interface SensorSource {
    List<Sensor> read() throws IOException, InterruptedException;
}
