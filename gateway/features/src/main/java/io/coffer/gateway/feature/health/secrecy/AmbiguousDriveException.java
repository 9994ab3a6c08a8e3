package io.coffer.gateway.feature.health.secrecy;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A path that several disks have had. The message names them for an operator. */
public final class AmbiguousDriveException extends Exception {
    private static final long serialVersionUID = 1;

    AmbiguousDriveException(String name, List<DriveUse> uses) {
        super("'" + name + "' fits " + uses.size()
                + " present or former disks; give the serial number or the id of one: "
                + uses.stream()
                        .map(use -> Stream.concat(Stream.of(use.label(), use.disk()), use.serials().stream())
                                .filter(part -> !part.isEmpty())
                                .collect(Collectors.joining(" ")))
                        .sorted()
                        .collect(Collectors.joining(", ")));
    }
}
