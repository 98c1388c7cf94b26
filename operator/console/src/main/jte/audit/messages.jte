@import dev.tidings.console.audit.AuditPage
@import dev.tidings.console.web.*
@import dev.tidings.operations.audit.LostChanges
@import java.util.List
@param View view
@param String title
@param String hint
@param List<LostChanges.Named> messages
@param long count
@if(count > 0)
  @template.ui.card(title = title, hint = hint, content = @`
    @template.ui.table(label = title, head = @`<th scope="col">Id</th><th scope="col">Type</th><th scope="col">Subject</th><th scope="col">Published</th>`, content = @`
      @for(var each : messages.stream().limit(AuditPage.MOST_NAMED).toList())
        <tr>
          <th scope="row"><a class="mono" href="${view.link("message/find", "text", each.id())}">${each.id()}</a><span class="sub">${each.source()}</span></th>
          <td class="wrap">${each.type()}</td>
          <td class="mono">${each.subject()}</td>
          <td>@template.ui.time(view = view, at = each.time())</td>
        </tr>
      @endfor
    `)
    @if(count > AuditPage.MOST_NAMED)@template.ui.pager(text = AuditPage.MOST_NAMED + " of " + Formats.number(count) + ". The API names more.")@endif
  `)
@endif
