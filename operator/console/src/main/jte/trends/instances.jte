@import dev.tidings.console.web.Formats
@import dev.tidings.console.web.View
@import dev.tidings.operations.trend.ServiceTrend
@import java.util.List
@import java.util.Objects
@param View view
@param List<ServiceTrend> trends
@template.ui.card(id = "instances", title = "Running instances", content = @`
  @if(trends.stream().allMatch(each -> each.instances().isEmpty()))
    <p class="muted">No instance is running.</p>
  @else
    @template.ui.table(label = "Running instances", head = @`<th>Instance</th><th>Version</th><th>Tidings</th><th>Started</th><th>Last report</th><th>Queues</th>`, content = @`
      @for(var trend : trends)
        @for(var instance : trend.instances())
          !{var queues = instance.queues();}
          <tr>
            <th scope="row">@template.ui.service(view = view, name = trend.service())@if(instance.host() != null) on ${instance.host()}@endif <span class="sub">${instance.shortName()}</span></th>
            <td>${Objects.toString(instance.applicationVersion(), "unknown")}</td>
            <td>${Objects.toString(instance.tidingsVersion(), "unknown")}</td>
            <td>@template.ui.time(view = view, at = instance.startedAt())</td>
            <td>@template.ui.time(view = view, at = instance.seenAt())</td>
            <td class="wrap">
              @if(queues == null)
                <span class="muted">It does not report, and may lack a right in the database.</span>
              @elseif(queues.size() > 2)
                <details><summary>${Formats.plural(queues.size(), "queue")}</summary>${String.join(", ", queues)}</details>
              @else
                ${queues.isEmpty() ? "none" : String.join(", ", queues)}
              @endif
            </td>
          </tr>
        @endfor
      @endfor
    `)
  @endif
`)
