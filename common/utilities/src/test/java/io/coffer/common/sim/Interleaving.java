package io.coffer.common.sim;

/** Where a simulated thread may lose its turn. */
public final class Interleaving {
    /** How many initialisers of classes are running; only ever changed by the thread whose turn it is. */
    private static int initialisers;

    private Interleaving() {}

    /** Others may go first, or do a lot meanwhile; does nothing on threads that aren't simulated. */
    public static void point() {
        Simulation simulation = Simulation.ofCurrentThread();
        if (simulation != null && initialisers == 0) {
            simulation.maybeGiveWay();
        }
    }

    /** Nobody loses a turn until the end of it. */
    public static void beginInitialiser() {
        initialisers++;
    }

    public static void endInitialiser() {
        initialisers--;
    }
}
