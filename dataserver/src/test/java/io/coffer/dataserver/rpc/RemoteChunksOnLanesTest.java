package io.coffer.dataserver.rpc;

import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The same cases with the long bodies on lanes. */
@EnabledOnOs(OS.LINUX)
final class RemoteChunksOnLanesTest extends RemoteChunksTest {
    @Override
    int lanes() {
        return 8;
    }

    @Override
    TestTls tls() {
        return TestTls.SHARED;
    }
}
