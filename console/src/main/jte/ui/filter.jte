@import gg.jte.Content
@param String action
@param boolean active = false
@param String button = "Filter"
@param Content content
<form class="filter" method="get" action="${action}">
  ${content}
  <div class="actions">
    <button class="button">${button}</button>
    @if(active)<a class="button quiet" href="${action}">Clear</a>@endif
  </div>
</form>
