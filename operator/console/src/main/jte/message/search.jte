@import dev.tidings.console.web.View
@param View view
@param String text = ""
@template.ui.head(title = "Message", lead = "What happened to this one, over all services.")
<form class="story-search" method="get" action="message/find">
  <label class="field"><span>Id, subject or any text</span><input type="search" name="text" value="${text}" maxlength="1000" required autocomplete="off" spellcheck="false"></label>
  <button class="button primary">@template.ui.icon(name = "search") Search</button>
</form>
