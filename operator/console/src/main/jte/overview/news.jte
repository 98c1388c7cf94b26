@import dev.tidings.console.web.Formats
@import dev.tidings.console.web.View
@import dev.tidings.operations.trend.Comparison
@param View view
@param Comparison comparison
!{var troubled = comparison.troubled(); long started = comparison.services().stream().flatMap(each -> each.instances().stream()).filter(each -> each.isNew()).count();}
@template.ui.card(id = "news", title = "New in the last hour", actions = @`<a class="button small quiet" href="trends">See the trends @template.ui.icon(name = "right")</a>`, content = @`
  @template.trends.answer(view = view, comparison = comparison)
  @if(started > 0)<p><a href="trends#instances">${Formats.plural(started, "running instance")}</a> started in the last hour.</p>@endif
  @if(!troubled.isEmpty())@template.trends.queues(view = view, queues = troubled, most = 3)@endif
`)
