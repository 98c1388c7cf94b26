@import dev.tidings.console.audit.AuditPage
@import dev.tidings.console.web.*
@import dev.tidings.operations.audit.*
@param View view
@param AuditPage model
!{var report = model.report();}
@template.layout(view = view, title = "Audit", content = @`
@template.ui.head(title = "Audit", lead = "Did each sent message take effect? The console compares the archives with the subscribers' inboxes.", actions = @`
  @if(view.mayOperate())@template.ui.form(view = view, action = "audit/again", id = "again", content = @`<button class="button">Audit now</button>`)@endif
`)
@template.ui.live(view = view, seconds = 2, content = @`
  @if(model.repair() != null)
    @template.ui.notice(content = @`<a href="audit/repair">The repair of ${model.repair().request().queue()}</a>: ${model.repair().phase().word()}.`)
  @endif
  @if(report == null)
    @template.ui.empty(title = "Counting", icon = "clock", content = @`The first audit runs.`)
  @else
    @template.ui.outages(view = view, outages = report.outages())
    <div id="verdict">@template.ui.notice(tone = AuditPage.toneOf(report), content = @`
      <p><strong>${report.verdict()}</strong></p>
      <p class="muted">Audited @template.ui.time(view = view, at = report.at()). ${model.isRunning() ? "Another audit runs." : ""}</p>
    `)</div>
    @if(!report.queues().isEmpty())
      @template.ui.table(label = "Messages by queue", head = @`
        <th scope="col">Queue</th>
        @for(var column : Fate.Column.values())<th scope="col" class="number">${column.title()}</th>@endfor
        @if(view.mayOperate())<th scope="col"><span class="unseen">Actions</span></th>@endif
      `, content = @`
        @for(var each : report.queues())@template.audit.row(view = view, count = each)@endfor
      `)
      <p class="muted">The archives begin: @for(var each : report.archives().entrySet())${view.nameOf(each.getKey())} @template.ui.time(view = view, at = each.getValue()). @endfor</p>
    @endif
    @for(var each : report.queues())
      @template.audit.messages(view = view, title = "Missing in " + each.queue(), hint = "A repair brings them back.", messages = each.missing(), count = each.of(Fate.Column.MISSING))
      @template.audit.messages(view = view, title = "Lost by their publisher, but received by " + each.queue(), hint = "If the restored publisher has queues, repair and start it first. Correct the changes that stay lost by hand.", messages = each.lost(), count = each.lostCount())
    @endfor
  @endif
`)
`)
