package io.matriarch.server.admin;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.tls.MemberCertificates;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs four-letter words for the built-in console of another member, which has no certificate for the client port. A member already has
 * all data and sessions. Its console decides what each user may see.
 */
final class MemberWords {
    static final String PATH = "/member/word";

    /** The words that the console sends. None changes the server. */
    private static final Set<String> WORDS =
            Set.of("busy", "conf", "cons", "dump", "isro", "jrnl", "mntr", "peer", "srvr", "wchc");

    private MemberWords() {}

    static CompletableFuture<HttpAnswer> answer(
            HttpRequest request, @Nullable AskedServer server, @Nullable MemberCertificates members) {
        String word = request.parameter("name");
        if (members == null) {
            return done(
                    403, "this route needs HTTPS and matriarch.quorum.membersOnly=true, without required quorum SASL");
        } else if (server == null) {
            return done(503, "this server is starting");
        } else if (word == null || !WORDS.contains(word)) {
            return done(400, "name must be a four-letter word that the console uses, such as srvr");
        }
        return Command.ask(server, MemberWords::hosts)
                .thenApplyAsync(hosts -> members.isMember(request.certificates(), hosts), BlockingWork.THREADS)
                .thenCompose(isMember -> isMember
                        ? run(server, word)
                        : done(403, "this route needs a member's certificate, and admin.needClientAuth=true"));
    }

    private static List<String> hosts(AskedServer.Now now) {
        PeerStatus status = now.status();
        return status == null
                ? List.of()
                : status.configuration().members().values().stream()
                        .flatMap(member -> member.addresses().stream())
                        .map(address -> address.host())
                        .toList();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the caller waits for the inner future
    private static CompletableFuture<HttpAnswer> run(AskedServer server, String word) {
        return Command.ask(server, now -> now.answerWord(word))
                .thenCompose(response -> response)
                .thenApply(text -> HttpAnswer.text(200, text));
    }

    private static CompletableFuture<HttpAnswer> done(int status, String reason) {
        return CompletableFuture.completedFuture(HttpAnswer.text(status, reason + "\n"));
    }
}
