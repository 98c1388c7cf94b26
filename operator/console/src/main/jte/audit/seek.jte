@import dev.tidings.console.audit.PlanPage
@import dev.tidings.console.web.*
@param View view
@param PlanPage model
@template.layout(view = view, title = "Seek", content = @`
@template.ui.head(title = "Seek in " + model.queue(), lead = "In " + view.nameOf(model.service()), parent = "Audit", parentHref = "audit")
@template.ui.card(id = "choice", hint = "A time in the past gives the queue earlier events. With now, it gives up the messages that it lacks.", content = @`
  <form method="get" action="audit/seek" id="plan-form" class="filter">
    @template.ui.hidden(name = "service", value = model.service())@template.ui.hidden(name = "queue", value = model.queue())
    @template.ui.field(name = "to", label = "To", value = model.to(), placeholder = "3d")
    <label class="check"><input type="checkbox" name="again" value="true" checked="${model.again()}"> Run the handlers again</label>
    <div class="actions"><button class="button">Plan</button></div>
  </form>
`)
@template.audit.plan(view = view, model = model, action = "audit/seek/start", button = "Seek")
`)
