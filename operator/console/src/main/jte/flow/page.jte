@import dev.tidings.console.flow.FlowPage
@import dev.tidings.console.sample.Figures
@import dev.tidings.console.web.Formats
@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@import dev.tidings.operations.flow.Waiting
@param View view
@param FlowPage model
!{var sample = model.sample(); var focus = model.focus();}
@template.layout(view = view, title = focus == null ? "Flow" : "Flow of " + view.nameOf(focus), content = @`@template.sample.live(view = view, sample = sample, content = @`
  @template.ui.head(
    title = focus == null ? "Flow" : "Flow of " + view.nameOf(focus),
    lead = focus == null ? "Who publishes what to whom, and where it piles up." : "Its own queues, and the queues that get its messages.",
    parent = focus == null ? "" : "All services", parentHref = "flow",
    badges = focus == null || model.publishers().isEmpty() ? null : @`<span id="schema" class="muted">Schema <code>${focus.substring(focus.indexOf('.') + 1)}</code></span>`,
    actions = @`@template.sample.age(view = view, sample = sample)<a class="button" href="${view.link("flow/leftovers", "service", focus)}">Leftovers</a>`)
  @template.ui.outages(view = view, outages = sample.outages())
  @if(focus != null && model.publishers().isEmpty())
    @template.sample.nothing(sample = sample, title = "No service " + view.nameOf(focus), content = @`No database that answers has this service. <a href="flow">See all services.</a>`)
  @elseif(model.queues().isEmpty())
    @template.sample.nothing(sample = sample, title = "No queue is known yet", content = @`A queue appears here when a service that subscribes to it has started with a store.`)
  @else
    @if(!sample.hasBroker())
      @template.ui.notice(tone = Tone.NEUTRAL, content = @`The console has no address of the broker, so depths and consumers are unknown. Set <code>TIDINGS_BROKER_URI</code>, or <code>TIDINGS_BROKER_KAFKA_SERVERS</code> for Kafka.`)
    @endif
    !{var map = model.map(view);}
    <section id="map" class="card map-card">
      @template.flow.map(view = view, map = map)
      <p class="card-hint">Choose a queue to pause or resume it, or a service to see only its part.@if(map.folded() > 0) The map folds ${Formats.plural(map.folded(), "queue")} that stand out less.@endif</p>
    </section>
    @template.ui.card(id = "queues", title = "Queues", hint = "Worst first. If the broker reports no ages, only a late queue has one.", content = @`
      @template.ui.table(label = "Queues", head = @`<th>Queue</th><th>State</th><th class="number">Waiting</th><th class="number">Consumers</th><th class="number">Retries</th><th class="number">Dead letters</th>`, content = @`
        @for(var queue : model.rows())@template.flow.row(view = view, queue = queue)@endfor
      `)
      @if(model.rows().size() < model.queues().size())
        @template.ui.pager(text = model.rows().size() + " of " + Formats.number(model.queues().size()) + " queues. Choose a service, or ask api/v1/flow for all.")
      @endif
    `)
  @endif
  @if(focus == null && !sample.flow().otherQueues().isEmpty())
    @template.ui.card(id = "other-queues", title = "Other queues", hint = "None of these services subscribes to them.", content = @`
      @template.ui.table(label = "Other queues", head = @`<th>Queue</th><th class="number">Waiting</th><th class="number">Consumers</th>`, content = @`
        @for(var other : sample.flow().otherQueues().entrySet())
          <tr>
            <th scope="row">${other.getKey()}</th>
            @template.sample.waiting(waiting = new Waiting(other.getValue().ready(), false, other.getValue().age()))
            <td class="number">${other.getValue().consumers()}</td>
          </tr>
        @endfor
      `)
    `)
  @endif
  @if(!model.publishers().isEmpty())
    @template.ui.card(id = "publishers", title = "Publishers", content = @`
      @template.ui.table(label = "Publishers", head = @`<th>Service</th><th>Publishes</th><th>To</th><th class="number">Outbox</th><th class="number">Relays</th>`, content = @`
        @for(var service : model.publishers())
          <tr id="publisher-${service.name()}">
            <th scope="row"><a href="${view.link("flow", "service", service.name())}">@template.ui.service(view = view, name = service.name())</a></th>
            @if(!service.isRecorded())
              <td class="muted">unknown <span class="sub">No instance of this release has started.</span></td><td class="muted">unknown</td>
            @elseif(service.publications().isEmpty())
              <td class="muted">nothing yet</td><td></td>
            @else
              !{var receivers = model.receiversOf(service);}
              <td><a href="${view.link("contracts", "service", service.name())}">${Formats.plural(service.publications().size(), "type")}</a></td>
              <td class="wrap">@if(receivers.isEmpty())<span class="muted">no known queue</span>@else@template.ui.services(view = view, names = receivers)@endif</td>
            @endif
            @template.sample.waiting(waiting = service.backlogs().outbox(), href = view.link("failed/outbox", "service", service.name()))
            <td class="number">${service.relays()}</td>
          </tr>
        @endfor
      `)
    `)
  @endif
`)`)
