@import dev.tidings.console.web.Tone
@param String label
@param long value
@param long max
@param Tone tone = Tone.INFO
<progress class="${tone.css()}" aria-label="${label}" value="${value}" max="${Math.max(1, max)}"></progress>
