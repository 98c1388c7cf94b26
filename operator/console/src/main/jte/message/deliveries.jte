@import dev.tidings.console.message.StoryPage
@import dev.tidings.operations.audit.Delivery
@import dev.tidings.console.web.View
@param View view
@param Delivery.Found found
@template.ui.card(title = "In the archive", id = "deliveries", hint = found.isCut() ? "For a subject or a correlation id, this has only the newest messages." : "", actions = !found.isCut() || !view.query("full").isEmpty() ? null : @`<a class="button small" href="${view.here("full", true)}" rel="nofollow">Search in full</a>`, content = @`
  @template.ui.table(label = "Archived messages and their queues", head = @`<th>Message</th><th>State</th><th>Queue</th><th>Sent</th>`, content = @`
    @for(var each : found.all())
      <tr>
        <th scope="row"><a href="${view.link("message", "id", each.id())}">${each.type()}</a><span class="sub">${each.subject() == null ? "" : each.subject() + " · "}@template.ui.service(view = view, name = each.publisher())</span></th>
        <td class="wrap">@template.ui.badge(tone = StoryPage.toneOf(each), text = each.state())@if(!each.detail().isEmpty())<span class="sub">${each.detail()}</span>@endif</td>
        <td class="wrap">@if(each.queue() != null)${each.queue()}<span class="sub">@template.ui.service(view = view, name = each.service())</span>@endif</td>
        <td class="nowrap">@template.ui.time(view = view, at = each.sentAt())</td>
      </tr>
    @endfor
  `)
`)
