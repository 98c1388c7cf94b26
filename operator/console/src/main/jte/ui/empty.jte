@import dev.tidings.console.web.Tone
@import gg.jte.Content
@param String title
@param String icon = "inbox"
@param Tone tone = Tone.NEUTRAL
@param Content content
<div class="empty ${tone.css()}">
  <span class="empty-icon">@template.ui.icon(name = icon)</span>
  <p class="empty-title">${title}</p>
  <div class="empty-text">${content}</div>
</div>
