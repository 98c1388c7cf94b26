package dev.tidings.operations.doctor;

import dev.tidings.Trouble;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Check of the troubles that running instances have noted. Instances with the same trouble share one finding. */
record InstanceNotes(Tables tables) implements Check {

    private static final String NOTED = """
        select distinct on (t.code, t.name) t.code, t.name, sum(t.count) over same as count, max(t.age) over same as age,
               t.reason, i.instance, count(*) over same as instances
          from {schema}.instance_trouble i,
               unnest(i.codes, i.names, i.counts, i.ages, i.reasons) t (code, name, count, age, reason)
         where i.expires_at > clock_timestamp()
        window same as (partition by t.code, t.name)
         order by t.code, t.name, i.instance limit 1000""";

    @Override
    public String about() {
        return "instances of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        return tables.service().query(NOTED, this::finding);
    }

    private Finding finding(ResultSet row) throws SQLException {
        var trouble = new Trouble(
                row.getString("code"),
                row.getString("name"),
                row.getLong("count"),
                SqlTimes.age(row, row.findColumn("age")),
                row.getString("reason"));
        var told = InstanceFindings.of(trouble, "service " + tables.schema());
        long others = row.getLong("instances") - 1;
        var where = "instance " + row.getString("instance") + (others == 0 ? "" : " and " + others + " more");
        var sentences = told.origin().sentences();
        return new Finding(
                        told.severity(),
                        told.code(),
                        told.about(),
                        told.what() + " (" + where + ")",
                        told.remedy(),
                        told.origin())
                .saying(sentences.isEmpty() ? "" : sentences + " This affects " + where + ".");
    }
}
