@import dev.tidings.console.audit.PlanPage
@import dev.tidings.console.web.*
@param View view
@param PlanPage model
@template.layout(view = view, title = "Repair", content = @`
@template.ui.head(title = "Repair " + model.queue(), lead = "In " + view.nameOf(model.service()), parent = "Audit", parentHref = "audit")
@template.audit.plan(view = view, model = model, action = "audit/repair/start", button = "Repair the queue")
`)
