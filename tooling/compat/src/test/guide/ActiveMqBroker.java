package app;

import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.command.ActiveMQQueue;

/** An ActiveMQ broker at the address in the argument, with a producer for the queue {@code orders}. */
public final class ActiveMqBroker {
    public static void main(String[] arguments) throws Exception {
        String url = "tcp://" + arguments[0];
        BrokerService broker = BrokerFactory.createBroker("broker:(" + url + ")?persistent=false&useJmx=false");
        broker.start();
        ActiveMQQueue queue = new ActiveMQQueue("orders");
        Session session = new ActiveMQConnectionFactory(url).createConnection().createSession(false, Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer = session.createProducer(queue);
        Producer.run(
                message -> producer.send(session.createTextMessage(message)),
                () -> broker.getDestination(queue).getDestinationStatistics().getMessages().getCount());
    }
}
