package io.coffer.dataserver.rpc;

import io.coffer.common.suite.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The same cases with the long bodies on lanes. */
@EnabledOnOs(OS.LINUX)
@Tag(Suite.CLUSTER)
final class RemoteFaultOnLanesTest extends RemoteFaultTest {
    @Override
    int lanes() {
        return 10;
    }
}
