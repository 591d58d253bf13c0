/**
 * Keys for mutual TLS from a secret that all nodes share, so that a cluster needs no
 * certificate authority.
 * <p>
 * {@link io.clusterboot.internal.secret.SharedSecret} checks a secret and derives a key
 * pair from it. {@code SecretIdentity} presents that key in a
 * {@link io.clusterboot.internal.secret.SecretCertificate}, and
 * {@link io.clusterboot.internal.secret.SecretTrust} trusts exactly the keys of the
 * accepted secrets. The handshake is that of TLS 1.3. The package needs only the JDK,
 * because clusterctl contains it.
 */
@NullMarked
package io.clusterboot.internal.secret;

import org.jspecify.annotations.NullMarked;
