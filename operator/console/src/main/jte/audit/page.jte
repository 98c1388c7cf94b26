@import dev.tidings.console.audit.AuditPage
@import dev.tidings.console.web.*
@import dev.tidings.operations.audit.*
@param View view
@param AuditPage model
!{var report = model.report();}
@template.layout(view = view, title = "Audit", content = @`
@template.ui.head(title = "Audit", lead = "Until when does each queue have every message that it is owed? Queues fetch lost messages by themselves.", actions = @`
  @if(view.mayOperate())@template.ui.form(view = view, action = "audit/again", id = "again", content = @`<button class="button">Audit now</button>`)@endif
`)
@template.ui.live(view = view, seconds = 2, content = @`
  @if(report == null)
    @template.ui.empty(title = "Counting", icon = "clock", content = @`The first audit runs.`)
  @else
    @template.ui.outages(view = view, outages = report.outages())
    <div id="verdict">@template.ui.notice(tone = AuditPage.toneOf(report), content = @`
      <p><strong>${report.verdict()}</strong></p>
      @for(var doubt : report.doubts())<p>${doubt}</p>@endfor
      <p class="muted">Audited @template.ui.time(view = view, at = report.at()). ${model.isRunning() ? "Another audit runs." : ""}</p>
    `)</div>
    @if(report.hasUnsettled() && view.mayOperate())
      <p class="actions">@template.ui.confirm(view = view, id = "settle", action = "audit/settle", button = "Settle", whyRequired = true, title = "Have you dealt with these messages?", content = @`<p>The audit then no longer fails for the messages that their publishers have lost or changed. Missing messages stay.</p>`)</p>
    @endif
    @if(!report.queues().isEmpty())
      @template.ui.table(label = "Messages by queue", head = @`
        <th scope="col">Queue</th>
        <th scope="col">State</th><th scope="col">Complete until</th><th scope="col" class="number">Missing</th>
        @if(view.mayOperate())<th scope="col"><span class="unseen">Actions</span></th>@endif
      `, content = @`
        @for(var each : report.damagedFirst())@template.audit.row(view = view, audit = each)@endfor
      `)
      @if(!report.archives().isEmpty())<p class="muted">The archives begin: @for(var each : report.archives().entrySet())${view.nameOf(each.getKey())} @template.ui.time(view = view, at = each.getValue()). @endfor</p>@endif
    @endif
    @for(var each : report.damagedFirst())
      @template.audit.messages(view = view, title = "Lost by their publisher, but received by " + each.queue(), hint = "If the restored publisher has queues, let them heal first. Correct the changes that stay lost by hand.", messages = each.changes().lost(), count = each.changes().lostCount())
      @template.audit.messages(view = view, title = "Received by " + each.queue() + " with other data", hint = "The publisher did its work again after a restore, with another result. Correct one side by hand.", messages = each.changes().differing(), count = each.changes().differingCount())
    @endfor
  @endif
`)
`)
