package dev.tidings.operations.event;

import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.inspection.EventInspection.OpenAppend;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The projections of one service.
 *
 * @param holdUp the open transaction for which the projections have waited unusually long; null if there is none
 */
public record ProjectionReport(
        List<Projection> projections, @Nullable OpenAppend holdUp) {

    /** The count of parked streams stops here. */
    public static final int BOUND = 10_000;

    /** Shorter waits are normal. */
    private static final Duration LONG = Duration.ofSeconds(5);

    private static final int FIRST_PARKED = 10;

    /** The lag comes from the function that the doctor and the metrics use, so that all agree. */
    private static final String PROJECTIONS = """
        select p.name, p.family, p.is_live, p.is_halted, (select max(e.position) from {schema}.event e) as newest, b.waited,
               array(select o.owner from {schema}.event_projector o
                      where o.projection = p.name and o.expires_at > clock_timestamp() order by o.owner) as runners,
               coalesce((select d.types from {schema}.event_definition d
                          where d.projection = p.name order by d.number desc limit 1), '{}') as types,
               (select count(*) from (select from {schema}.event_parked k where k.projection = p.name limit ?) k) as parked
          from (select name, min(family) as family, bool_or(is_live) as is_live,
                       coalesce(bool_or(halts_until > clock_timestamp()), false) as is_halted
                  from {schema}.event_projection where not is_retired group by name) p
          left join {schema}.event_backlogs(1000) b on b.name = p.name
         order by p.family, p.name""";

    private static final String SHARDS = """
        select p.name, p.shard, p.position, case when p.expires_at > clock_timestamp() then p.owner end as owner,
               (extract(epoch from clock_timestamp() - missing.time) * 1000)::bigint as age
          from {schema}.event_projection p
          left join lateral (select e.time from {schema}.event e
                              where e.position > p.position order by e.position limit 1) missing on true
         where not p.is_retired
         order by p.name, p.shard""";

    /**
     * One version of a projection.
     *
     * @param status holds only the first parked streams
     * @param family the name that all versions share
     * @param isHalted whether it waits while a switch compares it with another version
     * @param runners the instances that run it
     * @param types the types of the events that it handles
     * @param parked the number of parked streams, up to {@link #BOUND}
     * @param lag the age of the oldest event that it has yet to handle. Unless it is live, an event of any type counts
     */
    public record Projection(
            ProjectionStatus status,
            String family,
            boolean isHalted,
            List<String> runners,
            List<String> types,
            long parked,
            Duration lag) {

        public String name() {
            return status.name();
        }

        /** Returns whether all leases have expired: no instance runs it, or its handler hangs. */
        public boolean isStopped() {
            return runners.isEmpty() && status.shards().stream().allMatch(shard -> shard.owner() == null);
        }

        /** Returns whether an event has waited for it unusually long. */
        public boolean isBehind() {
            return lag.compareTo(LONG) > 0;
        }
    }

    private record ShardOf(String projection, ProjectionStatus.Shard shard) {}

    public static ProjectionReport of(Service service) throws SQLException {
        var projections = ByIndex.read(service, ProjectionReport::read);
        return new ProjectionReport(projections, projections.isEmpty() ? null : holdUp(service));
    }

    /** Returns the open transaction for which the projections have waited unusually long, or null. */
    public static @Nullable OpenAppend holdUp(Service service) {
        var open = service.store().events().openAppend();
        return open != null && open.age().compareTo(LONG) > 0 ? open : null;
    }

    public Optional<Projection> named(String name) {
        return projections.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Returns all versions of this projection, itself too. */
    public List<Projection> versionsOf(Projection projection) {
        return projections.stream()
                .filter(each -> each.family().equals(projection.family()))
                .toList();
    }

    private static List<Projection> read(Service service) throws SQLException {
        var shards = service.query(SHARDS, ProjectionReport::shard);
        var all = new ArrayList<Projection>();
        for (var each : service.query(PROJECTIONS, row -> projection(row, shards), BOUND))
            all.add(each.parked() == 0 ? each : withParked(service, each));
        return all;
    }

    private static Projection withParked(Service service, Projection each) throws SQLException {
        var status = each.status();
        var first = ParkedStreams.read(service, each.name(), null, FIRST_PARKED).statuses();
        return new Projection(
                new ProjectionStatus(status.name(), status.isLive(), status.newest(), status.shards(), first),
                each.family(),
                each.isHalted(),
                each.runners(),
                each.types(),
                each.parked(),
                each.lag());
    }

    private static Projection projection(ResultSet row, List<ShardOf> shards) throws SQLException {
        var name = row.getString("name");
        var own = shards.stream()
                .filter(each -> each.projection().equals(name))
                .map(ShardOf::shard)
                .toList();
        var status = new ProjectionStatus(name, row.getBoolean("is_live"), row.getLong("newest"), own, List.of());
        return new Projection(
                status,
                row.getString("family"),
                row.getBoolean("is_halted"),
                List.of((String[]) row.getArray("runners").getArray()),
                List.of((String[]) row.getArray("types").getArray()),
                row.getLong("parked"),
                status.isLive() ? Duration.ofMillis(Math.max(0, row.getLong("waited"))) : status.age());
    }

    private static ShardOf shard(ResultSet row) throws SQLException {
        return new ShardOf(
                row.getString("name"),
                new ProjectionStatus.Shard(
                        row.getInt("shard"),
                        row.getLong("position"),
                        Duration.ofMillis(Math.max(0, row.getLong("age"))),
                        row.getString("owner")));
    }
}
