package io.coffer.dataserver.rpc;

import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The same cases with the long bodies on lanes. */
@EnabledOnOs(OS.LINUX)
final class HungDiskOnLanesTest extends HungDiskTest {
    @Override
    int lanes() {
        return 128;
    }
}
