package io.matriarch.server.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.KeyStoreSpi;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A read-only copy of the private keys in a key store, which are decrypted once. The JDK's PKIX key manager reads the key from its store
 * for every handshake. PKCS #12 would run 10,000 rounds of PBKDF2 each time, which costs more than the handshake itself.
 */
final class DecryptedKeyStore extends KeyStoreSpi {
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    private static final class Entry {
        /** Null if the key has another password than its store. {@link TlsSelfTest} reports that. */
        private @Nullable Key key;

        private final Certificate[] chain;
        private final Date created;

        Entry(KeyStore store, String alias, char[] password) throws GeneralSecurityException {
            chain = store.getCertificateChain(alias);
            created = store.getCreationDate(alias);
            try {
                key = store.getKey(alias, password);
            } catch (UnrecoverableKeyException e) {
                key = null;
            }
        }
    }

    private DecryptedKeyStore() {}

    /** Copies the entries {@code aliases}, each of which must have a certificate chain. */
    static KeyStore of(KeyStore store, Iterable<String> aliases, char[] password)
            throws GeneralSecurityException, IOException {
        DecryptedKeyStore keys = new DecryptedKeyStore();
        for (String alias : aliases) {
            keys.entries.put(alias, new Entry(store, alias, password));
        }
        KeyStore copy = new KeyStore(keys, store.getProvider(), store.getType()) {};
        copy.load(null, null);
        return copy;
    }

    @Override
    public @Nullable Key engineGetKey(String alias, char[] password) {
        Entry entry = entries.get(alias);
        return entry == null ? null : entry.key;
    }

    @Override
    public Certificate @Nullable [] engineGetCertificateChain(String alias) {
        Entry entry = entries.get(alias);
        return entry == null ? null : entry.chain.clone();
    }

    @Override
    public @Nullable Certificate engineGetCertificate(String alias) {
        Entry entry = entries.get(alias);
        return entry == null ? null : entry.chain[0];
    }

    @Override
    public @Nullable Date engineGetCreationDate(String alias) {
        Entry entry = entries.get(alias);
        return entry == null ? null : entry.created;
    }

    @Override
    public @Nullable String engineGetCertificateAlias(Certificate certificate) {
        return entries.keySet().stream()
                .filter(alias -> certificate.equals(engineGetCertificate(alias)))
                .findFirst()
                .orElse(null);
    }

    @Override
    public Enumeration<String> engineAliases() {
        return Collections.enumeration(entries.keySet());
    }

    @Override
    public boolean engineContainsAlias(String alias) {
        return entries.containsKey(alias);
    }

    @Override
    public int engineSize() {
        return entries.size();
    }

    @Override
    public boolean engineIsKeyEntry(String alias) {
        return entries.containsKey(alias);
    }

    @Override
    public boolean engineIsCertificateEntry(String alias) {
        return false;
    }

    @Override
    public void engineLoad(InputStream stream, char[] password) {}

    @Override
    public void engineStore(OutputStream stream, char[] password) throws IOException {
        throw new IOException("decrypted keys cannot be stored");
    }

    @Override
    public void engineSetKeyEntry(String alias, Key key, char[] password, Certificate[] chain)
            throws KeyStoreException {
        throw readOnly();
    }

    @Override
    public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain) throws KeyStoreException {
        throw readOnly();
    }

    @Override
    public void engineSetCertificateEntry(String alias, Certificate certificate) throws KeyStoreException {
        throw readOnly();
    }

    @Override
    public void engineDeleteEntry(String alias) throws KeyStoreException {
        throw readOnly();
    }

    private static KeyStoreException readOnly() {
        return new KeyStoreException("the key store is read-only");
    }
}
