@import dev.tidings.console.web.View
@import dev.tidings.operations.sample.Sample
@param View view
@param Sample sample
<p id="sample-age" class="sample-age ${sample.isCurrent() ? "tone-ok" : "tone-warning"}${sample.outages().isEmpty() ? "" : " sample-partial"}">
  @if(sample.isCurrent() || !sample.flow().services().isEmpty())Checked @template.ui.time(view = view, at = sample.at())@endif
  @if(!sample.isCurrent())<span>Waiting for ${String.join(", ", sample.awaited())}</span>@endif
</p>
