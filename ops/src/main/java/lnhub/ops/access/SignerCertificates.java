package lnhub.ops.access;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import lnhub.ops.access.ClusterAuthority.Issued;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;

/**
 * The certificates of the mutual TLS between a signer and its hub, in PEM. The authority's key is not kept, so nobody
 * can make another one.
 *
 * @param signer also the operator's, on the signer's machine
 * @param hub for clients only, so that no hub process can pass for the signer
 */
public record SignerCertificates(String authority, Issued signer, Issued hub) {

    private static final X500Name AUTHORITY = new X500Name("CN=signer-authority");
    private static final Duration VALID = Duration.ofDays(3_650);
    /** The clocks of new machines are often off. */
    private static final Duration BACKDATED = Duration.ofDays(1);

    /** @param serverName by which clients know the signer, whatever its address */
    public static SignerCertificates generate(String serverName, Instant now)
            throws GeneralSecurityException, IOException {
        KeyPair key = Certificates.newKey();
        ExtensionsGenerator own = new ExtensionsGenerator();
        own.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        own.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
        return new SignerCertificates(issue(AUTHORITY, key, key, own, now).certificate(),
                leaf(serverName, key, now, KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth),
                leaf("hub", key, now, KeyPurposeId.id_kp_clientAuth));
    }

    private static Issued leaf(String name, KeyPair authority, Instant now, KeyPurposeId... purposes)
            throws GeneralSecurityException, IOException {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        extensions.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        extensions.addExtension(Extension.subjectAlternativeName, false,
                new GeneralNames(new GeneralName(GeneralName.dNSName, name)));
        return issue(new X500Name("CN=" + name), Certificates.newKey(), authority, extensions, now);
    }

    private static Issued issue(X500Name subject, KeyPair key, KeyPair authority, ExtensionsGenerator extensions,
            Instant now) throws GeneralSecurityException, IOException {
        return new Issued(Pem.write("CERTIFICATE", Certificates.sign(subject, key.getPublic(), AUTHORITY,
                authority.getPrivate(), extensions.generate(), now.minus(BACKDATED), now.plus(VALID)).getEncoded()),
                Pem.write("PRIVATE KEY", key.getPrivate().getEncoded()));
    }
}
