@import dev.tidings.console.events.*
@import dev.tidings.console.sagas.SagaWords
@import dev.tidings.console.web.*
@import dev.tidings.operations.event.StreamHistory
@param View view
@param StreamPage model
!{var history = model.history(); var stream = history.stream(); var events = history.events();}
@template.layout(view = view, title = stream.toString(), content = @`
  @template.ui.head(title = stream.toString(), parent = "Events", parentHref = view.link("events", "service", model.service(), "type", stream.type()),
    lead = "A stream of " + view.nameOf(model.service()) + ", with " + Formats.plural(history.version(), "event") + ".", actions = @`
    @template.ui.loaded(view = view)
    @if(model.next() != null)<a class="button" href="${view.here("after", Math.max(0, history.version() - StreamHistory.PAGE))}#event-${history.version()}">Newest events</a>@endif
    <a class="button" href="${view.link("message", "id", stream)}">@template.ui.icon(name = "message") See the story</a>
  `)
  @for(var each : history.parked())
    @template.ui.notice(tone = Tone.ERROR, content = @`
      <p><strong><a href="${EventRoutes.projectionAddress(model.service(), each.projection())}">${each.projection()}</a> has parked this stream at version ${each.status().version()}.</strong>@if(each.status().isRetryRequested()) A retry is pending.@endif</p>
      <p>${SagaWords.cut(each.status().why(), 1000)}</p>
    `)
  @endfor
  @template.ui.card(title = "History", id = "history", hint = "Oldest first", content = @`
    @if(!view.mayRead())@template.ui.restricted(what = "The data of events")@endif
    @if(events.isEmpty())
      <p class="muted">No event follows version ${model.after()}.</p>
    @else
      <ol class="stream flush">
        @for(var event : events)
          <li id="event-${event.version()}">
            <span class="stream-version"><span class="unseen">Version </span>${event.version()}</span>
            <div class="stream-event">
              <div class="stream-head">
                <h3>${event.type()}</h3>
                @if(model.isParkedAt(event.version()))@template.ui.badge(tone = Tone.ERROR, text = "failed in a projection")@endif
                @template.ui.time(view = view, at = event.time(), exact = true)
              </div>
              <p class="sub">Position ${Formats.number(event.position())} · ${Formats.bytes(event.bytes())} · <span title="${event.dataschema()}">schema ${event.dataschema().substring(event.dataschema().lastIndexOf(':') + 1)}</span> · <a class="nowrap" href="${view.link("message", "id", event.correlationId())}">See the story</a></p>
              @if(event.preview() != null)
                @template.ui.code(label = "Data of version " + event.version(), text = event.preview() + (event.isCut() ? "…" : ""), copy = false)
                @if(event.isCut())<p class="sub">The preview ends after ${Formats.number(StreamHistory.PREVIEW)} characters. <a href="${view.link("events/data", "service", model.service(), "type", stream.type(), "id", stream.id(), "version", event.version())}">Download all ${Formats.bytes(event.bytes())}</a></p>@endif
              @endif
            </div>
          </li>
        @endfor
      </ol>
    @endif
    @template.ui.pager(
      text = events.isEmpty() ? "" : "Versions " + Formats.number(events.getFirst().version()) + " to " + Formats.number(events.getLast().version()) + " of " + Formats.number(history.version()),
      first = model.after() == 0 ? null : view.here("after", null),
      next = model.next() == null ? null : view.here("after", model.next()))
  `)
`)
