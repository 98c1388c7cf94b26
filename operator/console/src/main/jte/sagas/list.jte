@import dev.tidings.console.sagas.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.saga.*
@param View view
@param ListPage model
!{var group = model.query().group();}
@template.layout(view = view, title = "Sagas", content = @`
  @template.sagas.top(view = view, status = group.word())
  @template.ui.live(view = view, content = @`
    @template.ui.outages(view = view, outages = model.answers().outages())
    @for(var each : model.shown())
      !{var service = each.service().name(); var page = each.value();}
      !{var form = group == SagaGroup.STUCK && view.mayOperate() && !page.sagas().isEmpty() ? "chosen-" + service : null;}
      @template.ui.card(title = "Sagas of " + view.nameOf(service), hint = group.isOldestFirst() ? "Oldest first" : "Newest first", id = "sagas-" + service, actions = form == null ? null : @`
        <form class="actions" id="${form}" method="get" action="sagas/resume">
          @template.ui.hidden(name = "service", value = service)
          <label class="saga-choice"><input type="checkbox" data-select-all="id"> Select all on this page</label>
          <button class="button small primary saga-chosen">Resume the chosen</button>
          <a class="button small saga-all" href="${view.link("sagas/resume", "service", service, "all", true, "name", view.query("name"), "youngerThan", view.query("youngerThan"), "olderThan", view.query("olderThan"))}">Resume all</a>
        </form>
      `, content = @`
        @if(page.sagas().isEmpty())
          <p class="muted">No match so far.</p>
        @else
          @template.sagas.rows(view = view, label = "Sagas of " + view.nameOf(service), id = "saga", rows = SagaRow.of(service, page.sagas()), form = form)
        @endif
        @template.ui.pager(
          label = "More sagas of " + view.nameOf(service),
          text = page.hasStoppedEarly() ? "The search stopped after " + Formats.number(SagaList.WALK) + " sagas. The next page continues there." : Formats.plural(page.sagas().size(), "saga"),
          first = model.query().after() == null ? null : view.here("after", null),
          next = page.next() == null ? null : view.here("service", service, "after", page.next()))
      `)
    @endfor
    @if(model.shown().isEmpty() && model.answers().outages().isEmpty())
      @template.ui.empty(title = "No " + (model.query().after() == null ? "" : "further ") + (group == SagaGroup.ALL ? "" : group.word() + " ") + "sagas" + (model.query().name() == null ? "" : " with this name") + (model.query().changed().isAny() ? "" : " in this time"), icon = "sagas", content = @`${model.whyEmpty()}`)
    @endif
  `)
`)
