package io.matriarch.server.tls;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.server.config.KeyStoreFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A certification authority of a test that can take certificates back, and says so over HTTP on the loopback. */
final class Authority implements AutoCloseable {
    private final TestIdentity ca = TestIdentity.root("authority");
    private final Path dir;
    private final HttpServer http;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<X509Certificate> revoked = new CopyOnWriteArrayList<>();
    private final CountDownLatch isOver = new CountDownLatch(1);
    private volatile byte[] list = new byte[0];

    /** Where a certificate says that one may ask about it. */
    enum Place {
        NONE,
        LIST,
        RESPONDER,
        /** Takes the question for its list and never answers. */
        SILENT
    }

    Authority(Path dir) throws IOException {
        this.dir = dir;
        this.http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/" + Place.LIST, exchange -> answer(exchange, list));
        http.createContext("/" + Place.RESPONDER, exchange -> answer(exchange, status(exchange)));
        http.createContext("/" + Place.SILENT, this::stayMute);
        http.setExecutor(threads);
        http.start();
    }

    /** A key with a certificate of this authority. */
    KeyStoreFile issue(String name, Place place) {
        List<Extension> extensions = new ArrayList<>(List.of(Extension.alternativeNames("dns:localhost")));
        String url = "http://127.0.0.1:" + http.getAddress().getPort() + "/" + place;
        if (place != Place.NONE) {
            extensions.add(
                    place == Place.RESPONDER ? Extension.ocspResponder(url) : Extension.crlDistributionPoint(url));
        }
        KeyStores.writeKeyStore(key(name).location(), ca.issue(name, 30, extensions.toArray(Extension[]::new)), ca);
        return key(name);
    }

    /** What was issued before. */
    KeyStoreFile key(String name) {
        return Certificates.pkcs12(dir.resolve(name + ".p12"));
    }

    /** A store that trusts this authority and these certificates. */
    KeyStoreFile trusted(KeyStoreFile... others) throws GeneralSecurityException, IOException {
        List<X509Certificate> trusted = new ArrayList<>(List.of(ca.certificate()));
        for (KeyStoreFile other : others) {
            trusted.add(chain(other).get(0));
        }
        Path file = dir.resolve("trust-" + others.length + ".p12");
        return Certificates.pkcs12(KeyStores.writeTrustStore(file, trusted.toArray(X509Certificate[]::new)));
    }

    /** The certificates that a server with this key shows. */
    static List<X509Certificate> chain(KeyStoreFile key) throws GeneralSecurityException, IOException {
        KeyStore keys = StoreContent.load(key, false);
        List<X509Certificate> chain = new ArrayList<>();
        for (Certificate each : keys.getCertificateChain(keys.aliases().nextElement())) {
            chain.add((X509Certificate) each);
        }
        return chain;
    }

    /** Takes certificates back, before anybody asks: who asks caches the list. */
    void revoke(String... names) throws GeneralSecurityException, IOException {
        for (String name : names) {
            revoked.add(chain(key(name)).get(0));
        }
        list = ca.revocationList(revoked);
    }

    @Override
    public void close() {
        isOver.countDown();
        http.stop(0);
        threads.shutdownNow();
    }

    private static void answer(HttpExchange exchange, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private void stayMute(HttpExchange exchange) {
        try (exchange) {
            isOver.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private byte[] status(HttpExchange exchange) throws IOException {
        byte[] question;
        if (exchange.getRequestMethod().equals("GET")) {
            String text = exchange.getRequestURI()
                    .getRawPath()
                    .substring(Place.RESPONDER.name().length() + 2);
            question = Base64.getDecoder().decode(URLDecoder.decode(text, StandardCharsets.US_ASCII));
        } else {
            question = exchange.getRequestBody().readAllBytes();
        }
        return ca.ocspResponse(question, revoked);
    }
}
