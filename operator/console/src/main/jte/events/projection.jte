@import dev.tidings.console.events.*
@import dev.tidings.console.sagas.SagaWords
@import dev.tidings.console.web.*
@import dev.tidings.operations.event.ProjectionReport
@param View view
@param ProjectionPage model
!{var projection = model.projection(); var status = projection.status(); var condition = Condition.of(projection); var parked = model.parked().streams();}
@template.layout(view = view, title = status.name(), content = @`
  @template.ui.live(view = view, seconds = model.isRetrying() ? 2 : 5, content = @`
    @template.ui.head(title = status.name(), parent = "Events", parentHref = "events",
      lead = "A projection of " + view.nameOf(model.service()) + (status.isLive() ? ". This version is live: readers see its tables." : ". This version is not live: readers do not see its tables."),
      badges = @`@template.ui.badge(tone = condition.tone(), text = condition.word())`)
    @template.events.holdUp(view = view, service = model.service(), open = model.report().holdUp())
    @if(projection.isStopped())
      @template.ui.notice(tone = Tone.WARNING, content = @`<strong>No instance runs this projection, or its handler hangs.</strong> Events and retries wait. Start ${view.nameOf(model.service())}, or see its log. If the projection is gone for good, the command <code>events retire</code> removes it.`)
    @endif
    <div class="stats">
      @template.ui.stat(label = "Lag", value = projection.lag().isZero() ? "none" : Formats.age(projection.lag()), tone = projection.isBehind() && status.isLive() ? Tone.WARNING : Tone.NEUTRAL, hint = "age of its oldest waiting event")
      @template.ui.stat(label = "Positions behind", value = Formats.number(status.behind()), hint = "of all types, with gaps")
      @template.ui.stat(label = "Parked streams", value = Formats.count(projection.parked(), ProjectionReport.BOUND), tone = projection.parked() > 0 ? Tone.ERROR : Tone.NEUTRAL, hint = "not part of the lag")
      @template.ui.stat(label = "Runners", value = Formats.number(projection.runners().size()), tone = projection.isStopped() ? Tone.WARNING : Tone.NEUTRAL, hint = "for " + Formats.plural(status.shards().size(), "shard"))
    </div>
    @if(projection.parked() > 0)
      @template.ui.card(title = "Parked streams", id = "parked", hint = "The read model lacks the failed event of each, and all later ones. Fix the cause, then retry. A stream that fails again stays in this list.", actions = @`
        @template.ui.confirm(view = view, id = "retry-all", action = "events/retry", button = "Retry all", style = "primary small", title = "Retry " + Formats.count(projection.parked(), ProjectionReport.BOUND) + (projection.parked() == 1 ? " parked stream?" : " parked streams?"), content = @`
          <p>${status.name()} handles each stream again, from the event that failed. It parks a stream again if the event still fails.</p>
          @template.ui.hidden(name = "service", value = model.service())
          @template.ui.hidden(name = "name", value = status.name())
          @template.ui.hidden(name = "all", value = "true")
        `)
      `, content = @`
        @template.ui.table(label = "Parked streams", head = @`<th>Stream</th><th>Failed event</th><th>Failure</th><th><span class="unseen">Retry</span></th>`, content = @`
          @for(int i = 0; i < parked.size(); i++)
            !{var each = parked.get(i); var stream = each.status();}
            <tr>
              <th scope="row"><a href="${EventRoutes.eventAddress(model.service(), stream.stream(), stream.version())}">${stream.stream().toString()}</a></th>
              <td class="wrap">${each.type()}<span class="sub">version ${stream.version()}@if(each.time() != null), from @template.ui.time(view = view, at = each.time())@endif</span></td>
              <td class="wrap parked-why">${SagaWords.cut(stream.why(), 1000)}@if(each.awaitsHandler())<span class="sub">It waits for a version that handles this type.</span>@endif</td>
              <td class="end">
                @if(stream.isRetryRequested())
                  @template.ui.badge(tone = Tone.INFO, text = "retry pending")
                @else
                  @template.ui.confirm(view = view, id = "retry-" + i, action = "events/retry", button = "Retry", style = "small", title = "Retry " + stream.stream() + "?", content = @`
                    <p>${status.name()} handles this stream again, from version ${stream.version()}. It parks the stream again if the event still fails.</p>
                    @template.ui.hidden(name = "service", value = model.service())
                    @template.ui.hidden(name = "name", value = status.name())
                    @template.ui.hidden(name = "stream", value = stream.stream().toString())
                  `)
                @endif
              </td>
            </tr>
          @endfor
        `)
        @template.ui.pager(first = view.query("after").isEmpty() ? null : view.here("after", null), next = model.parked().next() == null ? null : view.here("after", model.parked().next()))
      `)
    @endif
    @template.ui.card(title = "Shards", id = "shards", hint = "Each handles a part of the streams. The newest event has position " + Formats.number(status.newest()) + ".", content = @`
      @template.ui.table(label = "Shards", head = @`<th>Shard</th><th>Runner</th><th class="number">Position</th><th class="number">Positions behind</th><th class="number">Age of next</th>`, content = @`
        @for(var shard : status.shards())
          <tr>
            <th scope="row">${shard.number() + 1} of ${status.shards().size()}</th>
            <td>@if(shard.owner() == null)<span class="muted">none</span>@else<span class="mono">${shard.owner()}</span>@endif</td>
            <td class="number">${Formats.number(shard.position())}</td>
            <td class="number">${Formats.number(Math.max(0, status.newest() - shard.position()))}</td>
            <td class="number">@if(shard.age().isZero())<span class="muted">none</span>@else${Formats.age(shard.age())}@endif</td>
          </tr>
        @endfor
      `)
    `)
    @if(model.versions().size() > 1)
      @template.ui.card(title = "Versions", id = "versions", hint = "The command “events switch” compares two versions, and makes the other one live.", content = @`
        @template.events.projections(view = view, label = "Versions", rows = model.versions())
      `)
    @endif
    @template.ui.card(title = "Details", id = "facts", content = @`
      <dl class="facts">
        @template.ui.fact(label = "Handles", text = String.join(", ", projection.types()), mono = true)
        @template.ui.fact(label = "Runners", text = String.join(", ", projection.runners()), mono = true)
        @template.ui.fact(label = "Audit trail", content = @`<a href="${view.link("activity", "service", model.service(), "about", "projection " + status.name())}">See who did what</a>`)
      </dl>
    `)
  `)
`)
