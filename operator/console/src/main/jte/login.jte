@import dev.tidings.console.standalone.LoginPage
@import dev.tidings.console.standalone.LoginPage.Occasion
@import dev.tidings.console.web.View
@param View view
@param LoginPage model
@template.gate(view = view, title = "Log in with a link", content = @`
  @if(model.occasion() == Occasion.LINK_PRINTED)
    <p>A new link is in the terminal where the console runs. Open it in this browser.</p>
  @else
    @if(model.occasion() == Occasion.LINK_USED)
      <p>This link is used up or too old. A link works once, within an hour.</p>
    @elseif(model.canPrint())
      <p>The console printed a link in its terminal when it started. A link works once, within an hour.</p>
    @endif
    @if(model.canPrint())
      <form method="post" action="login"><button class="button primary">Print a new link in the terminal</button></form>
    @else
      <p>Ask the person who runs the console for a link.</p>
    @endif
  @endif
`)
