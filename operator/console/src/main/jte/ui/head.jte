@import gg.jte.Content
@param String title
@param String lead = ""
@param String parent = ""
@param String parentHref = ""
@param Content badges = null
@param Content actions = null
<div class="page-head">
  <div class="page-title">
    @if(!parent.isEmpty())<a class="page-parent" href="${parentHref}">@template.ui.icon(name = "left")${parent}</a>@endif
    <div class="page-name"><h1>${title}</h1>${badges}</div>
    @if(!lead.isEmpty())<p class="page-lead">${lead}</p>@endif
  </div>
  @if(actions != null)<div class="actions">${actions}</div>@endif
</div>
