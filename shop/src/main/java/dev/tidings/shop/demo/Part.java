package dev.tidings.shop.demo;

/** Parts of the demo, each with a port. */
public enum Part {
    CONSOLE("console", 3000),
    USERS("user-service", 3001),
    EMAILS("email-service", 3002),
    ORDERS("order-service", 3003),
    INVENTORY("inventory-service", 3004),
    PAYMENTS("payment-service", 3005),
    GATEWAY("payment gateway", 3006),
    SMTP("mail sink", 3025),
    DATABASE("PostgreSQL", 5433),
    BROKER("broker", 5673),
    PROMETHEUS("Prometheus", 3090),
    ALERTMANAGER("Alertmanager", 3093),
    KAFKA("Kafka", 3092),
    KAFKA_CONTROLLER("Kafka's controller", 3091);

    private final String label;
    private final int documentedPort;

    Part(String label, int documentedPort) {
        this.label = label;
        this.documentedPort = documentedPort;
    }

    public String label() {
        return label;
    }

    int documentedPort() {
        return documentedPort;
    }
}
