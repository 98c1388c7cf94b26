@import dev.tidings.console.activity.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.activity.AuditTrail
@import java.util.List
@param View view
@param List<AuditTrail.Entry> entries
@template.ui.table(label = "Audit trail", head = @`<th>Action</th><th class="number">Count</th><th>Why</th><th>Who</th><th>Service</th><th>When</th>`, content = @`
  @for(var entry : entries)
    !{var action = entry.action();}
    <tr id="action-${entry.place().service()}-${entry.place().id()}">
      <th scope="row" class="wrap activity-what">@if(entry.job() == null)${action.what()}@else<a href="${JobWords.address(entry.place().service(), entry.job())}">${action.what()}</a>@endif<span class="sub">${action.about()}</span></th>
      <td class="number">${Formats.number(entry.count())}</td>
      <td class="wrap activity-why">${action.why()}</td>
      <td class="wrap"><a class="activity-who" href="${view.link("activity", "who", action.who())}">${action.who()}</a></td>
      <td>@template.ui.service(view = view, name = entry.place().service())</td>
      <td class="nowrap">@template.ui.time(view = view, at = entry.place().at())</td>
    </tr>
  @endfor
`)
