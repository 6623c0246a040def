package io.matriarch.cli.shell;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Parses an option with an optional duration. The next argument is consumed only if it starts with a number. Compat: zkCli's {@code
 * -waitforconnection} takes no value and may be followed by a command.
 */
final class OptionalMillis implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface uses Stack
    public boolean preprocess(Stack<String> args, CommandSpec command, ArgSpec option, Map<String, Object> info) {
        boolean isAttached = "=".equals(info.get("separator"));
        boolean isNumber = !args.isEmpty() && args.peek().matches("[-+.]?[0-9].*");
        if (isAttached || isNumber) {
            return false;
        }
        option.setValue(Integer.valueOf(((OptionSpec) option).fallbackValue()));
        return true;
    }
}
