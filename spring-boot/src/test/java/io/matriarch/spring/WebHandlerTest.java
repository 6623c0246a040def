package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.Leadership;
import io.matriarch.junit.VerifyTier;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.stereotype.Controller;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.servlet.mvc.HttpRequestHandlerAdapter;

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
    void handlerThatDidNotDoItsWork_respondsWith503() throws Exception {
        Candidacy rival = rival(path);
        ConfigurableApplicationContext context = run(application(Endpoints.class, Guarded.class));
        MockMvc server = MockMvcBuilders.standaloneSetup(context.getBean(Endpoints.class))
                .build();
        assertThat(post(server, "/work")).isEqualTo(503);
        assertThat(post(server, "/indirect")).as("the method permits skipping").isEqualTo(200);
        rival.close();
        awaitLeadership(context.getBean(Candidacy.class));
        assertThat(post(server, "/work")).isEqualTo(200);
        assertThat(post(server, "/partial")).isEqualTo(503);
    }

    static class Service {
        @LeaderOnly(returnIfSkipped = true)
        public void handleMessage() {}
    }

    static class PlainHandler implements HttpRequestHandler {
        @LeaderOnly
        @Override
        public void handleRequest(HttpServletRequest request, HttpServletResponse response) {}
    }

    @Test
    void nameOfAHandlerMethod_countsOnlyWithAFrameworkInterface() throws Exception {
        rival(path);
        ConfigurableApplicationContext context = run(application(Service.class, PlainHandler.class));
        dispatch((request, response) -> context.getBean(Service.class).handleMessage());
        assertThatThrownBy(() -> dispatch(context.getBean(HttpRequestHandler.class)))
                .hasMessageContaining("503");
    }

    private static void dispatch(HttpRequestHandler handler) throws Exception {
        new HttpRequestHandlerAdapter().handle(new MockHttpServletRequest(), new MockHttpServletResponse(), handler);
    }

    interface OrderListener extends MessageListener<String, String> {}

    static class GenericListener implements OrderListener {
        @Override
        public void onMessage(ConsumerRecord<String, String> order) {}

        public void onMessage(String order) {}
    }

    @Test
    void inheritedGenericInterface_makesAHandler_butNotOfAnOverload() throws Exception {
        Class<?> type = GenericListener.class;
        assertThat(Dispatcher.declaredBy(type, type.getMethod("onMessage", ConsumerRecord.class)))
                .contains(Dispatcher.KAFKA);
        assertThat(Dispatcher.declaredBy(type, type.getMethod("onMessage", String.class)))
                .isEmpty();
    }
}
