package io.coffer.deploy.cli.setup;

/** Ends a set-up, with a message for the operator that names the cause. */
final class SetupException extends Exception {
    SetupException(String message) {
        super(message, null, false, false);
    }
}
