package io.coffer.deploy.cli.admin.client;

/** The terminal at which a command asks its questions. */
public interface Terminal {
    /** For a command that runs inside another program. */
    Terminal NONE = new Terminal() {
        @Override
        public boolean isPresent() {
            return false;
        }

        @Override
        public String ask(String prompt) {
            return "";
        }
    };

    /** Whether standard input and output are a terminal. */
    boolean isPresent();

    /** Whether a person has typed the command. A script that was started at a terminal passes that terminal on, but expects no question. */
    default boolean isTypedCommand() {
        return isPresent();
    }

    /** Returns the typed line, which is empty at the end of the input. */
    String ask(String prompt);
}
