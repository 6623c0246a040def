package io.matriarch.kubernetes;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import io.kubernetes.client.openapi.JSON;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.Yaml;

/** The objects of a YAML file for Kubernetes. */
record Manifest(List<JsonObject> objects) {
    static Manifest parse(String yaml) {
        return new Manifest(StreamSupport.stream(new Yaml().loadAll(yaml).spliterator(), false)
                .filter(document -> document != null)
                .map(document -> new Gson().toJsonTree(document).getAsJsonObject())
                .toList());
    }

    /** The only object of this kind, for instance {@code StatefulSet}. */
    JsonObject only(String kind) {
        List<JsonObject> found = all(kind);
        if (found.size() != 1) {
            throw new AssertionError(found.size() + " objects are a " + kind);
        }
        return found.get(0);
    }

    List<JsonObject> all(String kind) {
        return objects.stream()
                .filter(object -> object.get("kind").getAsString().equals(kind))
                .toList();
    }

    /** What Kubernetes' own models refuse: fields that they do not know, values of a wrong type, and what must be there. */
    List<String> faults() throws ReflectiveOperationException {
        List<String> faults = new ArrayList<>();
        for (JsonObject object : objects) {
            Class<?> model = model(object);
            try {
                model.getMethod("validateJsonElement", JsonElement.class).invoke(null, object);
                Object _ = JSON.getGson().fromJson(object, model);
            } catch (InvocationTargetException e) {
                faults.add(model.getSimpleName() + ": " + e.getCause().getMessage());
            } catch (JsonParseException e) {
                faults.add(model.getSimpleName() + ": " + e.getMessage());
            }
        }
        return faults;
    }

    /** {@code apps/v1} and {@code StatefulSet} are V1StatefulSet. */
    private static Class<?> model(JsonObject object) throws ClassNotFoundException {
        String version = object.get("apiVersion").getAsString().replaceFirst(".*/", "");
        return Class.forName("io.kubernetes.client.openapi.models."
                + version.substring(0, 1).toUpperCase(Locale.ROOT) + version.substring(1)
                + object.get("kind").getAsString());
    }
}
