@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@import gg.jte.Content
@param View view
@param String title
@param Content content
@template.document(view = view, title = title, content = @`
<%-- A poll uses only the live part of the page. --%>
@if(!view.isPoll())
<header class="rail">
  <a class="skip" href="${view.here()}#main" data-skip>Skip to the content</a>
  <a class="brand" href="./"><img src="${view.asset("icon.svg")}" alt="" width="26" height="26">Tidings</a>
  <form class="search" role="search" action="message/find" method="get">
    @template.ui.icon(name = "search")
    <input type="search" name="text" id="search" required maxlength="1000" placeholder="Id or any text" aria-label="Find by id, subject, key or any text" aria-keyshortcuts="/" autocomplete="off" spellcheck="false">
    <kbd aria-hidden="true">/</kbd>
  </form>
  <nav class="pages" aria-label="Pages">
    @template.ui.navLink(view = view, section = "", text = "Overview")
    @template.ui.navLink(view = view, section = "trends", text = "Trends")
    @template.ui.navLink(view = view, section = "flow", text = "Flow")
    @template.ui.navLink(view = view, section = "failed", text = "Failed", rest = " messages")
    @template.ui.navLink(view = view, section = "message", text = "Message")
    @template.ui.navLink(view = view, section = "sagas", text = "Sagas")
    @template.ui.navLink(view = view, section = "events", text = "Events")
    @template.ui.navLink(view = view, section = "contracts", text = "Contracts")
    @template.ui.navLink(view = view, section = "audit", text = "Audit")
    @template.ui.navLink(view = view, section = "activity", text = "Activity")
  </nav>
  <div class="account">
    <span class="account-who"><strong>${view.user().name()}</strong> <span>${view.user().role().word()}</span></span>
    @if(view.mayLogOut())
      @template.ui.form(view = view, action = "logout", content = @`<button class="button quiet square" aria-label="Log out" title="Log out">@template.ui.icon(name = "logout")</button>`)
    @elseif(view.logoutPage() != null)
      <a class="button quiet square" href="${view.logoutPage()}" aria-label="Log out" title="Log out">@template.ui.icon(name = "logout")</a>
    @endif
  </div>
</header>
@endif
<main id="main" tabindex="-1">
  <div id="staleness" class="staleness" role="status"></div>
  !{var notice = view.notice();}
  @if(notice != null)
    <div id="notice" role="status">@template.ui.notice(tone = Tone.OK, content = @`${notice}`)</div>
  @endif
  ${content}
</main>
`)
