package io.matriarch.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares answers with an OpenAPI file: as much of its schemas as ours use. */
final class OpenApiCheck {
    private final JsonNode description;

    OpenApiCheck(JsonNode description) {
        this.description = description;
    }

    /** A question for each path that answers JSON to GET, with the examples of its parameters. */
    List<String> queries() {
        List<String> queries = new ArrayList<>();
        for (Map.Entry<String, JsonNode> path : description.path("paths").properties()) {
            JsonNode get = path.getValue().path("get");
            if (get.at("/responses/200/content").has("application/json")) {
                String query = path.getKey();
                String separator = "?";
                for (JsonNode parameter : get.path("parameters")) {
                    String name = parameter.path("name").asString();
                    String example = parameter.path("example").asString();
                    if (parameter.path("in").asString().equals("path")) {
                        query = query.replace("{" + name + "}", example);
                    } else if (parameter.has("example")) {
                        query += separator + name + "=" + RunningConsole.encoded(example);
                        separator = "&";
                    }
                }
                queries.add(query);
            }
        }
        return queries;
    }

    /** Lists the differences between {@code answer} and the schema for the path of {@code query}. */
    List<String> problemsOf(String query, String answer) {
        String asked = query.replaceFirst("\\?.*", "");
        for (Map.Entry<String, JsonNode> path : description.path("paths").properties()) {
            if (asked.matches(path.getKey().replaceAll("\\{\\w+}", "[^/]+"))) {
                JsonNode schema = path.getValue()
                        .path(path.getValue().has("get") ? "get" : "post")
                        .at("/responses/200/content/application~1json/schema");
                return problems(asked, schema, new JsonMapper().readTree(answer));
            }
        }
        return List.of(asked + " is not described");
    }

    private List<String> problems(String where, JsonNode schema, JsonNode value) {
        if (schema.has("$ref")) {
            return problems(where, description.at(schema.path("$ref").asString().substring(1)), value);
        } else if (schema.has("anyOf")) {
            List<String> problems = List.of();
            for (JsonNode one : schema.path("anyOf")) {
                problems = problems(where, one, value);
                if (problems.isEmpty()) {
                    return problems;
                }
            }
            return problems;
        } else if (!hasType(schema.path("type"), value)) {
            return List.of(where + " is " + value + " and not " + schema.path("type"));
        }
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < value.size() && value.isArray(); i++) {
            problems.addAll(problems(where + "[" + i + "]", schema.path("items"), value.get(i)));
        }
        if (value.isObject()) {
            schema.path("required").forEach(name -> {
                if (!value.has(name.asString())) {
                    problems.add(where + " has no " + name);
                }
            });
            for (Map.Entry<String, JsonNode> field : value.properties()) {
                JsonNode known = schema.path("properties").path(field.getKey());
                problems.addAll(
                        known.isMissingNode()
                                ? List.of(where + " has " + field.getKey() + ", which is not described")
                                : problems(where + "." + field.getKey(), known, field.getValue()));
            }
        }
        return problems;
    }

    private static boolean hasType(JsonNode type, JsonNode value) {
        if (type.isArray()) {
            return StreamSupport.stream(type.spliterator(), false).anyMatch(one -> hasType(one, value));
        }
        return switch (type.asString()) {
            case "string" -> value.isString();
            case "integer" -> value.isIntegralNumber();
            case "number" -> value.isNumber();
            case "boolean" -> value.isBoolean();
            case "array" -> value.isArray();
            case "object" -> value.isObject();
            case "null" -> value.isNull();
            default -> false;
        };
    }
}
