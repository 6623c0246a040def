package io.matriarch.supervisor.elect;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Consumer;

/** Passes the signals that control a service on to {@code elect}'s command. SIGTERM and SIGINT stop {@code elect} instead. */
final class SignalForwarding {
    /** SIGQUIT is missing because the JVM reserves it. */
    private static final List<String> FORWARDED = List.of("HUP", "USR1", "USR2", "WINCH", "ALRM");

    private SignalForwarding() {}

    /** Sends each signal's name to {@code target}. A SIGHUP from a closed terminal goes to {@code output} instead. */
    static void start(Consumer<String> target, ElectOutput output) {
        boolean hadTerminal = hasTerminal();
        for (String name : FORWARDED) {
            try {
                handle(name, () -> {
                    if (name.equals("HUP") && hadTerminal && !hasTerminal()) {
                        output.terminalClosed();
                    } else {
                        target.accept(name);
                    }
                });
            } catch (ReflectiveOperationException e) {
                output.error("cannot forward SIG" + name + " to COMMAND: " + (e.getCause() == null ? e : e.getCause()));
            }
        }
    }

    /** Uses the module jdk.unsupported by reflection, because a direct reference causes a compiler warning that cannot be suppressed. */
    private static void handle(String name, Runnable action) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        InvocationHandler calls = (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(action, arguments);
            }
            action.run();
            return null;
        };
        signal.getMethod("handle", signal, handler)
                .invoke(
                        null,
                        signal.getConstructor(String.class).newInstance(name),
                        Proxy.newProxyInstance(
                                SignalForwarding.class.getClassLoader(), new Class<?>[] {handler}, calls));
    }

    private static boolean hasTerminal() {
        try {
            new FileInputStream("/dev/tty").close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
