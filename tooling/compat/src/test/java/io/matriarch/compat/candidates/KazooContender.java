package io.matriarch.compat.candidates;

import io.matriarch.compat.Kazoo;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.proxy.ClientProxy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;

/** kazoo's Election, in a Python process: {@code kazoo_contender.py}. */
final class KazooContender implements Contender {
    private final String name;
    private final ClientProxy cable;
    private final Witness witness;
    private final ChildProcess process;
    private final PrintWriter commands;

    KazooContender(String name, ClientProxy cable, String path, Witness witness) throws IOException {
        this.name = name;
        this.cable = cable;
        this.witness = witness;
        process = Kazoo.script(
                        "kazoo_contender.py",
                        cable.connectString(),
                        path,
                        name,
                        Integer.toString(MixedCandidatesMatrix.SESSION_TIMEOUT_MILLIS))
                .start();
        commands = new PrintWriter(process.input(), true);
        Thread reader = new Thread(this::read, name);
        reader.setDaemon(true);
        reader.start();
    }

    private void read() {
        try (BufferedReader lines = process.reader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // It goes on only once this is answered, so that what is seen here is in order with what others do.
                if (line.equals("begins")) {
                    witness.begins(name);
                    commands.println("seen");
                } else if (line.equals("ceases")) {
                    witness.ceases(name);
                    commands.println("seen");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ClientProxy cable() {
        return cable;
    }

    @Override
    public void resign() {
        commands.println("resign");
    }

    @Override
    public void leave() {
        process.close();
        witness.ceases(name);
        cable.close();
    }
}
