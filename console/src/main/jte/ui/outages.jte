@import dev.tidings.operations.services.Outage
@import java.util.List
@param List<Outage> outages
@for(var outage : outages)
  <div class="notice outage tone-error">
    @template.ui.icon(name = "error")
    <div>
      <p><strong>This page lacks the data of ${outage.about()}.</strong> ${outage.reason()}</p>
      <p class="muted">${outage.remedy()}</p>
    </div>
  </div>
@endfor
