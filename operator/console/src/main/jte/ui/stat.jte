@import dev.tidings.console.web.Tone
@param String label
@param String value
@param String hint = ""
@param Tone tone = Tone.NEUTRAL
@param String href = null
<div class="stat ${tone.css()}">
  @if(href == null)<span class="stat-label">${label}</span>@else<a class="stat-label" href="${href}">${label}</a>@endif
  <span class="stat-value">${value}</span>
  @if(!hint.isEmpty())<span class="stat-hint">${hint}</span>@endif
</div>
