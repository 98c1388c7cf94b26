@import dev.tidings.console.failed.Filters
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
@template.ui.head(title = "Failed messages", lead = lead, actions = @`@template.ui.loaded(view = view)`)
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
    !{var further = fields.stream().filter(name -> !List.of("queue", "state", "youngerThan", "olderThan").contains(name)).toList();}
    @template.ui.filter(action = current, active = isActive, moreActive = further.stream().anyMatch(name -> !view.query(name).isEmpty()), more = further.isEmpty() ? null : @`
      @for(var name : further)
        @template.ui.field(name = name, label = Filters.label(name), value = view.query(name))
      @endfor
    `, content = @`
      @template.ui.select(name = "service", label = "Service", value = service, options = view.services(), naming = view::nameOf)
      @if(fields.contains("queue"))@template.ui.field(name = "queue", label = "Queue", value = queue)@endif
      @if(fields.contains("state"))
        <label class="field"><span>State</span><select name="state">
          <option value="">All</option>
          @for(var state : List.of("held", "given-up"))<option value="${state}" selected="${state.equalsIgnoreCase(view.query("state"))}">${state.replace('-', ' ')}</option>@endfor
        </select></label>
      @endif
      @if(fields.contains("olderThan"))@template.ui.ages(view = view, younger = current.equals("failed/outbox") ? "Stored in the last" : "Failed in the last")@endif
    `)
  @endif
</div>
@template.ui.outages(view = view, outages = outages)
