package io.coffer.common.metadata;

import io.coffer.common.codec.EnvelopeField;
import io.coffer.proto.metadata.ReplyMessages;

/** The result of a command or query. Each reply is a record in the package of its subject. */
public interface Reply {
    Done DONE = new Done();

    /** Sets the field of the envelope that stands for this reply. Override it only to write the codec by hand. */
    default void writeTo(ReplyMessages.Reply.Builder envelope) {
        EnvelopeField.of(getClass(), envelope.getDefaultInstanceForType()).write(this, envelope);
    }

    /** The reply of a command that returns no result. */
    record Done() implements Reply {
        @Override
        public void writeTo(ReplyMessages.Reply.Builder envelope) {
            envelope.setDone(ReplyMessages.Done.getDefaultInstance());
        }
    }

    /** An entry of a listing. */
    sealed interface Entry<T> {
        /** A listed item, such as an object or an upload. */
        record Item<T>(T value) implements Entry<T> {}

        /** A prefix that stands for all its keys. */
        record CommonPrefix<T>(String prefix) implements Entry<T> {}
    }
}
