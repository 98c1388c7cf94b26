package dev.tidings.testkit.contract.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.Announcements;
import dev.tidings.internal.store.Announcements.Announcement;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules for announcements. They tell publishers which data each subscriber reads. */
interface AnnouncementsContract {

    StoreFixture fixture();

    private Announcements announcements() {
        return fixture().store().announcements();
    }

    private static Announcement announcement(String application, String queue, String version) {
        return new Announcement(
                application, queue, "user.created", version, "{\"a\": 1}", Instant.parse("2026-12-23T01:02:03Z"));
    }

    @Test
    default void an_application_replaces_what_it_announced_before() {
        var mails = announcement("urn:mails", "mails.queue", "1.0.0");
        var letters = announcement("urn:letters", "letters.queue", "1.0.0");
        announcements().replace("urn:mails", List.of(mails, announcement("urn:mails", "old.queue", "1.0.0")));
        announcements().replace("urn:letters", List.of(letters));

        var newer = announcement("urn:mails", "mails.queue", "1.1.0");
        announcements().replace("urn:mails", List.of(newer));

        assertThat(announcements().list()).containsExactly(letters, newer);
    }

    @Test
    default void a_retired_queue_has_no_announcements() {
        announcements().replace("urn:mails", List.of(announcement("urn:mails", "mails.queue", "1.0.0")));

        assertThat(announcements().retire("mails.queue")).isTrue();

        assertThat(announcements().list()).isEmpty();
        assertThat(announcements().retire("mails.queue")).isFalse();
    }
}
