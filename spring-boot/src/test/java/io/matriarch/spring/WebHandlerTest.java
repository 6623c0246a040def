package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.Leadership;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.stereotype.Controller;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseBody;

/** Tests the status of requests that reach a guarded method through Spring MVC. */
@VerifyTier
class WebHandlerTest extends ApplicationFixture {
    @ResponseBody
    @Controller
    static class Endpoints {
        @Autowired
        Guarded guarded;

        @Autowired
        Candidacy candidacy;

        @LeaderOnly
        @PostMapping("/work")
        public void work() {}

        @PostMapping("/indirect")
        public void indirect() {
            guarded.run(() -> {});
        }

        @LeaderOnly
        @PostMapping("/partial")
        public void partial() {
            candidacy.resign(Duration.ZERO);
            Leadership held = CurrentLeadership.get();
            while (held.isCurrent()) {
                Thread.onSpinWait();
            }
            guarded.run(() -> {});
        }
    }

    private static int post(MockMvc server, String uri) throws Exception {
        // The builders of requests are not binary compatible between Spring 6 and 7.
        return server.perform(servlets -> new MockHttpServletRequest(servlets, "POST", uri))
                .andReturn()
                .getResponse()
                .getStatus();
    }

    @Test
    void skippedWork_isNeverASilentSuccess() throws Exception {
        Candidacy rival = rival(path);
        ConfigurableApplicationContext context = run(application(Endpoints.class, Guarded.class));
        MockMvc server = MockMvcBuilders.standaloneSetup(context.getBean(Endpoints.class))
                .build();
        assertThat(post(server, "/work")).isEqualTo(503);
        context.getBean(Endpoints.class).work(); // a direct call is skipped
        assertThat(post(server, "/indirect")).isEqualTo(200);
        assertThat(warnings()).singleElement().asString().contains("Guarded.run()", "request");
        rival.close();
        awaitLeadership(context.getBean(Candidacy.class));
        assertThat(post(server, "/work")).isEqualTo(200);
        assertThat(post(server, "/partial")).isEqualTo(503);
    }
}
