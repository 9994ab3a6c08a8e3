package io.coffer.it.compare;

/** Puts a load on a running store, checks the outcome, and records its figures. */
@FunctionalInterface
interface Row {
    void measure(Turn turn) throws Exception;
}
