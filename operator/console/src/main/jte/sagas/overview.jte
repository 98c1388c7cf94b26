@import dev.tidings.console.sagas.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.saga.SagaCounts
@import dev.tidings.operations.saga.SagaCounts.OfName
@param View view
@param OverviewPage model
@template.layout(view = view, title = "Sagas", content = @`
  @template.sagas.top(view = view, status = "")
  @template.ui.live(view = view, content = @`
    @template.ui.outages(view = view, outages = model.answers().outages())
    !{var names = model.names(); var troubled = model.troubled(); var overdue = model.overdue(); var slowest = model.slowest();}
    @if(names.isEmpty() && model.answers().outages().isEmpty())
      @template.ui.empty(title = view.query("name").isEmpty() ? "No sagas yet" : "No sagas with this name", icon = "sagas", content = @`
        A saga appears here when its start event arrives, and stays until the retention deletes it. A service defines one with <code>Saga.named(…)</code>.
      `)
    @endif
    !{long stuck = model.total(OfName::stuck); long failing = model.total(OfName::failing);}
    @if(stuck + failing > 0)
      @template.ui.card(title = "Need a person", hint = "Stuck or failing, oldest first", id = "troubled", actions = @`
        @if(stuck > 0)<a class="button small" href="${view.here("status", "stuck")}">${Formats.count(stuck, SagaCounts.BOUND)} stuck</a>@endif
        @if(failing > 0)<a class="button small" href="${view.here("status", "failing")}">${Formats.count(failing, SagaCounts.BOUND)} failing</a>@endif
      `, content = @`
        @if(troubled.isEmpty())
          <p class="muted">They follow thousands of sagas with other names. The full list continues there.</p>
        @else
          @template.sagas.rows(view = view, label = "Sagas that need a person", id = "troubled", rows = troubled)
        @endif
      `)
    @elseif(overdue.isEmpty() && !names.isEmpty() && model.answers().outages().isEmpty() && !model.hasMoreNames())
      @template.ui.notice(tone = Tone.OK, content = @`No saga is stuck, and none keeps failing.`)
    @endif
    @if(!overdue.isEmpty())
      @template.ui.card(title = "Waiting beyond their time", hint = "Up to ten, oldest first", id = "overdue", content = @`
        @template.sagas.rows(view = view, label = "Sagas that wait beyond their time", id = "overdue", rows = overdue)
      `)
    @endif
    @if(model.hasMoreNames())
      @template.ui.notice(tone = Tone.WARNING, content = @`The summary covers the first ${SagaCounts.MOST_NAMES} names of each service. The tab Stuck covers all.`)
    @endif
    @if(!names.isEmpty())
      @template.ui.card(title = "By name", id = "counts", hint = model.hasOlder() || model.hasMoreActive() ? "A + marks a count that stopped early. Ended sagas count among the newest 10,000 of each service." : "", content = @`
        @template.ui.table(label = "Sagas by name and status", head = @`
          <th>Saga</th><th class="number">Stuck</th><th class="number">Failing</th><th class="number">Running</th><th class="number">Compensating</th>
          <th class="number">Completed</th><th class="number">Compensated</th><th class="number">Cancelled</th>
        `, content = @`
          @for(var each : names)
            !{var counts = each.counts();}
            <tr>
              <th scope="row"><a href="${view.link("sagas", "service", each.service(), "name", counts.name(), "status", "all")}">${counts.name()}</a><span class="sub">@template.ui.service(view = view, name = each.service())</span></th>
              @template.sagas.count(of = each, status = "stuck", count = counts.stuck(), tone = Tone.ERROR)
              @template.sagas.count(of = each, status = "failing", count = counts.failing(), tone = Tone.ERROR)
              @template.sagas.count(of = each, status = "running", count = counts.running(), more = counts.hasMoreActive())
              @template.sagas.count(of = each, status = "compensating", count = counts.compensating(), more = counts.hasMoreActive())
              @template.sagas.count(of = each, status = "completed", count = counts.completed(), more = each.hasOlder())
              @template.sagas.count(of = each, status = "compensated", count = counts.compensated(), more = each.hasOlder())
              @template.sagas.count(of = each, status = "cancelled", count = counts.cancelled(), more = each.hasOlder())
            </tr>
          @endfor
        `)
      `)
    @endif
    @if(!slowest.isEmpty())
      @template.ui.card(title = "Active for longest", hint = "Running or compensating", id = "slowest", actions = @`
        <a class="button small" href="${view.here("status", "active")}">See all</a>
      `, content = @`
        @template.sagas.rows(view = view, label = "Sagas that have been active for longest", id = "slow", rows = slowest)
      `)
    @endif
  `)
`)
