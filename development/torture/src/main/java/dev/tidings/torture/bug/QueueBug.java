package dev.tidings.torture.bug;

import dev.tidings.torture.fault.Faults;
import dev.tidings.torture.world.Transport;
import java.util.List;

/** Defects in the SQL functions of the queues in PostgreSQL. */
enum QueueBug implements SeededBug {
    UNSETTLED_NOT_RETURNED("unsettled messages of an ended session do not return", "H19", "lost-delivery") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.queues("unsubscribe", "from unsettled u", "from unsettled u where false");
        }
    },
    RETURNED_COME_LAST("returned messages come after new ones", "H23", "lost-delivery") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.queues("take", "order by r.id", "and mark_of(of_queue, false) = first order by r.id");
        }
    },
    EXCLUSIVE_IGNORED("an exclusive consumer does not exclude others", "H23", "") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.queues("is_active", "(e.is_exclusive or c.is_exclusive)", "false");
        }
    };

    private final String what;
    private final String hazard;
    private final String faults;

    QueueBug(String what, String hazard, String faults) {
        this.what = what;
        this.hazard = hazard;
        this.faults = faults;
    }

    @Override
    public Transport transport() {
        return Transport.POSTGRES;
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
