/**
 * What the engine exchanges with its environment: inputs, outputs, and the frames that
 * they carry. These are values without behaviour, which the engine, the transport, the
 * runtime and the simulator share.
 */
@NullMarked
package io.clusterboot.internal.protocol;

import org.jspecify.annotations.NullMarked;
