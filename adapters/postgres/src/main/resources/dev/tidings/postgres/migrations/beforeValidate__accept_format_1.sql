-- For Flyway only. Format 1 (release 5072611) had other scripts under the numbers 1 to 5. Flyway does not compare a
-- checksum that is null, so both releases accept the history afterwards.
do $$
declare
    history constant regclass := to_regclass(format('%I.%I', current_schema(), '${flyway:table}'));
    of_format_1 constant text := $in$(version, checksum) in (
        ('1', 1055423923), ('2', 821244470), ('3', -1467333433), ('4', 1424714005), ('5', 91428183))$in$;
    has_format_1 boolean;
begin
    if history is null then
        return;
    end if;
    -- Looks first, because a role that only validates may have no right to update.
    execute format('select exists (select from %s where %s)', history, of_format_1) into has_format_1;
    if has_format_1 then
        execute format('update %s set checksum = null where %s', history, of_format_1);
    end if;
end $$;
