@import dev.tidings.console.web.View
@import dev.tidings.operations.services.Outage
@import java.util.List
@param View view
@param List<Outage> outages
@for(var outage : outages)
  <div class="notice outage tone-error">
    @template.ui.icon(name = "error")
    <div>
      <p><strong>No data from ${view.about(outage)}:</strong> ${outage.reason()}</p>
      <p class="muted">${outage.remedy()}</p>
    </div>
  </div>
@endfor
