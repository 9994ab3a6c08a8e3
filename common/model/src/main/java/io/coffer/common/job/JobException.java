package io.coffer.common.job;

/** An expected failure of a step. Operators see the message as the job's last error. */
public class JobException extends Exception {
    public JobException(String message) {
        super(message, null, false, false);
    }
}
