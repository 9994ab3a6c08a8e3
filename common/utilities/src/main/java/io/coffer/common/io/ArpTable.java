package io.coffer.common.io;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Linux' table of the neighbours in the IPv4 subnets of this host. */
public record ArpTable(String text) {
    private static final int FLAGS_COLUMN = 2;
    private static final int COMPLETE = 0x2;

    public static ArpTable read() throws IOException {
        return new ArpTable(Files.readString(Path.of("/proc/self/net/arp"), StandardCharsets.ISO_8859_1));
    }

    /**
     * Whether the table has a resolved entry for the address. The entry outlasts its machine until some seconds after
     * the next packet to that address.
     */
    public boolean knows(String address) {
        return text.lines()
                .map(line -> line.split(" +", -1))
                .anyMatch(row -> row[0].equals(address) && (Integer.decode(row[FLAGS_COLUMN]) & COMPLETE) != 0);
    }
}
