@import dev.tidings.console.flow.QueuePage
@import dev.tidings.console.overview.Remedy
@import dev.tidings.console.sample.Figures
@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@import dev.tidings.operations.flow.QueueFlow.State
@param View view
@param QueuePage model
!{var sample = model.sample(); var queue = model.queue(); var service = model.service(); var name = model.name();}
!{var pause = queue == null ? null : queue.queue().pause(); var saga = queue == null ? null : queue.queue().saga();}
!{gg.jte.Content fields = @`@template.ui.hidden(name = "service", value = service)@template.ui.hidden(name = "queue", value = name)`;}
@template.layout(view = view, title = name, content = @`@template.sample.live(view = view, sample = sample, content = @`
  @template.ui.head(title = name, parent = "Flow of " + view.nameOf(service), parentHref = view.link("flow", "service", service),
    lead = saga != null ? "A queue of the saga " + saga + " in " + view.nameOf(service) + "." : queue != null && queue.queue().isBroadcast() ? "A broadcast to " + view.nameOf(service) + ". Each instance has a temporary queue, whose depth is unknown here." : "A queue of " + view.nameOf(service) + ".",
    badges = @`@if(queue != null)@template.ui.badge(tone = Figures.toneOfState(queue), text = Figures.state(queue))@endif`,
    actions = @`
      @template.sample.age(view = view, sample = sample)
      @if(pause != null)
        @template.ui.confirm(view = view, id = "resume", action = "flow/queue/resume", button = "Resume", style = "primary", title = "Resume " + name + "?", content = @`<p>All instances continue within five seconds. It was paused because: ${pause.why()}</p>${fields}`)
      @elseif(queue != null)
        @template.ui.confirm(view = view, id = "pause", action = "flow/queue/pause", button = "Pause", whyRequired = true, title = "Pause " + name + "?", content = @`<p>All instances stop within five seconds, and running handlers finish. The messages wait until somebody resumes the queue.</p>${fields}`)
      @endif
    `)
  @template.ui.outages(view = view, outages = sample.outages())
  @if(queue == null)
    @template.sample.nothing(sample = sample, title = "This queue is unknown", content = @`No database that answers knows it.`)
  @else
    @if(pause != null)
      <div id="paused">@template.ui.notice(tone = Tone.WARNING, content = @`<p><strong>Paused @template.ui.time(view = view, at = pause.since()):</strong> ${pause.why()}</p><p class="muted">Its messages wait until an operator resumes it. <a href="${view.link("activity", "service", service, "about", "queue " + name)}">See who paused it.</a></p>`)</div>
    @endif
    !{var retries = queue.queue().retries(); var dead = queue.queue().deadLetters();}
    <div id="figures" class="stats">
      @template.ui.stat(label = "Waiting", value = Figures.count(queue.waiting()), hint = sample.hasBroker() ? Figures.age(queue.waiting()) : "the console has no broker")
      @template.ui.stat(label = "Consumers", value = Figures.consumers(queue), tone = queue.state() == State.UNCONSUMED ? Figures.toneOfState(queue) : Tone.NEUTRAL)
      @template.ui.stat(label = "Retries", value = Figures.count(retries), hint = Figures.age(retries), href = view.link("failed/retries", "service", service, "queue", name))
      @template.ui.stat(label = "Dead letters", value = Figures.count(dead), hint = Figures.age(dead), tone = dead.count() > 0 ? Tone.WARNING : Tone.NEUTRAL, href = view.link("failed", "service", service, "queue", name))
    </div>
    !{var findings = model.findings();}
    @if(!findings.isEmpty())
      @template.ui.card(id = "findings", title = "Findings", content = @`
        <ol class="findings flush">@for(var finding : findings)@template.overview.finding(view = view, finding = finding, linked = !String.valueOf(Remedy.of(finding).href()).startsWith("flow/queue"))@endfor</ol>
      `)
    @endif
    @for(var trend : model.trends().comparison().services())
      @template.ui.card(id = "trend", title = "The last " + trend.series().period().word(), hint = "In a shaded area, the figure is unknown.", actions = @`<a class="button small quiet" href="${view.link("trends", "service", service, "queue", name)}">See the trends @template.ui.icon(name = "right")</a>`, content = @`@template.trends.charts(trend = trend)`)
    @endfor
    @template.ui.card(id = "types", title = "What it gets", content = @`
      @if(queue.queue().bindings().isEmpty())
        <p class="muted">Unknown. A service records the types of its queues at its start, unless it is of an earlier release.</p>
      @else
        @template.ui.table(label = "Types", head = @`<th>Type</th><th>From</th><th>Exchange</th><th>Version</th>`, content = @`
          @for(var binding : queue.queue().bindings())
            !{var from = model.publishersOf(binding);}
            <tr>
              <th scope="row">@if(binding.isPattern())<span class="mono">${binding.routingKey()}</span> <span class="sub">Each type that matches this pattern</span>@else<a href="${view.link("contracts/type", "type", binding.type())}">${binding.type()}</a>@endif</th>
              <td class="wrap">@if(from.isEmpty())<span class="muted">no known publisher</span>@else@template.ui.services(view = view, names = from)@endif</td>
              <td class="wrap">${binding.exchange()}</td>
              <td>@if(binding.versions().isEmpty())<span class="muted">${binding.isPattern() ? "any" : "not announced"}</span>@else${String.join(", ", binding.versions())}@endif</td>
            </tr>
          @endfor
        `)
      @endif
    `)
    @if(view.mayOperate() && model.mayBeGone())
      <div id="gone" class="row">
        <span class="muted">Does the service no longer use this queue? <a href="${view.link("flow/leftovers", "service", service)}">Remove it as a leftover.</a></span>
        @template.ui.confirm(view = view, id = "retire", action = "contracts/retire", button = "Retire it", submit = "Retire", style = "small", title = "Retire " + name + "?", content = @`<p>This deletes the service's records and announcements of the queue. It deletes no message. The queue keeps filling until you delete it on the broker, and the console no longer watches it. A service that still uses it records it again within a minute.</p>${fields}`)
      </div>
    @endif
  @endif
`)`)
