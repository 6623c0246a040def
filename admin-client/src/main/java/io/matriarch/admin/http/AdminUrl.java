package io.matriarch.admin.http;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The admin port of one server.
 *
 * @param selected the address of one of several servers behind the URL's host; null for any address
 */
public record AdminUrl(URI url, @Nullable InetAddress selected) {
    /** Returns one entry for each server behind the host of each URL. */
    public static List<AdminUrl> serversAt(List<URI> urls, Network network) {
        List<AdminUrl> servers = new ArrayList<>();
        for (URI url : urls) {
            network.serversAt(List.of(new AdminUrl(url, null).address()))
                    .forEach(server -> servers.add(new AdminUrl(url, server.selected())));
        }
        return servers;
    }

    Address address() {
        int usual = "https".equalsIgnoreCase(url.getScheme()) ? 443 : 80;
        return new Address(
                Address.unbracketed(String.valueOf(url.getHost())),
                url.getPort() < 0 ? usual : url.getPort(),
                selected);
    }

    @Override
    public String toString() {
        return selected == null ? url.toString() : url + " at " + selected.getHostAddress();
    }
}
