@import dev.tidings.console.trends.TrendsPage
@import dev.tidings.console.web.Formats
@import dev.tidings.console.web.View
@import dev.tidings.operations.trend.Comparison
@import dev.tidings.operations.trend.Measure
@import java.util.List
@param View view
@param List<Comparison.Queue> queues
@param int most
@template.ui.table(label = "Trends of queues", head = @`<th>Queue</th><th>Trend</th>@for(var measure : Measure.values())<th class="number">${measure.title()}</th>@endfor`, content = @`
  @for(var queue : queues.subList(0, Math.min(most, queues.size())))
    !{var change = queue.change();}
    <tr>
      <th scope="row"><a href="${view.link("trends", "service", queue.service(), "queue", change.queue(), "period", change.period().word())}">${change.queue()}</a> <span class="sub">@template.ui.service(view = view, name = queue.service())</span></th>
      <td>@template.ui.badge(tone = TrendsPage.tone(change.direction()), text = TrendsPage.word(change.direction()))</td>
      @for(var measure : Measure.values())
        <td class="number"><span class="figure tone-neutral">${measure.text(change.now())}</span>@if(change.before().isKnown()) <span class="sub">was ${measure.text(change.before())}</span>@endif</td>
      @endfor
    </tr>
  @endfor
`)
@if(queues.size() > most)@template.ui.pager(label = "More queues", text = "These are the worst " + Formats.number(most) + " of " + Formats.plural(queues.size(), "queue") + ".")@endif
