package dev.tidings.testkit.memory;

import dev.tidings.internal.store.Announcements;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** The announcements of subscribers, in memory. Guarded by itself. */
final class MemoryAnnouncements implements Announcements {

    private static final Comparator<Announcement> ORDER = Comparator.comparing(Announcement::queue)
            .thenComparing(Announcement::type)
            .thenComparing(Announcement::application);

    private final List<Announcement> all = new ArrayList<>();

    @Override
    public synchronized void replace(String application, Collection<Announcement> announced) {
        all.removeIf(each -> each.application().equals(application));
        all.addAll(announced);
        all.sort(ORDER);
    }

    @Override
    public synchronized List<Announcement> list() {
        return List.copyOf(all);
    }

    @Override
    public synchronized boolean retire(String queue) {
        return all.removeIf(each -> each.queue().equals(queue));
    }
}
