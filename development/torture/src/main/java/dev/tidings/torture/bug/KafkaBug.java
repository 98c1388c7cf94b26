package dev.tidings.torture.bug;

import static dev.tidings.torture.bug.MethodReplacement.method;

import dev.tidings.spi.Broker;
import dev.tidings.torture.fault.Faults;
import dev.tidings.torture.world.Transport;
import java.util.List;
import java.util.UUID;

/** Defects of the adapter for Kafka. Each wraps a method of its port. */
enum KafkaBug implements SeededBug {
    COMMIT_PAST_UNSETTLED("the committed offset passes unsettled records", "H10", "kill-busy-consumer") {
        @Override
        public DefectPatch planting() {
            return DeliveryBug.ACK_BEFORE_COMMIT.planting();
        }
    },
    RESUME_AT_MARK("a new owner begins at the mark, not at the offset", "H19", "kill-busy-consumer") {
        @Override
        public DefectPatch planting() {
            return DeliveryBug.receivers(receiver -> delivery -> {
                if (delivery.redelivered()) delivery.ack();
                else receiver.accept(delivery);
            });
        }
    },
    KEY_IGNORED("the subject does not choose the partition", "H23", "kill-busy-consumer") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.broker(method(
                    Broker.class,
                    "publish",
                    (arguments, right) -> arguments.length == 1
                            ? right.call(arguments)
                            : right.call(arguments[0], UUID.randomUUID().toString(), arguments[2])));
        }
    },
    BUFFERED_IS_CONFIRMED("a record is confirmed before Kafka's answer", "H1", "cut-off-producer") {
        @Override
        public DefectPatch planting() {
            return PublishBug.CONFIRM_NOT_AWAITED.planting();
        }
    },
    EXPIRED_IS_CONFIRMED("a record that the producer gave up counts as confirmed", "H9", "cut-off-producer") {
        @Override
        public DefectPatch planting() {
            return PublishBug.UNKNOWN_IS_CONFIRMED.planting();
        }
    };

    private final String what;
    private final String hazard;
    private final String faults;

    KafkaBug(String what, String hazard, String faults) {
        this.what = what;
        this.hazard = hazard;
        this.faults = faults;
    }

    @Override
    public Transport transport() {
        return Transport.KAFKA;
    }

    @Override
    public String what() {
        return what;
    }

    @Override
    public String hazard() {
        return hazard;
    }

    @Override
    public List<String> faults() {
        return Faults.words(faults);
    }
}
