@import dev.tidings.console.web.View
@param View view
@template.ui.head(title = "Message", lead = "What happened to this one, over all services.")
<form class="story-search" method="get" action="message">
  <label class="field"><span>Id, subject or key</span><input type="search" name="id" value="${view.query("id")}" maxlength="1000" required autocomplete="off" spellcheck="false"></label>
  <button class="button primary">@template.ui.icon(name = "search") Search</button>
</form>
