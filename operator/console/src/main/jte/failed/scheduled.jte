@import dev.tidings.console.web.*
@import dev.tidings.operations.failed.ScheduledMessages
@import dev.tidings.operations.services.Answers
@param View view
@param Answers<ScheduledMessages> model
@template.layout(view = view, title = "Scheduled messages", content = @`
  @template.failed.top(view = view, current = "failed/scheduled", lead = "These messages have not failed. They wait for the time that their service has chosen.", outages = model.outages())
  !{var shown = model.answers().stream().filter(each -> each.value().count() > 0).toList();}
  @if(shown.isEmpty())
    @template.failed.nothing(title = "No scheduled messages", outages = model.outages(), tone = Tone.NEUTRAL, content = @`A message appears here when a service publishes it for a later time.`)
  @endif
  @for(var answer : shown)
    !{var name = answer.service().name();}
    @template.ui.card(title = "Scheduled by " + view.nameOf(name), hint = Formats.count(answer.value().count(), 10_000) + " in all, next first", content = @`
      @template.ui.table(label = "Scheduled messages of " + view.nameOf(name), head = @`<th>Message</th><th>To</th><th>Due</th>`, content = @`
        @for(var message : answer.value().list())
          <tr>
            <th scope="row"><a href="${view.link("message", "id", message.id())}">${message.type()}</a><span class="sub">${message.subject()}</span></th>
            <td class="wrap">${message.routingKey()}<span class="sub">${message.exchange()}</span></td>
            <td>
              @template.ui.time(view = view, at = message.dueAt())
              @if(message.dueAt().isBefore(view.now().minusSeconds(60))) @template.ui.badge(tone = Tone.WARNING, text = "overdue")@endif
              <span class="sub">${Formats.exact(message.dueAt())}</span>
            </td>
          </tr>
        @endfor
      `)
      @template.failed.later(view = view, service = name, next = answer.value().next())
    `)
  @endfor
`)
