package io.matriarch.console.request;

import io.matriarch.server.http.HttpRequest;
import org.apache.zookeeper.common.PathUtils;

/** Reads and validates the parameters of an API request. */
public final class RequestParameters {
    private RequestParameters() {}

    public static void requirePath(String path) throws ApiException {
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("path: " + e.getMessage());
        }
    }

    public static String parameter(HttpRequest request, String name, String otherwise) {
        String value = request.parameter(name);
        return value == null ? otherwise : value;
    }

    public static int number(HttpRequest request, String name, int otherwise) throws ApiException {
        String text = parameter(request, name, Integer.toString(otherwise));
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw ApiException.badRequest(name + " must be an integer, not '" + text + "'");
        }
    }

    public static int count(HttpRequest request, String name, int otherwise, int max) throws ApiException {
        int count = number(request, name, otherwise);
        if (count < 1 || count > max) {
            throw ApiException.badRequest(name + " must be between 1 and " + max + ", not " + count);
        }
        return count;
    }
}
