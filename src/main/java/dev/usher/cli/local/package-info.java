/**
 * A cluster of processes on this machine: configuration, secrets, ports, start, kill, restart and
 * stop. Start with {@link dev.usher.cli.local.LocalCluster}.
 *
 * <p>Depends on {@code cli.client} for addresses and on {@code tls} for certificates. Stops no
 * process that it did not start.
 */
@NullMarked
package dev.usher.cli.local;

import org.jspecify.annotations.NullMarked;
