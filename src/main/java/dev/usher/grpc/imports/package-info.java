/**
 * Takes over tickets that another system has sold. Start with {@link
 * dev.usher.grpc.imports.ImportGrpcService}.
 */
@NullMarked
package dev.usher.grpc.imports;

import org.jspecify.annotations.NullMarked;
