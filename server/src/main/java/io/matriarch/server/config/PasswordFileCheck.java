package io.matriarch.server.config;

import java.io.File;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Warns about text in a password file that is probably not meant as part of the password. Compat: such text is not removed, because
 * ZooKeeper removes only the final line break, and a store can have any password.
 */
final class PasswordFileCheck {
    private PasswordFileCheck() {}

    static void check(Settings settings, Settings.Given given) {
        File file = new File(PathSyntax.asFileName(given.value()));
        if (!file.isFile()) {
            return; // a pipe can be read only once
        }
        try {
            String password = KeyStoreFile.readPassword(file.toPath());
            boolean isStripped = given.key().equals(AdminKeys.CONSOLE_PASSWORD_PATH.name());
            String doubt = doubtAbout(isStripped ? password.stripTrailing() : password, isStripped);
            if (doubt != null) {
                settings.warnings().add(given.subject() + doubt + "; the file must contain only the password");
            }
        } catch (IOException e) {
            // The reader of the password reports this, if the file is needed.
        }
    }

    private static @Nullable String doubtAbout(String password, boolean isStripped) {
        List<String> lines = List.of(password.split("\r?\n", -1));
        for (int i = 0; i < lines.size(); i++) {
            if (TrailingComment.isIn(lines.get(i))) {
                return "line " + (i + 1)
                        + " of the file seems to have a comment, which is read as part of the password";
            }
        }
        if (isStripped) {
            return null;
        } else if (lines.size() > 1) {
            return "line 2 of the file is read as part of the password, even if one of the lines is blank";
        }
        return password.equals(password.strip())
                ? null
                : "line 1 of the file starts or ends with whitespace, which is read as part of the password";
    }
}
