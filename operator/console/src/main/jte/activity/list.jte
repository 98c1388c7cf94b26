@import dev.tidings.console.activity.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.activity.AuditTrail
@param View view
@param ActivityPage model
!{var trail = model.trail();}
!{var isLater = !view.query("after").isEmpty();}
!{var isLive = !isLater && !model.isFiltered();}
@template.layout(view = view, title = "Activity", content = @`
  @template.ui.head(title = "Activity", lead = "How far the bulk jobs are, and who did what.", actions = isLive ? null : @`@template.ui.loaded(view = view)`)
  @template.ui.filter(action = "activity", active = model.isFiltered() || !view.query("service").isEmpty(), content = @`
    @template.ui.select(name = "service", label = "Service", value = view.query("service"), options = view.services(), naming = view::nameOf)
    @template.ui.field(name = "who", label = "Who", value = view.query("who"))
    @template.ui.field(name = "what", label = "Action", value = view.query("what"), placeholder = "dlq replay")
    @template.ui.field(name = "about", label = "About", value = view.query("about"), placeholder = "part of the text")
    @template.ui.ages(view = view, younger = "Done in the last")
  `)
  @template.ui.live(view = view, seconds = model.isMoving() ? 2 : 5, active = isLive, content = @`
    @template.ui.outages(view = view, outages = model.outages())
    @if(!model.jobs().isEmpty())
      @template.ui.card(id = "jobs", title = "Bulk jobs", hint = "Unfinished first", content = @`
        @template.ui.table(label = "Bulk jobs", head = @`<th>Job</th><th>Service</th><th>State</th><th>Progress</th><th class="number">Failed again</th><th>Started</th>`, content = @`
          @for(var job : model.jobs())
            <tr id="job-${job.service()}-${job.id().toString()}">
              <th scope="row" class="wrap"><a href="${JobWords.address(job)}">${JobWords.title(job)}</a><span class="sub clamp">${job.hold() == null ? job.about() : job.hold().text()}</span></th>
              <td>@template.ui.service(view = view, name = job.service())</td>
              <td>@template.ui.badge(tone = JobWords.tone(job), text = JobWords.state(job))</td>
              <td><div class="activity-bar">@template.ui.progress(label = "Progress", value = job.progress().percent(), max = 100, tone = JobWords.tone(job))<span>${job.progress().percent()}%</span></div></td>
              <td class="number">@if(job.progress().failedAgain() > 0)${Formats.number(job.progress().failedAgain())}@endif</td>
              <td><div>@template.ui.time(view = view, at = job.startedAt())<span class="sub">${job.who()}</span></div></td>
            </tr>
          @endfor
        `)
      `)
    @endif
    @if(!trail.entries().isEmpty() || trail.next() != null)
      @template.ui.card(id = "trail", title = "Audit trail", hint = "Newest first, kept for 400 days", content = @`
        @if(!trail.entries().isEmpty())@template.activity.trail(view = view, entries = trail.entries())@endif
        @if(trail.isCutShort())
          @template.ui.notice(tone = Tone.INFO, content = @`The search has read ${Formats.number(AuditTrail.SEARCHED)} actions, back to @template.ui.time(view = view, at = trail.next().at(), exact = true). The next page searches older ones.`)
        @endif
        @template.ui.pager(first = isLater ? view.here("after", null) : null, next = trail.next() == null ? null : view.here("after", trail.next().cursor()))
      `)
    @elseif(model.outages().isEmpty() && (model.isFiltered() || isLater))
      @template.ui.empty(title = isLater ? "No older action" : "No action matches", icon = "search", content = @`Who and Action must match exactly. About may be a part of the text.`)
    @elseif(model.outages().isEmpty())
      @template.ui.empty(title = "Nobody has changed anything", icon = "activity", content = @`Each replay, discard, pause or request to a saga appears here with its person and its reason, also from the command line. Bulk jobs begin at <a href="failed">Failed messages</a>.`)
    @endif
  `)
`)
