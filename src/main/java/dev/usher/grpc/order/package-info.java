/**
 * OrderService, CounterOrderService and VoucherService. Start with {@link
 * dev.usher.grpc.order.OrderRpcHandler}.
 */
@NullMarked
package dev.usher.grpc.order;

import org.jspecify.annotations.NullMarked;
