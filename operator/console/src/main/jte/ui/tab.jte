@param String href
@param String text
@param boolean current = false
@param String count = ""
<a href="${href}" aria-current="${current ? "page" : null}">${text}@if(!count.isEmpty()) <span class="tab-count">${count}</span>@endif</a>
