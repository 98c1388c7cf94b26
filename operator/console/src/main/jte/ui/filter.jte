@import gg.jte.Content
@param String action
@param boolean active = false
@param String button = "Filter"
@param Content more = null
@param boolean moreActive = false
@param Content content
<form class="filter" method="get" action="${action}">
  ${content}
  <div class="actions">
    <button class="button">${button}</button>
    @if(active)<a class="button quiet" href="${action}">Clear</a>@endif
  </div>
  @if(more != null)<details class="filter-more" open="${moreActive}"><summary>More filters</summary><div class="filter">${more}</div></details>@endif
</form>
