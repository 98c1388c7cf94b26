@import dev.tidings.console.events.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.event.ProjectionReport
@import java.util.List
@param View view
@param String label
@param List<EventsPage.Row> rows
@template.ui.table(label = label, head = @`
  <th>Projection</th><th>State</th><th class="number">Lag</th><th class="number">Positions behind</th><th class="number">Shards</th><th class="number">Runners</th><th class="number">Parked</th>
`, content = @`
  @for(var row : rows)
    !{var projection = row.projection(); var status = projection.status(); var condition = Condition.of(projection); var address = EventRoutes.projectionAddress(row.service(), status.name());}
    <tr>
      <th scope="row"><a href="${address}">${status.name()}</a><span class="sub">${status.isLive() ? "live" : "not live"} · @template.ui.service(view = view, name = row.service())</span></th>
      <td>@template.ui.badge(tone = condition.tone(), text = condition.word())</td>
      <td class="number">@if(projection.lag().isZero())<span class="muted">none</span>@else${Formats.age(projection.lag())}@endif</td>
      <td class="number">${Formats.number(status.behind())}</td>
      <td class="number">${status.shards().size()}</td>
      <td class="number">${projection.runners().size()}</td>
      <td class="number">@if(projection.parked() == 0)<span class="muted">0</span>@else<a href="${address}">${Formats.count(projection.parked(), ProjectionReport.BOUND)}</a>@endif</td>
    </tr>
  @endfor
`)
