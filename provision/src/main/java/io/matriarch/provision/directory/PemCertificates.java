package io.matriarch.provision.directory;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;

/** Reads the public parts of PEM files. */
final class PemCertificates {
    private PemCertificates() {}

    /** Returns the certificates in their order, and ignores keys. */
    static List<X509Certificate> parse(String text) throws GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        Matcher block = Pattern.compile("(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----")
                .matcher(text);
        while (block.find()) {
            certificates.add((X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(block.group().getBytes(StandardCharsets.UTF_8))));
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("it has no PEM certificate");
        }
        return certificates;
    }

    static List<X509Certificate> read(Path file) throws IOException {
        try {
            return parse(PrivateFiles.read(file));
        } catch (GeneralSecurityException e) {
            throw CertifiedKey.damaged(file, e);
        }
    }

    static String format(List<X509Certificate> certificates) throws GeneralSecurityException, IOException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(CertifiedKey.block("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    static GeneralName nameOf(String host) {
        return new GeneralName(HostNames.isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    /** Returns the subject alternative names, with DNS names in lower case. */
    static Set<GeneralName> names(X509Certificate certificate) throws IOException {
        byte[] value = certificate.getExtensionValue(Extension.subjectAlternativeName.getId());
        return value == null
                ? Set.of()
                : Stream.of(GeneralNames.getInstance(JcaX509ExtensionUtils.parseExtensionValue(value))
                                .getNames())
                        .map(name -> name.getTagNo() == GeneralName.dNSName
                                ? new GeneralName(
                                        GeneralName.dNSName,
                                        name.getName().toString().toLowerCase(Locale.ROOT))
                                : name)
                        .collect(Collectors.toSet());
    }

    static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }
}
