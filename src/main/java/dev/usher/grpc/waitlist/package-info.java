/** WaitlistService. Start with {@link dev.usher.grpc.waitlist.WaitlistGrpcService}. */
@NullMarked
package dev.usher.grpc.waitlist;

import org.jspecify.annotations.NullMarked;
