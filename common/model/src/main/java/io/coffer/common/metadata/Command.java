package io.coffer.common.metadata;

import io.coffer.common.codec.EnvelopeField;
import io.coffer.proto.metadata.CommandMessages;

/** A change to one group's state that carries all its inputs. Each command is a record in the package of its subject. */
public sealed interface Command<R extends Reply> permits SystemGroupCommand, BucketGroupCommand {
    /** Sets the field of the envelope that stands for this command. Override it only to write the codec by hand. */
    default void writeTo(CommandMessages.Command.Builder envelope) {
        EnvelopeField.of(getClass(), envelope.getDefaultInstanceForType()).write(this, envelope);
    }
}
