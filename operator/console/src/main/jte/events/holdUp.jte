@import dev.tidings.console.web.*
@import dev.tidings.postgres.internal.inspection.EventInspection.OpenAppend
@param View view
@param String service
@param OpenAppend open
@if(open != null)
  @template.ui.notice(tone = Tone.WARNING, content = @`
    <p class="open-append"><strong>An open transaction has held up the projections of ${view.nameOf(service)} for ${Formats.age(open.age())}.</strong> It has appended events, and no later event can be read before it ends.</p>
    <p>It is process ${open.process()} in PostgreSQL@if(open.application() != null && !open.application().isEmpty()) (${open.application()})@endif. If it hangs, <code>select pg_terminate_backend(${open.process()})</code> rolls it back.</p>
  `)
@endif
