/**
 * Recognizes picture files, and converts them for storing. Start with {@link
 * dev.usher.upload.picture.PictureConverter}, which nodes run only through {@code upload}. Depends
 * on no other package.
 */
@NullMarked
package dev.usher.upload.picture;

import org.jspecify.annotations.NullMarked;
