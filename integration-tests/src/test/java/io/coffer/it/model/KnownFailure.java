package io.coffer.it.model;

/**
 * The faults of the product that the model test finds and that are not fixed yet. A finding that fits one is printed, and does not fail the run
 * unless {@code -Dcoffer.model.strict=true} is given. Each description is as narrow as the fault. Delete it together with the fault.
 */
enum KnownFailure {
    ;

    /** Each entry overrides it. */
    boolean explains(Finding finding, Scene scene) {
        return false;
    }
}
