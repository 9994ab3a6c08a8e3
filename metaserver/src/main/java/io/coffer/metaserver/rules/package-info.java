/** Passes each command to the rules of its subject, and holds the rules that apply to all commands. */
@NullMarked
package io.coffer.metaserver.rules;

import org.jspecify.annotations.NullMarked;
