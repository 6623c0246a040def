package io.matriarch.compat.login;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Every way to prove who one is, right and wrong, and what one may do then; each step is a client of its own. */
final class LoginScript {
    private static final int ALL = 31;
    private static final int READ = 1;

    private final Map<String, Exchange> steps = new LinkedHashMap<>();

    /** What a client does, and what it hears. */
    @FunctionalInterface
    interface Exchange {
        String run(LoginConnection client) throws Exception;
    }

    private LoginScript() {}

    LoginScript step(String name, Exchange exchange) {
        steps.put(name, exchange);
        return this;
    }

    /** The outcomes, each as {@code name -> outcome}. */
    List<String> play(InetSocketAddress server) throws Exception {
        List<String> transcript = new ArrayList<>();
        for (Map.Entry<String, Exchange> step : steps.entrySet()) {
            try (LoginConnection client = new LoginConnection(server)) {
                transcript.add(step.getKey() + " -> " + step.getValue().run(client));
            }
        }
        return transcript;
    }

    /** The steps that came to something else. */
    static List<String> differences(List<String> apaches, List<String> matriarch) {
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < Math.max(apaches.size(), matriarch.size()); i++) {
            if (!apaches.get(i).equals(matriarch.get(i))) {
                differences.add("Apache: " + apaches.get(i) + "\n  ours: " + matriarch.get(i));
            }
        }
        return differences;
    }

    /** For a server that knows {@link Passwords}, or none. */
    static LoginScript ofPasswords() {
        LoginScript script = new LoginScript();
        script.logins();
        script.tokens();
        script.packets();
        script.withoutAny();
        script.accessLists();
        return script;
    }

    static LoginScript empty() {
        return new LoginScript();
    }

    private void logins() {
        for (String user : List.of("ann", "bob", "root", "nobody")) {
            step("login of " + user, c -> c.login(Passwords.client(user)) + whoIs(c));
        }
        step("a wrong password", c -> c.login(Passwords.client("ann", "wrong", "ann")) + whoIs(c));
        step("ann wants to be bob", c -> c.login(Passwords.client("ann", "secret of ann", "bob")) + whoIs(c));
        step("super by the file", c -> c.login(Passwords.client("super", "old secret", "super")) + whoIs(c));
        step("super by the setting", c -> c.login(Passwords.client("super")) + whoIs(c));
        step(
                "two logins, one after the other",
                c -> c.login(Passwords.client("ann")) + ", then " + c.login(Passwords.client("bob")) + whoIs(c));
    }

    private void tokens() {
        step("no token at all", c -> c.token(null) + whoIs(c));
        step("a first token where none belongs", c -> c.token("hello") + whoIs(c));
        step("nonsense for an answer", c -> c.token("") + ", then " + c.token("username=\"ann\"") + whoIs(c));
        step("a request between two tokens", c -> c.token("") + whoIs(c));
    }

    private void packets() {
        step("digest", c -> c.auth("digest", "pat:test") + whoIs(c));
        step("digest without a word", c -> c.auth("digest", null) + whoIs(c));
        step("ip", c -> c.auth("ip", "") + whoIs(c));
        for (String scheme : List.of("sasl", "x509", "world", "auth", "super", "nobody")) {
            step("an auth packet for " + scheme, c -> c.auth(scheme, "x") + whoIs(c));
        }
        for (String name : List.of("", "east", "west")) {
            step("the ensemble '" + name + "'", c -> c.auth("ensemble", name) + whoIs(c));
        }
        step("digest and SASL", c -> c.auth("digest", "pat:test") + " " + c.login(Passwords.client("ann")) + whoIs(c));
    }

    private void withoutAny() {
        step("a read", c -> c.ask(new Request.Exists("/", false)));
        step("a ping", c -> c.ask(new Request.Ping()));
        step("the end of a session", c -> c.ask(new Request.CloseSession()));
        step(
                "a write, and a read behind it",
                c -> c.ask(
                        create("/first", List.of(new Acl(ALL, new Id("world", "anyone")))),
                        new Request.Exists("/first", false)));
    }

    private void accessLists() {
        for (String id : List.of("", "ann", "ann@HERE", "ann/host@HERE", "a@b@c", "a/b/c@HERE", "a@b/c", "anybody")) {
            accessList(new Id("sasl", id));
        }
        accessList(new Id("digest", "pat:n0tTheRightHash="));
        accessList(new Id("x509", "CN=max"));
        accessList(new Id("ensemble", "east"));
        accessList(new Id("super", ""));
        step(
                "a znode of ann",
                c -> c.login(Passwords.client("ann"))
                        + ", then " + c.ask(create("/ann", List.of(new Acl(ALL, new Id("auth", "")))))
                        + ", then " + c.ask(new Request.GetAcl("/ann")));
        step(
                "a znode for anybody",
                c -> c.login(Passwords.client("ann")) + ", then "
                        + c.ask(create("/anybody", List.of(new Acl(READ, new Id("sasl", "anybody"))))));
        for (String user : List.of("ann", "bob", "root", "super")) {
            step(
                    "what " + user + " may read",
                    c -> c.login(Passwords.client(user))
                            + ", then " + c.ask(new Request.GetChildren("/ann", false, false))
                            + ", then " + c.ask(new Request.GetChildren("/anybody", false, false)));
        }
        step(
                "what somebody may read",
                c -> c.ask(new Request.GetChildren("/ann", false, false)) + ", then "
                        + c.ask(new Request.GetChildren("/anybody", false, false)));
    }

    private void accessList(Id id) {
        String path = "/of-" + id.scheme() + "-" + id.id().replace('/', '-');
        step(
                "an access list of " + id,
                c -> c.login(Passwords.client("bob"))
                        + ", then "
                        + c.ask(create(path, List.of(new Acl(ALL, id), new Acl(READ, new Id("world", "anyone")))))
                        + ", then " + c.ask(new Request.GetAcl(path)));
    }

    static Request.Create create(String path, List<Acl> acl) {
        return new Request.Create(OpCode.CREATE, path, Bytes.EMPTY, acl, 0, Request.Create.NO_TTL);
    }

    static String whoIs(LoginConnection client) throws Exception {
        return "; who am I: " + client.ask(new Request.WhoAmI());
    }
}
