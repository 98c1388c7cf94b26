@import dev.tidings.console.web.*
@import dev.tidings.operations.services.Outage
@import java.util.List
@param View view
@param String current
@param String lead
@param List<String> fields = java.util.List.of()
@param List<Outage> outages
!{var service = view.query("service");}
!{var queue = view.query("queue");}
@template.ui.head(title = "Failed messages", lead = lead)
<div class="stack failed-top">
  @template.ui.tabs(label = "Kinds of messages", content = @`
    @template.ui.tab(href = view.link("failed", "service", service, "queue", queue), text = "Dead letters", current = current.equals("failed"))
    @template.ui.tab(href = view.link("failed/retries", "service", service, "queue", queue), text = "Retries", current = current.equals("failed/retries"))
    @template.ui.tab(href = view.link("failed/scheduled", "service", service), text = "Scheduled", current = current.equals("failed/scheduled"))
    @template.ui.tab(href = view.link("failed/outbox", "service", service), text = "Outbox", current = current.equals("failed/outbox"))
    @template.ui.tab(href = view.link("failed/discarded", "service", service, "queue", queue), text = "Discarded", current = current.equals("failed/discarded"))
  `)
  !{boolean isActive = !service.isEmpty() || fields.stream().anyMatch(name -> !view.query(name).isEmpty());}
  @if(!fields.isEmpty() || view.services().size() > 1)
    !{var further = fields.stream().filter(name -> !name.equals("queue")).toList();}
    @template.ui.filter(action = current, active = isActive, moreActive = further.stream().anyMatch(name -> !view.query(name).isEmpty()), more = further.isEmpty() ? null : @`
      @for(var name : further)
        @template.ui.field(name = name, label = Character.toUpperCase(name.charAt(0)) + name.substring(1), value = view.query(name))
      @endfor
    `, content = @`
      @template.ui.select(name = "service", label = "Service", value = service, options = view.services())
      @if(fields.contains("queue"))@template.ui.field(name = "queue", label = "Queue", value = queue)@endif
    `)
  @endif
</div>
@template.ui.outages(outages = outages)
