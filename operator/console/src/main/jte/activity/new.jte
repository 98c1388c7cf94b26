@import dev.tidings.console.activity.*
@import dev.tidings.console.web.*
@param View view
@param Choice model
!{var title = JobWords.verb(model.verb()) + " dead letters";}
@template.layout(view = view, title = title, content = @`
  <%-- The count stores its set, so it is a POST. The page sends it at once, and shows the answer in its place. --%>
  <div id="job" class="stack" hx-post="activity/new" hx-include="#count-form" hx-trigger="load" hx-select="#job" hx-swap="outerHTML" hx-disinherit="*">
    @template.ui.head(title = title, lead = "In " + view.nameOf(model.service().name()) + ": " + model.about(), parent = "Failed messages", parentHref = view.link("failed", "service", model.service().name()))
    <div class="activity-question">
      @template.ui.card(content = @`
        @template.ui.form(view = view, action = "activity/new", id = "count-form", content = @`
          @for(var field : model.fields())@template.ui.hidden(name = field.getKey(), value = field.getValue())@endfor
          @template.ui.hidden(name = "job", value = model.job().toString())
          <div class="stack">
            <p>The console counts these messages first. Nothing changes until you confirm the count.</p>
            <div class="actions"><button class="button primary">Count</button></div>
          </div>
        `)
      `)
    </div>
  </div>
`)
