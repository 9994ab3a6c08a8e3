/** The Helm chart and the Ansible role, run by the real tools. */
@NullMarked
package io.coffer.it.orchestration;

import org.jspecify.annotations.NullMarked;
