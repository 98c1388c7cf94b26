@import gg.jte.Content
@param String title = ""
@param String hint = ""
@param String id = null
@param Content actions = null
@param Content content
<section class="card" id="${id}">
  @if(!title.isEmpty())
    <div class="card-head">
      <div><h2>${title}</h2>@if(!hint.isEmpty())<p class="card-hint">${hint}</p>@endif</div>
      @if(actions != null)<div class="actions">${actions}</div>@endif
    </div>
  @endif
  <div class="card-body">${content}</div>
</section>
