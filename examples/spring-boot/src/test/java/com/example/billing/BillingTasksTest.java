package com.example.billing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

// snippet: spring-test
@SpringBootTest(properties = {"matriarch.candidate.unguarded=true", "matriarch.candidate.servers="})
class BillingTasksTest {
    @Test
    void relaysTheOutbox(@Autowired BillingTasks tasks, @Autowired Ledger ledger) {
        tasks.relayOutbox();
        assertTrue(ledger.contains("outbox"));
    }
}
// end snippet
