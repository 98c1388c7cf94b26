package dev.tidings;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRules;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A cron expression in the syntax of Spring, without {@code W}. Immutable.
 *
 * <p>Spring and cron-utils leave out a daily tick whose time the clock skips, and Spring repeats one whose time the
 * clock shows twice. So Tidings finds the ticks itself.
 */
final class Cron {

    private static final Map<String, String> MACROS = Map.of(
            "@YEARLY", "0 0 0 1 1 *",
            "@ANNUALLY", "0 0 0 1 1 *",
            "@MONTHLY", "0 0 0 1 * *",
            "@WEEKLY", "0 0 0 * * 0",
            "@DAILY", "0 0 0 * * *",
            "@MIDNIGHT", "0 0 0 * * *",
            "@HOURLY", "0 0 * * * *");

    private static final Field SECOND = new Field("second", 0, 59, List.of());
    private static final Field MINUTE = new Field("minute", 0, 59, List.of());
    private static final Field HOUR = new Field("hour", 0, 23, List.of());
    private static final Field DAY = new Field("day of the month", 1, 31, List.of());
    private static final Field MONTH = new Field(
            "month",
            1,
            12,
            List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"));
    private static final Field WEEKDAY =
            new Field("day of the week", 0, 7, List.of("MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN"));

    private static final Pattern RANGE = Pattern.compile("(?:\\*|(\\w+)(?:-(\\w+))?)(?:/(\\d{1,9}))?");
    private static final Pattern LAST_DAY = Pattern.compile("L(?:-(\\d{1,2}))?");
    private static final Pattern NTH_WEEKDAY = Pattern.compile("(\\w+)(?:L|#([1-5]))");

    /** These 28 years have each date on each day of the week. */
    private static final LocalDate ALL_CALENDARS = LocalDate.of(2000, 1, 1);

    private final String text;
    private final BitSet seconds;
    private final BitSet minutes;
    private final BitSet hours;
    private final Predicate<LocalDate> dates;

    /** @throws IllegalArgumentException if the expression is not valid, or has no tick */
    Cron(String expression) {
        this.text = expression.strip().replaceAll("\\s+", " ");
        var upper = text.toUpperCase(Locale.ROOT);
        var fields = MACROS.getOrDefault(upper, upper).split(" ", -1);
        if (fields.length != 6)
            throw new IllegalArgumentException("it needs six fields: second, minute, hour, day of the month, month,"
                    + " day of the week" + (fields.length == 5 ? ". Put 0 for the second in front" : ""));
        this.seconds = SECOND.values(fields[0]);
        this.minutes = MINUTE.values(fields[1]);
        this.hours = HOUR.values(fields[2]);
        var months = MONTH.values(fields[4]);
        this.dates = days(fields[3]).and(weekdays(fields[5])).and(date -> months.get(date.getMonthValue()));
        if (ALL_CALENDARS.datesUntil(ALL_CALENDARS.plusYears(28)).noneMatch(dates))
            throw new IllegalArgumentException("no date fits it, so it has no tick");
    }

    private static Predicate<LocalDate> days(String field) {
        Predicate<LocalDate> any = date -> false;
        for (var part : (field.equals("?") ? "*" : field).split(",", -1)) {
            var last = LAST_DAY.matcher(part);
            if (last.matches()) {
                int before = last.group(1) == null ? 0 : Integer.parseInt(last.group(1));
                any = any.or(date -> date.getDayOfMonth() == date.lengthOfMonth() - before);
            } else {
                var days = DAY.values(part);
                any = any.or(date -> days.get(date.getDayOfMonth()));
            }
        }
        return any;
    }

    private static Predicate<LocalDate> weekdays(String field) {
        Predicate<LocalDate> any = date -> false;
        for (var part : (field.equals("?") ? "*" : field).split(",", -1)) {
            var nth = NTH_WEEKDAY.matcher(part);
            if (nth.matches()) {
                int day = WEEKDAY.number(nth.group(1)) % 7;
                any = any.or(week(nth.group(2)).and(date -> date.getDayOfWeek().getValue() % 7 == day));
            } else {
                // Sunday is 0 and 7. As in Spring, * begins on Monday, and a range from Sunday begins at 0.
                var days = WEEKDAY.values(part.replaceFirst("^\\*", "1-7").replaceFirst("^(SUN|7)-", "0-"));
                if (days.get(0)) days.set(7);
                any = any.or(date -> days.get(date.getDayOfWeek().getValue()));
            }
        }
        return any;
    }

    /** @param number null for the last seven days of the month */
    private static Predicate<LocalDate> week(@Nullable String number) {
        if (number == null) return date -> date.getDayOfMonth() + 7 > date.lengthOfMonth();
        int week = Integer.parseInt(number);
        return date -> Math.ceilDiv(date.getDayOfMonth(), 7) == week;
    }

    /** Searches one period with a constant offset after the other. */
    Instant tickAfter(Instant time, ZoneRules zone) {
        var from = time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        while (true) {
            var tick = firstFrom(localStart(from, zone)).toInstant(zone.getOffset(from));
            if (tick.isBefore(from)) return from; // the clock has just skipped its time
            var change = zone.nextTransition(from);
            if (change == null || tick.isBefore(change.getInstant())) return tick;
            from = change.getInstant();
        }
    }

    /** Includes the times that the clock skips at this moment, and leaves out those that it shows a second time. */
    private LocalDateTime localStart(Instant from, ZoneRules zone) {
        var local = LocalDateTime.ofInstant(from, zone.getOffset(from));
        var change = zone.previousTransition(from.plusSeconds(1));
        if (change == null || hours.cardinality() == 24) return local;
        boolean isAffected = change.getInstant().equals(from) || local.isBefore(change.getDateTimeBefore());
        return isAffected ? change.getDateTimeBefore() : local;
    }

    private LocalDateTime firstFrom(LocalDateTime start) {
        var earliest = start.toLocalTime();
        for (var date = start.toLocalDate(); ; date = date.plusDays(1)) {
            var time = dates.test(date) ? firstFrom(earliest) : null;
            if (time != null) return date.atTime(time);
            earliest = LocalTime.MIDNIGHT;
        }
    }

    private @Nullable LocalTime firstFrom(LocalTime start) {
        for (int hour = hours.nextSetBit(start.getHour()); hour >= 0; hour = hours.nextSetBit(hour + 1)) {
            boolean isFirstHour = hour == start.getHour();
            int minute = minutes.nextSetBit(isFirstHour ? start.getMinute() : 0);
            for (; minute >= 0; minute = minutes.nextSetBit(minute + 1)) {
                int second = seconds.nextSetBit(isFirstHour && minute == start.getMinute() ? start.getSecond() : 0);
                if (second >= 0) return LocalTime.of(hour, minute, second);
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return text;
    }

    /** @param names of the values from 1 on */
    private record Field(String name, int least, int most, List<String> names) {

        BitSet values(String list) {
            var values = new BitSet();
            for (var part : list.split(",", -1)) {
                var range = RANGE.matcher(part);
                if (!range.matches()) throw invalid(part);
                int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
                int first = range.group(1) == null ? least : number(range.group(1));
                boolean isOpen = range.group(1) == null || range.group(3) != null;
                int last = range.group(2) != null ? number(range.group(2)) : isOpen ? most : first;
                if (first > last)
                    throw new IllegalArgumentException("the range " + part + " runs backwards. Write two ranges");
                // */90 looks like "every 90", and would mean "at 0".
                if (step < 1 || step > most - least + 1)
                    throw new IllegalArgumentException(
                            "a step of the " + name + " is 1 to " + (most - least + 1) + ", not " + step);
                for (int value = first; value <= last; value += step) values.set(value);
            }
            return values;
        }

        int number(String value) {
            if (names.contains(value)) return names.indexOf(value) + 1;
            int number = value.matches("\\d{1,9}") ? Integer.parseInt(value) : -1;
            if (number < least || number > most) throw invalid(value);
            return number;
        }

        private IllegalArgumentException invalid(String value) {
            return new IllegalArgumentException("the " + name + " is " + least + " to " + most
                    + (names.isEmpty() ? "" : " or " + names.getFirst() + " to " + names.getLast()) + ", not '" + value
                    + "'");
        }
    }
}
