package io.coffer.gateway.core.switches;

/** Switches for tests, the same at every level. Lines are {@code name=value}, or {@code s3.profile=NAME}. */
public final class TestSwitches {
    private TestSwitches() {}

    public static Switches switches(String... lines) {
        return Switches.of(Layer.ofLines(String.join("\n", lines)));
    }

    public static SwitchSource of(String... lines) {
        Switches switches = switches(lines);
        return SwitchSource.of(() -> switches);
    }
}
