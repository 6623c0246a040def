package org.apache.zookeeper.cli;

import org.apache.commons.cli.ParseException;

/** Replaces ZooKeeper's class of the same name, which reports invalid arguments of a zkCli command. */
public class CliParseException extends CliException {
    private static final long serialVersionUID = 1L;

    /** Compat: zkCli prints the class name of the cause, so the message omits the package to which the build moves Commons CLI. */
    public CliParseException(ParseException cause) {
        super(cause.toString().replaceFirst("^io\\.matriarch\\.shaded\\.", ""), cause);
    }

    public CliParseException(String message) {
        super(message);
    }
}
