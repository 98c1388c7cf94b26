package dev.tidings.operations.contract;

import dev.tidings.internal.store.Announcements;
import dev.tidings.internal.store.Announcements.Announcement;
import java.util.List;

/** Announcements of release 9e1fd961. Its instances do not renew them, so nobody can tell whether they still run. */
public final class EarlierRelease {

    private EarlierRelease() {}

    /** Returns whether that release made the announcement, and its application has since announced with a later one. */
    public static boolean hasSuccessor(Announcement announcement, List<Announcement> all) {
        return all.stream().anyMatch(other -> other.application().startsWith(announcement.application() + " "));
    }

    /** @return false if that release has not announced the queue */
    static boolean retire(Announcements announcements, String queue) {
        var all = announcements.list();
        var applications = all.stream()
                .filter(each -> each.queue().equals(queue))
                .map(Announcement::application)
                .filter(application -> !application.contains(" "))
                .distinct()
                .toList();
        for (var application : applications)
            announcements.replace(
                    application,
                    all.stream()
                            .filter(each -> each.application().equals(application)
                                    && !each.queue().equals(queue))
                            .toList());
        return !applications.isEmpty();
    }
}
