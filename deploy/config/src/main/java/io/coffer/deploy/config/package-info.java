/**
 * The settings of every process, from files, flags and the environment.
 */
@NullMarked
package io.coffer.deploy.config;

import org.jspecify.annotations.NullMarked;
