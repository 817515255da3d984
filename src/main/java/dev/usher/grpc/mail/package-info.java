/** MailService. Start with {@link dev.usher.grpc.mail.MailGrpcService}. */
@NullMarked
package dev.usher.grpc.mail;

import org.jspecify.annotations.NullMarked;
