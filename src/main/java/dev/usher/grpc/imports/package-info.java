/**
 * Takes over tickets that another system has sold, and finds the people of all imports. Start with
 * {@link dev.usher.grpc.imports.ImportGrpcService}.
 */
@NullMarked
package dev.usher.grpc.imports;

import org.jspecify.annotations.NullMarked;
