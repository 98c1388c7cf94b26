@import dev.tidings.console.events.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.event.Streams
@param View view
@param EventsPage model
!{var projections = model.projections(); var stores = model.withStreams(); var query = model.query(); boolean isWhole = model.answers().outages().isEmpty();}
@template.layout(view = view, title = "Events", content = @`
  @template.ui.head(title = "Events", lead = "How far the projections are, and what the streams hold.")
  @template.ui.live(view = view, content = @`
    @template.ui.outages(view = view, outages = model.answers().outages())
    @for(var each : model.answers().answers())@template.events.holdUp(view = view, service = each.service().name(), open = each.value().report().holdUp())@endfor
    @if(!projections.isEmpty())
      @template.ui.card(title = "Projections", id = "projections", hint = "The lag is the age of the oldest event that waits for the projection. Positions count events of all types, and have gaps.", content = @`
        @template.events.projections(view = view, label = "Projections", rows = projections)
      `)
    @elseif(isWhole && stores.isEmpty())
      @template.ui.empty(title = "No events yet", icon = "events", content = @`
        A stream appears here with the first event that a service appends to its event store, and a projection when it first runs. Messages that a service only publishes are on the page <a href="message">Message</a>.
      `)
    @elseif(isWhole)
      @template.ui.card(title = "Projections", id = "projections", content = @`<p class="muted">No projection has run yet. One appears here when a service starts it.</p>`)
    @endif
  `)
  @if(!stores.isEmpty() || !view.query("service").isEmpty())
    @template.ui.filter(action = "events", button = "Find streams", active = !view.query("service").isEmpty() || query.type() != null || !query.beginning().isEmpty(), content = @`
      @template.ui.select(name = "service", label = "Service", value = view.query("service"), options = view.services(), naming = view::nameOf)
      @template.ui.select(name = "type", label = "Type of stream", value = view.query("type"), options = model.types())
      @template.ui.field(name = "prefix", label = "Id begins with", value = view.query("prefix"))
    `)
  @endif
  @for(var each : stores)
    !{var service = each.service().name(); var page = each.value().streams();}
    @template.ui.card(title = "Streams of " + view.nameOf(service), id = "streams-" + service, hint = each.value().types().size() == Streams.MOST_TYPES ? "The counts, and a search without a type, cover the first " + Streams.MOST_TYPES + " types." : "", content = @`
      <div class="row stream-types">
        @for(var type : each.value().types())
          <a class="button small" aria-current="${type.type().equals(query.type()) ? "true" : null}" href="${view.here("service", service, "type", type.type().equals(query.type()) ? null : type.type(), "after", null)}#streams-${service}">${type.type()} <span class="muted">${Formats.count(type.streams(), Streams.BOUND)}</span></a>
        @endfor
      </div>
      @if(page.streams().isEmpty())
        <p class="muted">No stream matches.</p>
      @else
        @template.ui.table(label = "Streams of " + view.nameOf(service), head = @`<th>Stream</th><th class="number">Events</th>`, content = @`
          @for(var stream : page.streams())
            <tr>
              <th scope="row"><a href="${EventRoutes.streamAddress(service, stream.id())}">${stream.id().toString()}</a></th>
              <td class="number">${Formats.number(stream.version())}</td>
            </tr>
          @endfor
        `)
      @endif
      @template.ui.pager(
        label = "More streams of " + view.nameOf(service),
        first = query.after() == null ? null : view.here("after", null) + "#streams-" + service,
        next = page.next() == null ? null : view.here("service", service, "after", page.next()) + "#streams-" + service)
    `)
  @endfor
`)
