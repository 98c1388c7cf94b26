@import dev.tidings.console.message.*
@import dev.tidings.console.sagas.SagaWords
@import dev.tidings.console.web.*
@param View view
@param StoryPage model
!{var trace = model.trace(); var timeline = trace.timeline(); var waiting = timeline.waiting();}
@template.layout(view = view, title = "Message " + model.id(), content = @`
  @template.message.search(view = view, text = model.id())
  <p class="muted">This page shows exact matches. <a id="find-all" href="${view.link("message/find", "text", model.id(), "list", true)}">List everything that contains this text</a>.</p>
  @template.ui.outages(view = view, outages = model.outages())
  @if(model.archived().missing() > 0)
    <div id="missing">@template.ui.notice(tone = Tone.ERROR, content = @`<strong>${Formats.plural(model.archived().missing(), "message")} of this story ${model.archived().missing() == 1 ? "is" : "are"} missing.</strong> <a href="audit">See the audit</a>, and repair the queue.`)</div>
  @endif
  @if(!trace.letters().isEmpty() || !trace.streams().isEmpty())
    <ul class="story-named" id="named" aria-label="With this id">
      @for(var each : trace.letters())
        <li>@template.ui.icon(name = "failed")<p><a href="${StoryWords.address(each.schema(), each.fact())}">${StoryWords.name(each.fact())}</a> <span class="muted">in ${view.nameOf(each.schema())}, queue ${each.fact().queue()}</span></p></li>
      @endfor
      @for(var each : trace.streams())
        !{var stream = each.fact().id();}
        <li>@template.ui.icon(name = "events")<p><a href="${view.link("events/stream", "service", each.schema(), "type", stream.type(), "id", stream.id())}">Stream ${stream.toString()}</a> <span class="muted">in ${view.nameOf(each.schema())}, ${Formats.plural(each.fact().version(), "event")}</span></p></li>
      @endfor
    </ul>
  @endif
  @if(!trace.gaps().isEmpty())
    @template.ui.notice(tone = model.hasTimedOut() || trace.isEmpty() ? Tone.WARNING : Tone.NEUTRAL, content = @`
      <p id="gaps">
        <strong>${model.hasTimedOut() ? "The full search ran out of time." : "This was a quick search."}</strong>
        Where no index helps, it stopped after ${String.join(", ", trace.gaps().stream().map(gap -> StoryPage.stop(view, gap)).toList())}.
        @if(model.hasTimedOut())The command <code>explain</code> has more time.@else<a href="${view.here("full", true)}" rel="nofollow">Search these tables in full</a>, which can take many seconds.@endif
      </p>
    `)
  @endif
  @if(!trace.crowds().isEmpty())
    @template.ui.notice(tone = Tone.NEUTRAL, content = @`
      <p id="others">
        <strong>Many messages have the same correlation id.</strong> You see only those of your search, with the causes and effects that were found. For the others, open
        @for(var each : trace.crowds()) <a class="mono" href="${view.link("message", "id", each)}">${each}</a>@endfor.
      </p>
    `)
  @elseif(trace.isCut())
    @template.ui.notice(tone = Tone.WARNING, content = @`<strong>This id has more than one page can show.</strong> You see a part, mostly the newest. Search for the id of one message to see its story.`)
  @endif
  @if(model.isEmpty() && model.outages().isEmpty())
    @template.ui.empty(title = "Nothing found for " + model.id(), icon = "search", content = @`
      The text must match an id, a subject or a key exactly. The history lasts a week, and may lack the last second. A message that only waits in the broker's queue leaves no other trace, unless its publisher keeps an archive.
      @if(model.archived().isCut())<a href="${view.here("full", true)}" rel="nofollow">Search the archives in full</a>.@endif
    `)
  @endif
  @if(!timeline.messages().isEmpty())
    <div class="stats">
      @template.ui.stat(label = "Messages", value = Formats.number(timeline.messages().size()), hint = "in " + Formats.plural(timeline.services().size(), "service"))
      @template.ui.stat(label = "Took", value = timeline.hasEvents() ? SagaWords.length(timeline.took()) : "unknown", hint = "began " + Formats.relative(timeline.began(), view.now()))
      @template.ui.stat(label = "Failed attempts", value = timeline.hasEvents() ? Formats.number(timeline.failures()) : "unknown", tone = timeline.failures() == 0 ? Tone.NEUTRAL : Tone.WARNING, hint = "in the history")
      @template.ui.stat(label = "Still waiting", value = Formats.number(waiting.size()), tone = waiting.isEmpty() ? Tone.NEUTRAL : waiting.stream().anyMatch(each -> StoryWords.tone(each.fact()) == Tone.ERROR) ? Tone.ERROR : Tone.WARNING, hint = "in the databases")
      @if(!model.archived().all().isEmpty())@template.ui.stat(label = "Missing", value = model.archived().missing() == 0 && model.archived().unknown() > 0 ? "unknown" : Formats.number(model.archived().missing()), tone = model.archived().missing() > 0 ? Tone.ERROR : model.archived().unknown() > 0 ? Tone.WARNING : Tone.NEUTRAL, hint = "by the archive")@endif
    </div>
  @endif
  @if(!waiting.isEmpty())
    @template.ui.card(title = "Still waiting", id = "waiting", content = @`
      @template.ui.table(label = "Messages that still wait", head = @`<th>Message</th><th>State</th><th>Where</th><th>Since</th><th>Continues</th>`, content = @`
        @for(var each : waiting)
          !{var message = each.fact().message();}
          <tr>
            <th scope="row"><a href="${StoryWords.address(each)}">${message.type() == null ? message.messageId() : message.type()}</a><span class="sub">${message.subject() == null ? "" : message.subject() + " · "}@template.ui.service(view = view, name = each.schema())</span></th>
            <td>@template.ui.badge(tone = StoryWords.tone(each.fact()), text = StoryWords.state(each.fact()))</td>
            <td class="wrap">${StoryWords.place(message.destination())}@if(message.why() != null)<span class="sub">${SagaWords.cut(message.why(), 300)}</span>@endif</td>
            <td>@if(!message.since().isAfter(view.now()))@template.ui.time(view = view, at = message.since())@endif</td>
            <td>@if(message.due() != null)@template.ui.time(view = view, at = message.due())@elseif(StoryWords.tone(each.fact()) == Tone.ERROR)<a class="nowrap" href="${StoryWords.address(each)}">after a replay</a>@endif</td>
          </tr>
        @endfor
      `)
    `)
  @endif
  @if(!model.archived().all().isEmpty())@template.message.deliveries(view = view, found = model.archived())@endif
  @if(!trace.sagas().isEmpty())
    @template.ui.card(title = trace.sagas().size() == 1 ? "Saga" : "Sagas", id = "sagas", content = @`
      @template.sagas.rows(view = view, label = "Sagas of this story", id = "saga", rows = model.sagas())
    `)
  @endif
  @if(!timeline.messages().isEmpty())@template.message.timeline(view = view, timeline = timeline, sought = model.id(), story = model)@endif
  @template.message.noHistory(view = view, services = trace.withoutHistory())
`)
