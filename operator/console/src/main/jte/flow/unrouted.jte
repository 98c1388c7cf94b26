@import dev.tidings.console.web.Formats
@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@import dev.tidings.operations.flow.UnroutedEvents
@import dev.tidings.operations.services.Answers
@import java.util.List
@param View view
@param Answers<List<UnroutedEvents.Type>> model
@template.layout(view = view, title = "Unrouted events", content = @`
  @template.ui.head(title = "Unrouted events", parent = "Flow", parentHref = "flow", lead = "No queue has taken these events. If one did before, they are kept for seven days. On Kafka, programs without Tidings may have read them.")
  @template.ui.outages(view = view, outages = model.outages())
  !{var shown = model.answers().stream().filter(each -> !each.value().isEmpty()).toList();}
  @for(var answer : shown)
    !{var service = answer.service().name();}
    @template.ui.card(id = "unrouted-" + service, title = "Published by " + view.nameOf(service), content = @`
      @template.ui.table(label = "Unrouted events of " + view.nameOf(service), head = @`<th>Type</th><th>State</th><th class="number">Missed</th><th class="number">Kept</th><th class="number">Lost</th><th>Last missed</th>@if(view.mayOperate())<th><span class="unseen">Actions</span></th>@endif`, content = @`
        @for(var type : answer.value())
          !{var id = "unrouted-" + service + "-" + answer.value().indexOf(type);}
          !{gg.jte.Content fields = @`@template.ui.hidden(name = "service", value = service)@template.ui.hidden(name = "type", value = type.name())`;}
          <tr>
            <th scope="row">${type.name()}<span class="sub">${String.join(", ", type.routes())}</span></th>
            <td class="nowrap">@template.ui.badge(tone = type.needsPerson() ? Tone.WARNING : Tone.NEUTRAL, text = type.state())</td>
            <td class="number">${Formats.number(type.missed())}</td>
            <td class="number">${Formats.number(type.kept())}@if(type.expiresAt() != null)<span class="sub">expiring @template.ui.time(view = view, at = type.expiresAt())</span>@endif</td>
            <td class="number">${Formats.number(type.lost())}</td>
            <td class="nowrap">@template.ui.time(view = view, at = type.missedAt())</td>
            @if(view.mayOperate())
              <td class="end">@if(type.needsPerson())<div class="actions">
                @template.ui.confirm(view = view, id = id + "-send", action = "flow/unrouted/send", button = "Send again", style = "small", title = "Send " + Formats.plural(type.kept(), "event") + " again?", content = @`<p>Start their subscribers first.${type.aboutLost()}</p><p>${UnroutedEvents.ORDER}</p>@template.ui.hidden(name = "outOfOrder", value = "true")${fields}`)
                @template.ui.confirm(view = view, id = id + "-dismiss", action = "flow/unrouted/dismiss", button = "Dismiss", style = "small danger", whyRequired = true, title = "Does " + type.name() + " need no subscriber?", content = @`<p>This deletes the kept events, and later ones are only counted.</p>${fields}`)
              </div>@endif</td>
            @endif
          </tr>
        @endfor
      `)
    `)
  @endfor
  @if(shown.isEmpty() && model.outages().isEmpty())
    @template.ui.empty(title = "No event has missed its queue", tone = Tone.OK, content = @`A type appears here when a service publishes it, and no queue is bound for it.`)
  @endif
`)
