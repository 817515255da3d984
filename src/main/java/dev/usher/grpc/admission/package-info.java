/**
 * Admission control: a node starts as many calls as it can finish, and the others wait in the order
 * in which their callers came. Start with {@link dev.usher.grpc.admission.Admission}.
 */
@NullMarked
package dev.usher.grpc.admission;

import org.jspecify.annotations.NullMarked;
