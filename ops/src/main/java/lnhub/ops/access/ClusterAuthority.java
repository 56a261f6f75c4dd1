package lnhub.ops.access;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;

/** A new authority for the mutual TLS between a node's processes. Its keys are RSA, since Akka reads no others. */
public final class ClusterAuthority {
    private static final X500Name NAME = new X500Name("CN=hub-authority");
    private static final int KEY_BITS = 3_072;
    /** Nothing can be revoked, and each key lies beside the seed: an earlier end would add only an outage. */
    private static final Duration VALID = Duration.ofDays(3_650);
    /** The clocks of new machines are often off. */
    private static final Duration BACKDATED = Duration.ofDays(1);

    private final Instant now;
    private final KeyPair key;
    private final Issued own;

    /** Both in PEM, the key in PKCS#8. */
    public record Issued(String certificate, String key) {
        @Override
        public String toString() {
            return certificate;
        }
    }

    public ClusterAuthority(Instant now) throws GeneralSecurityException, IOException {
        this.now = now;
        this.key = newKey();
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
        this.own = issue(NAME, key, extensions);
    }

    public Issued own() {
        return own;
    }

    /** All share the common name, by which Akka knows a process of the same cluster. */
    public Issued process(int number) throws GeneralSecurityException, IOException {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        extensions.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(
                new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}));
        return issue(new X500Name("OU=hub" + number + ",CN=hub-cluster"), newKey(), extensions);
    }

    private Issued issue(X500Name subject, KeyPair pair, ExtensionsGenerator extensions)
            throws GeneralSecurityException, IOException {
        extensions.addExtension(Extension.subjectKeyIdentifier, false,
                new SubjectKeyIdentifier(Certificates.identifier(pair.getPublic())));
        X509Certificate certificate = Certificates.sign(subject, pair.getPublic(), NAME, key.getPrivate(),
                extensions.generate(), now.minus(BACKDATED), now.plus(VALID));
        return new Issued(Pem.write("CERTIFICATE", certificate.getEncoded()),
                Pem.write("PRIVATE KEY", pair.getPrivate().getEncoded()));
    }

    private static KeyPair newKey() throws GeneralSecurityException {
        KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(KEY_BITS);
        return keys.generateKeyPair();
    }
}
