@import dev.tidings.operations.services.Outage
@import java.util.List
@param List<Outage> outages
@for(var outage : outages)
  <div class="notice outage tone-error">
    @template.ui.icon(name = "error")
    <div>
      <p><strong>No data from ${outage.about()}:</strong> ${outage.reason()}</p>
      <p class="muted">${outage.remedy()}</p>
    </div>
  </div>
@endfor
