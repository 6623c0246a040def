package io.matriarch.cli.shell;

/** The rules that {@code matriarch help shell} prints after its examples. */
final class ShellHelp {
    static final String RULES = """

            Quoting:
              Spaces and tabs separate arguments. Nothing is expanded, so @, $ and ! are data.
              Arguments on the command line are not unquoted again.

              Typed            Stored       Rule
              {"isr": [3, 1]}  as typed     A JSON object or array needs no quotes.
              'a "b" \\\\'       a "b" \\\\     Single quotes keep everything between them.
              a\\ b             a b          A backslash escapes a space, tab, quote or backslash.
              key="v"          as typed     A word that mixes quoted and bare text is literal.
              \\\\host\\share     as typed     So is a word with a backslash before another character.
              key="a b"        key=a b      With a space, such a word is unquoted with a warning.
              "\\\\host\\share"   \\host\\share  Removing only some backslashes causes a warning too.
              'it''s'          its          Quoted parts are joined with a warning. Write 'it'\\''s'.

              An unclosed quote, an extra argument, invalid UTF-8 and U+FFFD are errors.
              Use set -b and get -b for binary data.
              A flag can have a value, as in create -e=true /a, unless it could be the data of create.
              The TTL of create -t takes a unit or milliseconds.

            Terminals and scripts:
              The history is in $XDG_STATE_HOME/matriarch/shell_history, by default in ~/.local/state.
              It omits addauth commands and lines that start with a space.
              In a terminal, control characters in data are escaped, for example as \\x1b.
              Script lines end with LF or CRLF, or all with CR. Any other CR is an error.
              --wait without a value waits 60s. If no session can be opened, the exit code is 1.
              With --json, errors go to standard error with the fields "error" and "message". Zxids and
              session ids are hexadecimal strings, and data that is not UTF-8 is in the field "base64".

            export:
              Only its owner can read the file, because it holds data and password hashes.
              The export fails at a znode that you cannot read. A failed export leaves no file.
              Ephemeral znodes, /zookeeper, stat fields and sequence counters are not saved.
              Containers and TTL znodes become persistent, because servers do not reveal these types.
              Without the ADMIN permission, digest hashes are hidden, and the file needs import -a.

            import:
              The import continues after a lost connection, but is not atomic. If it fails, run it again.
              Existing znodes that you cannot read stay and count as unreadable. With -o, they are errors.
              A restricted ACL gets a temporary entry for your users, or else your IP address, and the
              marker ip:0.0.0.0/32. Both are removed at the end, or by the next import or restore.
              Sequence counters advance past the imported names if that takes at most 10,000 steps.
              Otherwise the import creates the znodes and exits with 1. -s removes that limit.
              -S advances no counter. Use it if the numbers are IDs.
              Data beyond 8 MB is kept in a private temporary file.

              The file has one znode on each line, with parents before their children:
                {"format":"matriarch-subtree","version":1,"root":"/app","znodes":[
                {"path":"/app","data":null,"acl":[{"scheme":"world","id":"anyone","perms":"cdrwa"}]}
                ]}
              Each znode has "data" (UTF-8 text, or null) or "base64".
              "container":true or "ttlMillis" sets its type. Unknown fields are errors.

            Large subtrees:
              With matriarch.keeper.enabled on the servers, ls -R reads up to 100,000 znodes in one
              request, and deleteall deletes up to 12,000 in one transaction. Their paths must fit into
              about 2 MB by default. The shell uses standard requests for a larger, changing or partly
              unreadable subtree, for ls -R -w, and for a leaf without the DELETE permission.
              The output, the exit codes and the required permissions are the same.

              With standard requests, deleteall is not atomic, and -b limits the size of its transactions.
              It prints its progress to standard error. An unreadable znode can stop it midway.
              It reads about 128 KB of names at a time. ZooKeeper sends all children, up to 64 MB.
              It deletes the leaves of a very wide znode unread, so their own ACLs do not matter.
              If clients refill a znode three times, it removes that znode's CREATE permission and warns.
              It restores the ACL if it fails, but not if it is killed.
              If you lack the ADMIN permission, or the producer bypasses ACLs, it fails after 100
              attempts. Stop the producer and run it again.

              du counts the bytes of names and data. ~ marks an estimate: du extrapolates a very wide
              znode from its first children, and counts an unreadable subtree as one znode.\
            """;

    private ShellHelp() {}
}
