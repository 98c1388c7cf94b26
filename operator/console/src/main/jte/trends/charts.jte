@import dev.tidings.console.trends.Chart
@import dev.tidings.operations.trend.Measure
@import dev.tidings.operations.trend.ServiceTrend
@param ServiceTrend trend
<div class="charts">
  @for(var measure : Measure.values())
    !{var chart = new Chart(trend.series(), measure); var total = trend.total();}
    <figure class="chart ${chart.tone().css()}">
      <figcaption>
        <span class="stat-label">${measure.title()}</span>
        <strong>${measure.text(total.now())}</strong>
        <span class="stat-hint">${measure.text(total.before())} in the ${total.period().word()} before</span>
      </figcaption>
      <div class="chart-axis" aria-hidden="true">@if(!chart.scale().isEmpty())Peak: ${chart.scale()}@endif</div>
      <svg role="img" aria-label="${chart.description()}" viewBox="${chart.viewBox()}" preserveAspectRatio="none"><path class="chart-gaps" d="${chart.gaps()}"></path><path class="chart-bars" d="${chart.bars()}"></path></svg>
      <div class="chart-axis" aria-hidden="true"><span>${chart.start()}</span> <span>now</span></div>
    </figure>
  @endfor
</div>
