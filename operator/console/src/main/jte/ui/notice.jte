@import dev.tidings.console.web.Tone
@import gg.jte.Content
@param Tone tone = Tone.INFO
@param Content content
<div class="notice ${tone.css()}">@template.ui.icon(name = tone == Tone.NEUTRAL ? "info" : tone.word())<div>${content}</div></div>
