/**
 * Sales behind a company's own site, which has its own users and may take the money itself. Start
 * with {@link dev.usher.app.site.SiteSaleRpcHandler}.
 */
@NullMarked
package dev.usher.app.site;

import org.jspecify.annotations.NullMarked;
