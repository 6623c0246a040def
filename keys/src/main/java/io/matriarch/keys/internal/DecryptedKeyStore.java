package io.matriarch.keys.internal;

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
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A read-only key store with private keys that are not encrypted in memory. The JDK's PKIX key manager reads the key from its store for
 * every handshake. PKCS #12 would run 10,000 rounds of PBKDF2 each time, which costs more than the handshake itself.
 */
public final class DecryptedKeyStore extends KeyStoreSpi {
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final long createdMillis = System.currentTimeMillis();

    /** {@code key} is null if it has another password than its store. */
    private record Entry(@Nullable Key key, List<? extends Certificate> chain) {}

    private DecryptedKeyStore() {}

    /** Returns a store with one key. */
    static KeyStore of(Key key, List<? extends Certificate> chain) throws GeneralSecurityException, IOException {
        DecryptedKeyStore keys = new DecryptedKeyStore();
        keys.entries.put("key", new Entry(key, chain));
        return keys.open();
    }

    /** Copies the entries {@code aliases}, each of which must have a certificate chain. A key with another password becomes null. */
    public static KeyStore of(KeyStore store, Iterable<String> aliases, char[] password)
            throws GeneralSecurityException, IOException {
        DecryptedKeyStore keys = new DecryptedKeyStore();
        for (String alias : aliases) {
            Key key;
            try {
                key = store.getKey(alias, password);
            } catch (UnrecoverableKeyException e) {
                key = null;
            }
            keys.entries.put(alias, new Entry(key, List.of(store.getCertificateChain(alias))));
        }
        return keys.open();
    }

    private KeyStore open() throws GeneralSecurityException, IOException {
        KeyStore store = new KeyStore(this, null, "decrypted") {};
        store.load(null, null);
        return store;
    }

    @Override
    public @Nullable Key engineGetKey(String alias, char[] password) {
        Entry entry = entries.get(alias);
        return entry == null ? null : entry.key;
    }

    @Override
    public Certificate @Nullable [] engineGetCertificateChain(String alias) {
        Entry entry = entries.get(alias);
        return entry == null ? null : entry.chain.toArray(new Certificate[0]);
    }

    @Override
    public @Nullable Certificate engineGetCertificate(String alias) {
        Entry entry = entries.get(alias);
        return entry == null ? null : entry.chain.get(0);
    }

    @Override
    public @Nullable Date engineGetCreationDate(String alias) {
        return entries.containsKey(alias) ? Date.from(Instant.ofEpochMilli(createdMillis)) : null;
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
