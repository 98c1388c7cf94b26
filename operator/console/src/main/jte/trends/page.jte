@import dev.tidings.console.trends.Chart
@import dev.tidings.console.trends.TrendsPage
@import dev.tidings.console.web.View
@import dev.tidings.operations.trend.Measure
@import dev.tidings.operations.trend.Period
@param View view
@param TrendsPage model
!{var comparison = model.comparison(); var period = comparison.period(); var service = model.service(); var queue = model.queue(); var queues = model.queues();}
@template.layout(view = view, title = model.title(view), content = @`
  @template.ui.head(title = model.title(view), lead = "Each bar covers " + Chart.bucket(period) + ". In a shaded area, reports are missing and the figure is unknown.",
    parent = service == null ? "" : queue == null ? "Trends" : "Trends of " + view.nameOf(service), parentHref = view.link("trends", "service", queue == null ? null : service, "period", period.word()),
    actions = @`<a class="button" href="${view.link("failed", "service", service, "queue", queue)}">See the dead letters</a>`)
  @template.ui.tabs(label = "Period", content = @`
    @for(var each : Period.values())@template.ui.tab(href = view.here("period", each.word()), text = "Last " + each.word(), current = each == period)@endfor
  `)
  @template.ui.live(view = view, seconds = 10, content = @`
    @template.ui.outages(view = view, outages = model.outages())
    @template.trends.answer(view = view, comparison = comparison)
    @if(service == null && !queues.isEmpty())
      @template.ui.card(id = "queues", title = "Queues with failures or long waits", content = @`@template.trends.queues(view = view, queues = queues, most = 10)`)
    @endif
    @for(var trend : comparison.services())
      @template.ui.card(id = "trend-" + trend.service(), title = queue == null ? view.nameOf(trend.service()) : queue, actions = @`
        @template.ui.badge(tone = TrendsPage.tone(trend.direction()), text = TrendsPage.word(trend.direction()))
        @if(service == null)<a class="button small quiet" href="${view.here("service", trend.service())}">See its queues<span class="unseen">: ${view.nameOf(trend.service())}</span> @template.ui.icon(name = "right")</a>@endif
      `, content = @`
        @template.trends.charts(trend = trend)
        @if(service != null)
          <details id="buckets" class="chart-table">
            <summary>The figures as a table</summary>
            @template.ui.table(label = "Figures over time", head = @`<th>From</th>@for(var measure : Measure.values())<th class="number">${measure.title()}</th>@endfor`, content = @`
              @for(var point : trend.series().points().reversed())
                <tr><th scope="row">${Chart.time(period, point.since())}</th>@for(var measure : Measure.values())<td class="number">${measure.text(point.counts())}</td>@endfor</tr>
              @endfor
            `)
          </details>
        @endif
      `)
    @endfor
    @if(service != null && !queues.isEmpty())
      @template.ui.card(id = "queues", title = "Queues", content = @`@template.trends.queues(view = view, queues = queues, most = 500)`)
    @endif
    @if(!comparison.services().isEmpty())@template.trends.instances(view = view, trends = comparison.services())@endif
  `)
`)
