@import dev.tidings.console.web.Tone
@param Tone tone = Tone.NEUTRAL
@param String text
<span class="badge ${tone.css()}">${text}</span>
