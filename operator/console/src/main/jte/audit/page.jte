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
      @for(var doubt : report.doubts())<p>${doubt}</p>@endfor
      <p class="muted">@if(!report.archives().isEmpty())${report.scope()} @endif Audited @template.ui.time(view = view, at = report.at()). ${model.isRunning() ? "Another audit runs." : ""}</p>
    `)</div>
    @if(report.hasUnsettled() && view.mayOperate())
      <p class="actions">@template.ui.confirm(view = view, id = "settle", action = "audit/settle", button = "Settle", whyRequired = true, title = "Have you dealt with these messages?", content = @`<p>The audit then no longer fails for the messages that their publishers have lost or changed. Missing messages stay.</p>`)</p>
    @endif
    @if(!report.queues().isEmpty())
      @template.ui.table(label = "Messages by queue", head = @`
        <th scope="col">Queue</th>
        @for(var column : Fate.Column.values())<th scope="col" class="number">${column.title()}</th>@endfor
        @if(view.mayOperate())<th scope="col"><span class="unseen">Actions</span></th>@endif
      `, content = @`
        @for(var each : report.damagedFirst())@template.audit.row(view = view, count = each)@endfor
      `)
      <p class="muted">The archives begin: @for(var each : report.archives().entrySet())${view.nameOf(each.getKey())} @template.ui.time(view = view, at = each.getValue()). @endfor</p>
      @for(var remark : report.remarks())@if(!report.doubts().contains(remark))<p class="muted">${remark}</p>@endif@endfor
    @endif
    @for(var each : report.damagedFirst())
      @template.audit.messages(view = view, title = "Missing in " + each.queue(), hint = "A repair brings them back.", messages = each.missing(), count = each.of(Fate.Column.MISSING))
      @template.audit.messages(view = view, title = "Lost by their publisher, but received by " + each.queue(), hint = "If the restored publisher has queues, repair and start it first. Correct the changes that stay lost by hand.", messages = each.lost(), count = each.lostCount())
      @template.audit.messages(view = view, title = "Received by " + each.queue() + " with other data", hint = "The publisher did its work again after a restore, with another result. Correct one side by hand.", messages = each.differing(), count = each.differingCount())
    @endfor
  @endif
`)
`)
