/** Recognizes picture files, for nodes and the command line. Depends on no other package. */
@NullMarked
package dev.usher.picture;

import org.jspecify.annotations.NullMarked;
