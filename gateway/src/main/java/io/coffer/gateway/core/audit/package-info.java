/** The audit log: who changed what and who was refused, written to files, syslog or a webhook. */
@NullMarked
package io.coffer.gateway.core.audit;

import org.jspecify.annotations.NullMarked;
