package io.coffer.common.checksum;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * Adds the JDK's vector module to a JVM that runs already. A JVM that has an incubator module from its start takes neither linked classes nor
 * method profiles from its cache, so servers start without it and load it when a kernel is first wanted.
 *
 * <p>The JDK loads its management agent in the same way. The method is internal: {@code jvm.options} exports it, and where that is missing or
 * the method is gone, the plain code stays in use. No class that names a vector may be used before {@link #load}, because the JVM remembers a
 * class that it could not find.
 */
final class VectorModule {
    private static final String NAME = "jdk.incubator.vector";

    /** The training run sets this to false, because the cache must hold no class of a module that is missing at the start. */
    private static final String SWITCH = "coffer.vectors";

    private VectorModule() {}

    /** Makes the module's classes available, or returns why vector kernels are of no use in this JVM. */
    static Optional<String> load() {
        if (System.getProperty(SWITCH, "").strip().equalsIgnoreCase("false")) {
            return Optional.of(SWITCH + " is false");
        }
        if (!hasSecondCompiler()) {
            return Optional.of("the JVM runs without its second compiler");
        }
        try {
            if (ModuleLayer.boot().findModule(NAME).isEmpty()) {
                Class.forName("jdk.internal.module.Modules")
                        .getMethod("loadModule", String.class)
                        .invoke(null, NAME);
            }
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            return Optional.of(NAME + " can't be loaded: " + (e.getCause() == null ? e : e.getCause()));
        }
    }

    private static boolean hasSecondCompiler() {
        return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("TieredStopAtLevel")
                .getValue()
                .equals("4");
    }
}
